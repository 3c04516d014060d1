import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { testFolder } from '#foundation/testing';
import { environmentNamed } from '#harness/cluster';
import { executeRun } from '#harness/run/testing';
import type { Endpoint, System } from '#interfaces';
import { planRuns } from '../../cli/run.ts';
import { type Sabotage, sabotaged } from './testing/sabotaged-run.ts';

const never = new AbortController().signal;
const program = [process.execPath, join(import.meta.dirname, 'testing/primary-store.mjs')].map(shellQuoted).join(' ');
const store = (habits = ''): string => `${program} {node} {port} {nodes} {data} ${habits}`;

/** The verdict and its reasons, for a store on processes with a single fault. */
async function judged(
  command: string,
  nemesis: string,
  { change = (system) => system, ...sabotage }: Sabotage & Readonly<{ change?: (system: System) => System }> = {},
): Promise<string> {
  const folder = testFolder('ballotproof-defined-');
  const path = join(folder, 'store.json');
  writeFileSync(
    path,
    JSON.stringify({ process: command, register: { read: 'GET /{key}', write: 'PUT /{key} {value}' } }),
  );
  const options = { environment: 'process', seed: '1', timeLimit: '4', nemesisInterval: '4', rate: '100' };
  const [planned] = await planRuns('register', { ...options, system: path, nemesis, store: folder, testCount: '1' });
  if (planned === undefined) throw new Error('nothing was planned');
  const environment = sabotaged(await environmentNamed('process', planned.plan.faultKinds), sabotage);
  const changed = { ...planned, system: change(planned.system) };
  const { verdict, findings } = (await executeRun(changed, { store: folder, environment, stop: never, abandon: never }))
    .judgement;
  return [verdict, ...findings.map(({ sentence }) => sentence)].join('\n');
}

const isolation = 'partition:isolate@n2';

describe('a store with stale reads', () => {
  test('is invalid if its only partition is the first fault', async () => {
    expect(await judged(`exec ${store('stale')}`, isolation)).toMatch(/^invalid\nlinearizability/);
  });

  test('is not valid if its nodes talk past the proxies', async () => {
    expect(await judged(`exec ${store('stale direct')}`, isolation)).toMatch(/^unknown\n.*no traffic of the nodes/s);
  });

  test('is not valid if only their heartbeats use the proxies', async () => {
    const verdict = await judged(`exec ${store('stale direct chatty')}`, isolation);
    expect(verdict).toMatch(/^unknown\n.*nodes are connected at other addresses than those in \{peers\}: .*n2→n1/s);
  });
});

describe('an error of the harness ends in unknown', () => {
  test('all clients talk to n1', async () => {
    const verdict = await judged(`exec ${store('stale chatty')}`, isolation, { connect: (connect) => connect('n1') });
    expect(verdict).toMatch(/^unknown\n.*is recorded on n[23], but its client talked to n1/s);
  });

  test('a kill does not reach the server', async () => {
    expect(await judged(`setsid ${store()} & wait`, 'kill@n1')).toMatch(
      /^unknown\n.*n1 was killed, but its port stayed open/s,
    );
  });

  test('a 500 is recorded as a definite failure', async () => {
    const failing = (endpoint: Endpoint): Endpoint => ({
      node: endpoint.node,
      attempt: async (...given) => {
        const completion = await endpoint.attempt(...given);
        return completion.kind === 'indefinite' ? { ...completion, kind: 'rejected' } : completion;
      },
      [Symbol.asyncDispose]: () => endpoint[Symbol.asyncDispose](),
    });
    const verdict = await judged(`exec ${store('shaky')}`, 'none', {
      connect: (connect, node) => failing(connect(node)),
    });
    expect(verdict).toMatch(/^unknown\n.*is recorded as failed after the response 500/s);
  });

  test('a node gets a new data directory when it restarts', async () => {
    const change = ({ process: setup, ...system }: System): System => ({
      ...system,
      ...(setup !== undefined && {
        process: {
          ...setup,
          command: (start) => {
            const data = `${start.dataDirectory}-${start.isFirst}`;
            mkdirSync(data);
            return setup.command({ ...start, dataDirectory: data });
          },
        },
      }),
    });
    const verdict = await judged(`exec ${store()}`, 'kill@n1', { change });
    expect(verdict).toMatch(/^unknown\n.*n1 was restarted with another data directory/s);
  });
});

test('a node that removes its own data is still convicted', async () => {
  // A write before the first read would hide the loss.
  const habit = '$(test {occasion} = first || echo frozen)';
  expect(await judged(`rm -r {data}; mkdir {data}; exec ${store(habit)}`, 'kill@n1')).toMatch(
    /^invalid\nlinearizability/,
  );
});

test('a correct store is valid although it answers performed writes with 500, and SIGTERM with 143', async () => {
  expect(await judged(`trap 'exit 143' TERM; ${store('shaky')} & wait`, isolation)).toMatch(/^valid/);
});
