import { expect, test } from 'vitest';
import type { Grudge } from '#interfaces';
import { majorityOf } from '#quorums';
import { standaloneClock } from '../../../cluster-node/simulator/environment/virtual-clock.ts';
import { ResizeFault } from './resize-fault.ts';
import type { RollingNode } from './rolling-change-fault.ts';

const { signal } = new AbortController();
const names = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** n1 leads. `answer`: what the cluster does with a change. */
function cluster(before: number, after: number, answer: 'obeys' | 'refuses' = 'obeys') {
  const [first, later] = [names.slice(0, before), names.slice(0, after)];
  const [running, members] = [new Set(first), new Set(first)];
  const events: string[] = [];
  const clock = standaloneClock();
  let grudge: Grudge = {};
  const nodes = names.slice(0, Math.max(before, after)).map(
    (node): RollingNode => ({
      node,
      life: async () => (running.has(node) ? { key: node, process: node, state: null } : null),
      signal: () => undefined,
      kill: async () => void running.delete(node),
      start: async () => void running.add(node),
      act: async (name, _, { member = '' }) => {
        if (answer === 'refuses' && name === 'add') throw new Error('no room');
        members[name === 'add' ? 'add' : 'delete'](member);
        events.push(`${name} ${member}`);
      },
      recover: async () => undefined,
      ready: async () => undefined,
      isHealthy: async () => running.has(node),
      status: async () => ({ node, leads: node === 'n1', alarms: [] }),
    }),
  );
  const membership = {
    first,
    present: new Set(first),
  };
  const procedure = { nodes: later, member: `n${nodes.length}` };
  const fault = new ResizeFault({
    fault: { kind: 'quorums', text: 'them', from: majorityOf(first), to: majorityOf(later), during: null, procedure },
    nodes,
    membership,
    members: { startsFirst: () => false, assignJoin: () => undefined },
    assign: () => undefined,
    prepare: (cut) => ({
      fault: cut,
      begin: async () => {
        if ('grudge' in cut) grudge = cut.grudge;
        events.push(`cut ${grudge['n1']?.join()}`);
      },
      probe: async () => ({ effective: true, healed: false, evidence: '' }),
      heal: async () => void (grudge = {}),
    }),
    clock,
    readyTimeoutMs: 1,
    patienceMs: 2000,
  });
  return { fault, events, sizes: () => [running.size, members.size, membership.present.size] };
}

test.each([
  [3, 4, ['add n4', 'cut n2,n3,n4']],
  [4, 3, ['cut n4', 'remove n4']],
])('%i members become %i under a partition, and the heal undoes that', async (before, after, begin) => {
  const { fault, events, sizes } = cluster(before, after);
  await fault.begin(signal);
  expect(events.slice(0, 2)).toEqual(begin);
  expect([sizes(), await fault.probe()]).toMatchObject([[after, after, after], { effective: true, healed: false }]);
  await fault.heal(signal);
  expect([sizes(), await fault.probe()]).toMatchObject([[before, before, before], { effective: false, healed: true }]);
});

test('a change that the cluster refuses fails, and is undone', async () => {
  const before = 3;
  const { fault, sizes } = cluster(before, 4, 'refuses');
  await expect(fault.begin(signal)).rejects.toThrow('no room');
  expect(await fault.probe()).toMatchObject({ effective: false });
  await fault.healForGood(signal);
  expect([sizes(), await fault.probe()]).toMatchObject([[before, before, before], { healed: true }]);
});
