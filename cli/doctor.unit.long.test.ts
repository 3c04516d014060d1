import { chmodSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { packageVersion, sourceCommit } from '#foundation';
import { testFolder } from '#foundation/testing';
import { missingSupervision, type Requirement } from '#harness/cluster';
import { StandInEngine } from '../harness/cluster/docker/testing/stand-in-engine.ts';
import { doctorCommand, doctorText } from './doctor.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { expectOneScreen } from './testing/screen-limits.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('doctor-');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test('prints the packet filter that works in containers, and finds etcd on architectures that etcd does not support', async () => {
  const etcd = join(directory, 'etcd');
  writeFileSync(etcd, '#!/bin/sh\n[ -n "$ETCD_UNSUPPORTED_ARCH" ] && echo "etcd Version: 3.4.23"\n');
  chmodSync(etcd, 0o755);
  await using _engine = await StandInEngine.start({
    'GET /images/*/json': () => ({ body: { Id: 'sha256:1' } }),
    'POST /containers/create': () => ({ status: 201, body: { Id: 'probe' } }),
    'POST /containers/*/start': () => ({ status: 204, body: null }),
    'POST /containers/*/wait': () => ({ body: { StatusCode: 11 } }),
    'DELETE /containers/*': () => ({ status: 204, body: null }),
  });
  vi.stubEnv('PATH', `${directory}${delimiter}${process.env['PATH'] ?? ''}`);
  const printed: string[] = [];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => printed.push(String(text)) > 0);
  expect(await doctorCommand({}, { json: true })).toBe(0);
  const { release, requirements } = JSON.parse(printed.join(''));
  expectOneScreen(doctorText(release, requirements));
  const lines = (requirements as readonly Requirement[]).map(({ what, state, detail }) => `${what} ${state} ${detail}`);
  expect(lines).toContain('packet filter ok legacy iptables, because nftables does not work here');
  const supervisor = missingSupervision() === null ? 'supervisor ok ran a test process' : 'supervisor absent';
  expect(lines).toContainEqual(expect.stringContaining(supervisor));
  const simulated =
    missingSupervision() === null
      ? /^environment sim ok All faults work/
      : /^environment sim .* move into a privileged container/;
  expect(lines).toContainEqual(expect.stringMatching(simulated));
  expect(lines).toContainEqual(expect.stringMatching(/^environment sim, built-in node ok faults: (?!.*power).*clock/));
  expect(lines.join('\n')).not.toMatch(/(,|No) own\b/);
  expect(lines).toContain('etcd ok etcd Version: 3.4.23');
});

test('does not call Docker ok on an engine that refuses networks, and says what it refuses', async () => {
  await using _engine = await StandInEngine.start({
    'GET /images/*/json': () => ({ body: { Id: 'sha256:1' } }),
    'POST /containers/create': () => ({ status: 201, body: { Id: 'probe' } }),
    'POST /containers/*/start': () => ({ status: 204, body: null }),
    'POST /containers/*/wait': () => ({ body: { StatusCode: 10 } }),
    'DELETE /containers/*': () => ({ status: 204, body: null }),
    'GET /containers/json': () => ({ body: [] }),
    'GET /networks': () => ({ body: [] }),
    'GET /volumes': () => ({ body: {} }),
    'POST /networks/create': () => ({ status: 400, body: { message: 'no bridges here' } }),
  });
  const rows = (await callBallotproof('doctor')).stdout.replaceAll(/\n +/g, ' ');
  expect(rows).toMatch(
    /container addresses +absent +the container engine has refused a request to create a network \(no bridges here\)/,
  );
  expect(rows).toMatch(/environment docker +absent /);
});

test('a machine that lacks everything still gets one screen, which says where the rest is', () => {
  const detail = `${'a long remedy, '.repeat(20)}and its end`;
  const text = doctorText(
    { version: '1.2.3', commit: null },
    Array.from({ length: 17 }, (_, at) => ({ what: `part ${at}`, state: 'absent', detail })),
  );
  expectOneScreen(text);
  expect(text).toMatch(/^part 16 +absent +a long remedy.*…\n.*doctor --json/m);
});

test('a long table loses the parts that are ok before it loses a remedy', () => {
  const fine = Array.from({ length: 20 }, (_, at) => ({ what: `part ${at}`, state: 'ok', detail: 'fine' }) as const);
  const lacking = {
    what: 'supervisor',
    state: 'absent',
    detail: `${'a long remedy, '.repeat(25)}and its end`,
  } as const;
  const text = doctorText({ version: '1.2.3', commit: null }, [...fine, lacking]);
  expectOneScreen(text);
  expect(text.replaceAll(/\n +/g, ' ')).toContain('and its end');
});

test.each([
  ['abc1234', 'abc1234'],
  ['abc1234+', 'abc1234 with uncommitted changes'],
  [null, 'unknown'],
])('the first line has the version and the commit %s', (commit, text) => {
  const printed = doctorText({ version: '1.2.3', commit }, [{ what: 'node', state: 'ok', detail: 'v24' }]);
  expect(printed.split('\n')[0]).toBe(`Ballotproof 1.2.3, commit ${text}`);
});

test('--json has the release and each row', async () => {
  await using _engine = await StandInEngine.start({ 'GET /images/json': () => ({ body: [] }) });
  const { release, requirements } = JSON.parse((await callBallotproof('doctor', '--json')).stdout);
  expect(release).toEqual({ version: packageVersion(), commit: await sourceCommit() });
  expect(requirements).toContainEqual({ what: 'node', state: 'ok', detail: process.version });
});
