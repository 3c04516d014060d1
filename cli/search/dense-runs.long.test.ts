import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readHistory } from '#checker';
import { shellQuoted, unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { HuntedSystem } from '#harness/search';
import { readPlan, runFiles } from '#harness/stored';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { wholeSummary } from '../testing/whole-summary.ts';

const examples = join(import.meta.dirname, '../../examples/systems');

function inNewStore() {
  const store = testFolder('dense-runs-');
  return { store, call: (...args: string[]) => callBallotproof(...args, '--store', store) };
}

test.for([
  ['rename-first', 1, /^INVALID: /],
  ['sync-first', 0, /^VALID: [^]*Faults that took effect: .* power/],
] as const)(
  'power failures at each rename of a store that is %s end with %i',
  { tags: ['simulator', 'python3'] },
  async ([order, status, text]) => {
    const system = ['--system', join(examples, 'renaming-kv.yaml'), '--set', `order=${order}`];
    const options =
      '--environment sim --nemesis power,crash:after-rename+power --when rename --nemesis-interval 0.1 --time-limit 2 --rate 40 --seed 1';
    const run = await inNewStore().call('run', ...system, ...options.split(' '));
    expect([run.status, unwrapped(run.stdout)]).toEqual([status, expect.stringMatching(text)]);
    expect(wholeSummary(run.stdout)).toMatch(/ power n1 .*after n1 renamed a file/);
  },
);

test('a dense run ends soon after its replicas have diverged', { tags: ['simulator', 'python3'] }, async () => {
  const { store, call } = inNewStore();
  const file = join(store, 'diverging.json');
  const server = shellQuoted(join(import.meta.dirname, '../testing/hiding-store.py'));
  const definition = {
    process: `exec python3 -S ${server} {node} {port} {nodes} {data} replica digest:none`,
    nodes: 2,
    register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key}/{value}' },
    digest: { request: 'GET /dump', applied: 'applied', hash: 'hash' },
  };
  writeFileSync(file, JSON.stringify(definition));
  const options =
    '--environment sim --nemesis pause --when any --nemesis-interval 0.5 --time-limit 60 --rate 10 --seed 1';
  const run = await call('run', '--system', file, ...options.split(' '));
  expect([run.status, wholeSummary(run.stdout)]).toEqual([
    1,
    expect.stringMatching(/replica hashes: at the applied index/),
  ]);
  const { ops } = await readHistory(runFiles(join(store, 'latest')).history);
  expect(ops.at(-1)?.timeNs).toBeLessThan(30e9);
});

test('a hunt without options finds a stale read in a dense run, which repeats', {
  tags: ['simulator', 'python3'],
}, async () => {
  const { store, call } = inNewStore();
  const options = '--environment sim --seed 3 --seeds 5 --workers 1 --no-explain'.split(' ');
  const hunt = await call('hunt', '--system', join(examples, 'cached-kv.yaml'), ...options);
  expect([hunt.status, hunt.stdout]).toEqual([1, expect.stringMatching(/^Reproduce: npx ballotproof .{1,590}$/m)]);
  const replay = await call('replay', join(store, 'latest'));
  expect(replay.stdout).toMatch(/^INVALID: the same run: /);
  expect(readPlan(runFiles(join(store, 'latest'))).schedule).toMatchObject({ kind: 'dense', when: 'any' });
});

test('a hunt keeps three nodes if five do not start', { tags: ['simulator', 'python3'] }, async () => {
  const { store, call } = inNewStore();
  const file = join(store, 'three.yaml');
  const command = `test {number} -le 3 && exec python3 ${shellQuoted(join(examples, 'my-kv/server.py'))} {node} {port} {nodes} {data}`;
  const lines = [
    `process: ${JSON.stringify(command)}`,
    'register: { read: "GET /kv/{key}", write: "PUT /kv/{key} {value}" }',
  ];
  writeFileSync(file, lines.join('\n'));
  const options =
    '--environment sim --when any --nemesis partition --nemesis-interval 0.1 --rate 10 --seed 1 --seeds 3 --workers 1 --json';
  const { stdout, stderr } = await call('hunt', '--system', file, ...options.split(' '));
  expect(stderr).toContain('5 nodes do not start, so the hunt keeps 3: three: n4 exited with status 1');
  const { unknown } = JSON.parse(stdout) as HuntedSystem;
  expect(JSON.stringify(unknown)).not.toContain('n4');
});
