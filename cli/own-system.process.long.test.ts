import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { shellQuoted, unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { RunResults } from '#harness/report';
import { callBallotproof } from './testing/call-ballotproof.ts';

const store = join(import.meta.dirname, 'testing/small-store.mjs');
const secret = 'BALLOTPROOF_TEST_SECRET';
let folder: string;
beforeEach(() => {
  folder = testFolder('ballotproof-own-process-');
});
afterEach(() => {
  delete process.env[secret];
});

function run(command: string, ...options: readonly string[]): ReturnType<typeof callBallotproof> {
  const path = join(folder, 'small.yaml');
  const operations = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }\n';
  const secrets = command.includes(secret) ? `secrets: [${secret}]\n` : '';
  writeFileSync(path, `${secrets}process: ${JSON.stringify(command)}\nstartSeconds: 20\n${operations}`);
  return callBallotproof('run', 'register', '--system', path, ...options, '--seed', '1', '--store', folder);
}

const faults = ['--time-limit', '9', '--nemesis-interval', '3', '--nemesis', 'partition:isolate,kill@n1,pause@n2'];
const command = `exec ${shellQuoted(process.execPath)} ${shellQuoted(store)} {node} {port} {nodes} {data}/log`;

describe('a process-based system', () => {
  test('is tested without containers, and keeps its data when it is killed', async () => {
    const { status, stdout, stderr } = await run(command, ...faults, '--json');
    const { verdict, evidence } = JSON.parse(stdout) as RunResults;
    expect([status, verdict], stderr).toEqual([0, 'valid']);
    for (const kind of ['partition', 'kill', 'pause']) {
      expect(evidence.join('\n')).toMatch(new RegExp(`${kind}: 1 of 1 faults took effect`));
    }
  });

  test('is invalid after a stale read', async () => {
    const { status, stdout } = await run(`${command} lazy`, '--nemesis', 'none', '--time-limit', '3');
    expect([status, unwrapped(stdout)]).toEqual([
      1,
      expect.stringMatching(/^INVALID: .+\nDetails: +linearizability: .*is not linearizable/s),
    ]);
  });

  test('is not convicted if its command leaves it in the background after a while', async () => {
    const { status, stdout } = await run(`${command} & sleep 4`, '--nemesis', 'none', '--time-limit', '5');
    expect([status, unwrapped(stdout)]).toEqual([2, expect.stringContaining('must run the server in the foreground')]);
  });

  test('is reported with the tail of its log if it does not start', async () => {
    const { status, stderr } = await run('echo no disk; exit 3', '--nemesis', 'none', '--time-limit', '3');
    expect(stderr).toMatch(/\nsmall: n\d exited with status 3 before it was ready\. .* ends with: no disk \(/);
    expect(status).toBe(254);
  });

  test('is reported with the tail of a log if its client fails', async () => {
    const path = join(folder, 'client.yaml');
    const start = ': {address} {port}; until [ -e n1.up ]; do sleep 0.1; done';
    const client = `${start}; while read -r line; do echo '{"type":"ok","value":null}'; done`; // never reads what it wrote
    writeFileSync(path, JSON.stringify({ process: `echo here I am; touch {node}.up; ${command}`, client }));
    const { status, stderr } = await callBallotproof(
      'run',
      '--system',
      path,
      '--nemesis',
      'none',
      '--time-limit',
      '1',
      '--store',
      folder,
    );
    expect([status, stderr]).toEqual([254, expect.stringContaining('The log of n1 ends with: here I am')]);
  });

  test('that does not start leaves no secret in its log', async () => {
    process.env[secret] = 'swordfish';
    const { status, stderr } = await run(`echo {${secret}}; exit 3`, '--nemesis', 'none', '--time-limit', '3');
    const logs = globSync('register/*/nodes/*/node.log', { cwd: folder });
    const kept = logs.map((log) => readFileSync(join(folder, log), 'utf8')).join('');
    expect([status, kept]).toEqual([254, expect.stringContaining(`[${secret}]`)]);
    expect(`${kept}${stderr}`).not.toContain('swordfish');
  });

  test.each([['docker', 'small cannot run in containers. Add "dockerfile", "image" or "packages"']])(
    'cannot run in the %s environment',
    async (environment, sentence) => {
      const { status, stderr } = await run(command, '--environment', environment);
      expect([status, stderr]).toEqual([254, expect.stringContaining(sentence)]);
    },
  );
});

test('a container-based system cannot run as processes', async () => {
  const { status, stderr } = await callBallotproof('run', '--system', 'rabbitmq', '--environment', 'process');
  expect([status, stderr]).toEqual([254, expect.stringContaining('rabbitmq cannot run as processes. Add "process"')]);
});
