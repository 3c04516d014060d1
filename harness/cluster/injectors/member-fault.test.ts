import { expect, test } from 'vitest';
import { OperatingError } from '#foundation';
import { standaloneClock } from '../../../cluster-node/simulator/environment/virtual-clock.ts';
import type { FaultyNode } from './faulty-node.ts';
import type { MemberChange } from './member-change.ts';
import { MemberFault } from './member-fault.ts';

const { signal } = new AbortController();

/** Three nodes that note what is done to them. They refuse the request `refused`, and the first `exits` new members exit. Only `leader` removes, if there is one. The first `slow` removals time out. `stranger` has another role. `stuck` never gets ready. */
function cluster({ refused = '', exits = 0, startsFirst = false, leader = '', slow = 0, stranger = '', stuck = '' }) {
  const steps = [] as string[];
  const begun = [] as MemberChange[];
  const adder = { node: '' };
  const clock = standaloneClock();
  const all = ['n1', 'n2', 'n3'].map((node) => {
    let isUp = true;
    const parts: Partial<FaultyNode> = {
      node,
      role: { name: node === stranger ? 'api' : 'db', nodes: [], servesClients: true },
      life: async () => (isUp ? ({} as Awaited<ReturnType<FaultyNode['life']>>) : null),
      isHealthy: async () => isUp && node !== stuck,
      kill: async () => void (isUp = false),
      erase: async () => void steps.push(`erase ${node}`),
      start: async (_timeoutMs, _signal, as = 'restart') => {
        if (!isUp) steps.push(`${as} ${node}`);
        isUp ||= exits-- <= 0;
      },
      act: async (name, _number, { member }) => {
        if (name === refused || (name === 'remove' && leader !== '' && node !== leader)) throw new Error('no leader');
        if (name === 'add' && adder.node !== '' && node !== adder.node) throw new Error('not the leader');
        if (name === 'remove' && slow-- > 0)
          await clock.sleep(1500, signal).then(() => Promise.reject(new Error('timeout')));
        steps.push(`${name} ${member}`);
      },
    };
    return parts as FaultyNode;
  });
  const replace = (...names: string[]): MemberFault =>
    new MemberFault({
      fault: { kind: 'replace-member', variant: leader === '' ? 'dead' : 'alive', nodes: names },
      nodes: all.filter(({ node }) => names.includes(node)),
      members: { startsFirst: () => startsFirst, assignJoin: () => {} },
      all,
      begun,
      clock,
      readyTimeoutMs: 1000,
      patienceMs: 2000,
    });
  return { steps, replace, begun, adder };
}

const replacementOf = (node: string): string[] => ['remove', 'erase', 'add', 'join'].map((step) => `${step} ${node}`);

test('members are replaced one by one, and again if the new one exits', async () => {
  const { steps, replace } = cluster({ exits: 1 });
  const fault = replace('n1', 'n2');
  await fault.begin(signal);
  expect(steps).toEqual(['n1', 'n1', 'n2'].flatMap(replacementOf));
  expect(await fault.probe()).not.toHaveProperty('isIdle');
  await fault.heal(signal);
  expect(await fault.probe()).toMatchObject({ healed: true });
});

test('only nodes of the same role are asked for a change', async () => {
  const { replace, begun } = cluster({ stranger: 'n1' });
  await replace('n2').begin(signal);
  expect(begun).toMatchObject([{ removedBy: 'n3' }]);
});

test('a new member can start before it is added', async () => {
  const { steps, replace } = cluster({ startsFirst: true });
  await replace('n1').begin(signal);
  expect(steps).toEqual(['remove n1', 'erase n1', 'join n1', 'add n1']);
});

test('a refused removal is idle, and the node comes back with its data', async () => {
  const { steps, replace } = cluster({ refused: 'remove' });
  const fault = replace('n1');
  await fault.begin(signal);
  expect(await fault.probe()).toMatchObject({ isIdle: true, evidence: expect.stringContaining('no leader') });
  await expect(fault.heal(signal)).rejects.toThrow('the change of n1 was not completed');
  expect(steps).toEqual(['restart n1']);
});

test('while a member is missing, the fault is not healed and no other member leaves', async () => {
  const { steps, replace } = cluster({ refused: 'add' });
  const fault = replace('n1', 'n2');
  await fault.begin(signal);
  await expect(fault.heal(signal)).rejects.toThrow('"add" failed');
  expect(await fault.probe()).toMatchObject({ healed: false });
  await expect(replace('n3').begin(signal)).rejects.toThrow('the change of n1 is incomplete');
  expect(steps).toEqual(['remove n1', 'erase n1']);
});

test('a live member that alone can confirm its removal is asked too', async () => {
  const fault = cluster({ leader: 'n1' }).replace('n1');
  await fault.begin(signal);
  expect((await fault.probe()).evidence).toContain('n1 confirmed the removal of n1');
});

test('a removal that timed out may still arrive, so the member is added again later, and at the end', async () => {
  const { steps, replace, begun } = cluster({ slow: 1 });
  const fault = replace('n1');
  await fault.begin(signal);
  await fault.heal(signal).catch(() => fault.healForGood(signal));
  expect([steps, begun[0]?.isInDoubt]).toEqual([[...replacementOf('n1'), 'add n1'], true]);
  await begun[0]?.addAgain(1000);
  expect(steps.slice(-2)).toEqual(['add n1', 'add n1']);
});

test('a new member that has become the leader is asked to add itself again', async () => {
  const { steps, replace, begun, adder } = cluster({});
  await replace('n1').begin(signal);
  adder.node = 'n1';
  await begun[0]?.addAgain(1000);
  expect(steps).toEqual([...replacementOf('n1'), 'add n1']);
});

test('a new member that has not served yet is not asked to add itself', async () => {
  const { steps, replace, adder } = cluster({ startsFirst: true });
  adder.node = 'n1';
  const fault = replace('n1');
  await fault.begin(signal);
  await expect(fault.heal(signal)).rejects.toThrow('not the leader');
  expect(steps).not.toContain('add n1');
});

test.each([
  [{ stuck: 'n1' }, true],
  [{ stuck: 'n1', slow: 1 }, false],
  [{ refused: 'add' }, false],
  [{ exits: 1000 }, false],
])('in a cluster with %j, nothing is left of the fault but a node that is not ready: %s', async (how, isUnready) => {
  const fault = cluster(how).replace('n1');
  await fault.begin(signal);
  const error: unknown = await fault.healForGood(signal).catch((thrown: unknown) => thrown);
  const seen = await fault.probe();
  expect([error instanceof OperatingError, seen.isUnready === true, seen.healed]).toEqual([
    isUnready,
    isUnready,
    false,
  ]);
});
