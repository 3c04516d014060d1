import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { shellQuoted, unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { HuntedSystem } from '#harness/search';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const server = shellQuoted(join(import.meta.dirname, '../../examples/systems/my-kv/server.py'));

/** A store in which n1 has the data, and no other node ever takes over. */
function withDefinition(keys: object) {
  const store = testFolder('stops-and-memory-');
  const file = join(store, 'kv.json');
  const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' };
  writeFileSync(
    file,
    JSON.stringify({ process: `exec python3 ${server} {node} {port} {nodes} {data}`, nodes: 3, register, ...keys }),
  );
  const call = (words: string) =>
    callBallotproof(...words.split(' '), '--system', file, '--environment', 'sim', '--store', store);
  return { store, call };
}

describe('in the simulator', { tags: ['simulator', 'python3'] }, () => {
  const stop = 'n2, n3 took no write for \\d+ s, although they were up and connected, and should suffice';

  test.each([
    [{ needs: 'majority', promisesRecovery: true }, 1, `^INVALID: Liveness violation: ${stop}`],
    [{ needs: 'majority' }, 2, `^UNKNOWN: ${stop}[^]*promisesRecovery`],
    [{ promisesRecovery: true }, 0, '^VALID: '],
  ])('a store that stops while n1 is paused, with %j, ends with %i', async (keys, status, text) => {
    const faults = '--nemesis pause@n1 --when any --nemesis-interval 0.2 --time-limit 8';
    const run = await withDefinition(keys).call(`run ${faults} --op-timeout 2 --rate 5 --seed 1`);
    expect([run.status, unwrapped(run.stdout)]).toEqual([status, expect.stringMatching(text)]);
  });

  test.each([
    [3, 1, `^INVALID: Liveness violation: ${stop} \\(failoverSeconds is 3\\)`],
    [30, 0, '^VALID: '],
  ])('a pause of 6 s with failoverSeconds %i ends with %i', async (failoverSeconds, status, text) => {
    const faults = '--nemesis pause@n1 --nemesis-interval 12 --time-limit 24';
    const run = await withDefinition({ needs: 'majority', failoverSeconds }).call(`run ${faults} --rate 8 --seed 1`);
    expect([run.status, unwrapped(run.stdout)]).toEqual([status, expect.stringMatching(text)]);
  });

  test('a run that chooses its own faults finds the node that no other replaces', async () => {
    const run = await withDefinition({ needs: 'majority', failoverSeconds: 6 }).call(
      'run --nemesis pause --rate 2 --seed 1',
    );
    expect([run.status, unwrapped(run.stdout)]).toEqual([
      1,
      expect.stringMatching(`^INVALID: Liveness violation: ${stop} \\(failoverSeconds is 6`),
    ]);
  });

  test('a hunt goes on from the hunts before it, unless it has a seed', async () => {
    const { store, call } = withDefinition({ nodes: 1 });
    const hunt = async (more: string): Promise<HuntedSystem> => {
      const options = '--when any --nemesis pause --nemesis-interval 0.2 --rate 10 --workers 1 --json';
      return JSON.parse((await call(`hunt ${options} ${more}`)).stdout);
    };
    const first = await hunt('--seeds 1 --seed 1');
    expect([first.memory?.earlierRuns, existsSync(join(store, 'memory/kv.json'))]).toEqual([0, true]);
    expect((await hunt('--seeds 1')).memory?.earlierRuns).toBe(1);
    expect((await hunt('--seeds 1 --seed 1')).memory).toEqual(first.memory);
  });
});
