import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import type { Attempt, Completion } from '#ports';
import { preparePaxosRun } from '../built-in/prepare-paxos-run.ts';
import { standaloneClock } from '../built-in/simulated/virtual-clock.ts';
import { tryClients } from './try-clients.ts';
import { workloadOf } from './workloads.ts';

const never = new AbortController().signal;
const ok: Completion = { kind: 'ok', value: null };
const plan = preparePaxosRun('register', { seed: '1', nodes: '3' });

/** Tries clients whose read results come from `answer`, which gets the node and its number of reads so far. */
async function attempt(
  answer: (node: string, reads: number) => Completion,
  name = 'register',
  write: Completion = ok,
): Promise<number> {
  const clock = standaloneClock();
  const reads = new Map<string, number>();
  const connect = (node: string) => ({
    node,
    attempt: async ({ f }: Attempt) => {
      if (f !== 'read') {
        await clock.sleep(1);
        return write;
      }
      reads.set(node, (reads.get(node) ?? 0) + 1);
      await clock.sleep(1);
      return answer(node, reads.get(node) ?? 0);
    },
    [Symbol.asyncDispose]: async () => undefined,
  });
  const workload = workloadOf({ workload: name });
  await tryClients({ plan, workload, cluster: { nodes: plan.nodes, connect, clock } }, never);
  return [...reads.values()].reduce((sum, count) => sum + count, 0);
}

test('one read through each node is enough', async () => {
  expect(await attempt(() => ok)).toBe(3);
});

test('a client may fail at first', async () => {
  expect(await attempt((_node, reads) => (reads < 5 ? { kind: 'rejected', error: 'no leader' } : ok))).toBe(15);
});

test('a client that always fails is reported with its node and its error', async () => {
  const trial = attempt((node) => (node === 'n2' ? { kind: 'rejected', error: 'client.get is not a function' } : ok));
  await expect(trial).rejects.toThrow(UsageError);
  await expect(trial).rejects.toThrow(/no read through n2 succeeded within 20 s.*client\.get is not a function/);
});

test('the lock workload issues no reads', async () => {
  expect(await attempt(() => ok, 'lock')).toBe(0);
});

test('a client that can read but not write is also reported', async () => {
  const trial = attempt(() => ok, 'register', { kind: 'indefinite', error: 'x is not defined', sent: true });
  await expect(trial).rejects.toThrow(/no write succeeded within 20 s.*x is not defined/);
});
