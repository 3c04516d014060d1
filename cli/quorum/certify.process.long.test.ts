import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { expectOneScreen } from '../testing/screen-limits.ts';

const store = suiteFolder('certify-');

test('an unsafe change is rejected immediately, and a report page is written', async () => {
  const { status, stdout } = await callBallotproof('quorum', 'certify', '7/4/3/5', '--store', store);
  expectOneScreen(stdout);
  expect([status, unwrapped(stdout)]).toEqual([
    1,
    expect.stringMatching(/^DO NOT: the quorums are unsafe: .+ N=7 L=5 R=3 F=5\.\n/),
  ]);
  const [directory = ''] = readdirSync(join(store, 'certificates'));
  const page = readFileSync(join(store, 'certificates', directory, 'certificate.html'), 'utf8');
  for (const text of [stdout, page]) expect(text).toMatch(/No node is in both\.\s+Reproduce: .* break 7\/4\/3\/5/);
  expect(page).toContain('4 + 4 = 8 &gt; 7');
  expect(page).toMatch(/<strong>DO NOT<\/strong> for the built-in node .*Reason: the quorums are unsafe/s);
});

test.each(['7/5/3/6', '7/4/3/5'])('%s with a definition that does not exist is refused', async (setting) => {
  const options = ['--system', './absent.yaml', '--store', join(store, 'absent')];
  expect(await callBallotproof('quorum', 'certify', setting, ...options)).toMatchObject({ status: 254 });
  expect(existsSync(join(store, 'absent'))).toBe(false);
});

const example = join(import.meta.dirname, '../../examples/systems/flexible-paxos.yaml');

test('an unsafe rolling restart is ruled out before anything runs if the nodes cannot make its steps', async () => {
  const fixed = join(store, 'fixed.yaml');
  writeFileSync(
    fixed,
    'process: store {phase1} {classic} {data}\nquorums: 5/3/3\nregister: { read: GET /, write: PUT / }\n',
  );
  const options = [
    '--today',
    '5/3/3',
    '--system',
    fixed,
    '--environment',
    'process',
    '--store',
    join(store, 'rolling'),
  ];
  const { status, stdout } = await callBallotproof('quorum', 'certify', '5/4/2', ...options);
  expect([status, unwrapped(stdout)]).toEqual([
    1,
    expect.stringMatching(/^DO NOT: .*rolling restart.*pass through 5\/4\/3 /s),
  ]);
  expect(readdirSync(join(store, 'rolling'))).toEqual(['.gitignore', 'certificates', 'index.html']);
});

test('a zoo.cfg chooses ZooKeeper and its words, also from a pipe', async () => {
  const root = join(import.meta.dirname, '../..');
  const files = '<(cat examples/zookeeper/weighted.cfg) --today <(cat examples/zookeeper/five.cfg)';
  // ZooKeeper logs no votes, so with this option no server runs.
  const script = `"$0" bin/ballotproof.mjs quorum certify ${files} --require-contested-pick --store "$1"`;
  const ended = await execa('bash', ['-c', script, process.execPath, join(store, 'piped')], {
    cwd: root,
    reject: false,
  });
  expect([ended.exitCode, ended.stdout]).toEqual([1, expect.stringContaining('and weight.1=2 on all servers')]);
  expect(ended.stderr).not.toContain('built-in');
});

test('a machine without namespaces tests on real nodes, and stays out of a privileged container', async () => {
  const programs = join(store, 'no-namespaces');
  mkdirSync(programs);
  writeFileSync(join(programs, 'unshare'), '#!/bin/sh\necho "not permitted" >&2\nexit 1\n', { mode: 0o755 });
  const program = join(import.meta.dirname, '../../bin/ballotproof.mjs');
  const options = ['--system', example, '--environment', 'process', '--time-limit', '20s', '--store', programs];
  const { exitCode, stdout, stderr } = await execa(
    process.execPath,
    [program, 'quorum', 'certify', '3/2/2', '--today', 'none', ...options, '--privileged'],
    { env: { PATH: `${programs}:${process.env['PATH']}` }, reject: false },
  );
  expect([exitCode, stderr]).toEqual([2, expect.not.stringContaining('container')]);
  expect(unwrapped(stdout)).toMatch(
    /^NOT ENOUGH EVIDENCE: .*Not tested: .*drawn message schedules \(this machine cannot simulate/s,
  );
  const page = readFileSync(/^Page: (.*)$/m.exec(stdout)?.[1] ?? '', 'utf8');
  expect(page).toMatch(/<h2>Not tested.*the control with the unsafe 3\/1\/2/s);
});

test("the answer says that today's quorums are unsafe", async () => {
  const options = ['--today', '5/2/2', '--system', example, '--store', join(store, 'unsafe-today')];
  const { stdout } = await callBallotproof('quorum', 'certify', '5/3/3', ...options);
  expect(stdout).toContain("Today's quorums N=5 L=2 R=2 are unsafe");
});

test('a gate that requires a contested pick does not pass once the claims are deleted', async () => {
  const withoutClaims = join(store, 'without-claims.yaml');
  writeFileSync(
    withoutClaims,
    readFileSync(example, 'utf8')
      .replaceAll(/^(claims|dockerfile): .*\n/gm, '')
      .replace(/^command:[^]*?(?=^process:)/m, ''),
  );
  const options = ['--system', withoutClaims, '--require-contested-pick', '--store', join(store, 'gate')];
  const { status, stdout } = await callBallotproof('quorum', 'certify', '5/4/3', ...options);
  expect([status, unwrapped(stdout)]).toEqual([2, expect.stringMatching(/^NOT ENOUGH EVIDENCE: .*Add "claims"/s)]);
});

test.each([
  [['5/4/2', '--set', 'a=b'], '--set needs --system'],
  [['5/4/2', '--set', 'a=b', '--system', example], '--set a: flexible-paxos has no'],
  [['5/4/2/4', '--system', example], 'have a fast quorum, but flexible-paxos declares none'],
])('%j is refused', async (options, message) => {
  const refused = await callBallotproof('quorum', 'certify', ...options, '--store', join(store, 'absent'));
  expect(refused).toMatchObject({ status: 254, stderr: expect.stringContaining(message) });
});
