import { expect, test } from 'vitest';
import { majorityOf, nodeNames, type Procedure, procedureSteps } from '#quorums';
import { standaloneClock } from '../../../cluster-node/simulator/environment/virtual-clock.ts';
import { ProcedureFault } from './procedure-fault.ts';
import type { RollingNode } from './rolling-change-fault.ts';

const { signal } = new AbortController();
const named = (ids: string): readonly string[] => Array.from(ids, (id) => `n${id}`);

/** `refused`: a request that the cluster refuses. */
type Sabotage = Readonly<{ refused?: string }>;

/** n1 leads. Like etcd, it takes no learner while a voter is down. */
function cluster(procedure: Procedure, before: string, after: string, { refused }: Sabotage = {}) {
  const [first, later] = [named(before), named(after)];
  const [running, learners] = [new Set(first), new Set<string>()];
  let voters = new Set(first);
  const events: string[] = [];
  const clock = standaloneClock();
  const nodes = [...new Set([...first, ...later])].map(
    (node): RollingNode => ({
      node,
      life: async () => (running.has(node) ? { key: node, process: node, state: null } : null),
      signal: () => undefined,
      kill: async () => void (running.delete(node), events.push(`kill ${node}`)),
      erase: async () => expect(voters.has(node)).toBe(false),
      start: async () => void (running.has(node) || events.push(`start ${node}`), running.add(node)),
      act: async (name, _, { member = '', quorums }) => {
        const event = `${name} ${quorums === undefined ? member : nodeNames(quorums).join()}`;
        const isUnhealthy = name === 'add-learner' && [...voters].some((one) => !running.has(one));
        if (event === refused || isUnhealthy) throw new Error('unhealthy cluster');
        events.push(event);
        if (name === 'add-learner') learners.add(member);
        if (name === 'promote' && learners.delete(member)) voters.add(member);
        if (name === 'remove') for (const set of [voters, learners]) set.delete(member);
        if (quorums !== undefined) voters = new Set(nodeNames(quorums));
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
  const ends = { from: majorityOf(first), to: majorityOf(later) };
  const fault = new ProcedureFault({
    fault: { kind: 'quorums', text: 'them', ...ends, during: null, procedure: { nodes: later } },
    procedure,
    nodes,
    membership,
    assign: () => undefined,
    prepare: (cut) => ({
      fault: cut,
      begin: async () => undefined,
      probe: async () => ({ effective: true, healed: false, evidence: '' }),
      heal: async () => undefined,
    }),
    clock,
    readyTimeoutMs: 1,
    patienceMs: 2000,
  });
  const state = (): readonly string[] =>
    [running, voters, membership.present, learners].map((set) => [...set].toSorted().join('').replaceAll('n', ''));
  return { fault, events, state, steps: procedureSteps(procedure, ends.from, ends.to) };
}

test.each([
  ['learners', '123', '12345', 'add-learner n4; start n4; promote n4; add-learner n5; start n5; promote n5'],
  ['learners', '123', '124', 'kill n3; remove n3; add-learner n4; start n4; promote n4'],
  ['learners', '12345', '123', 'remove n5; kill n5; remove n4; kill n4'],
  ['reconfig', '123', '12345', 'start n4; start n5; reconfigure n1,n2,n3,n4,n5'],
  ['reconfig', '123', '124', 'start n4; reconfigure n1,n2,n4; kill n3'],
] as const)('by %s, the members %s become %s, and the heal undoes that', async (procedure, before, after, expected) => {
  const { fault, events, state, steps } = cluster(procedure, before, after);
  await fault.begin(signal);
  const probed = await fault.probe();
  expect([events.join('; '), state()]).toEqual([expected, [after, after, after, '']]);
  expect(probed).toMatchObject({ effective: true, healed: false, evidence: expect.stringContaining('was cut off') });
  expect(probed.evidence.split('; ')).toHaveLength(steps.length);
  await fault.heal(signal);
  expect([state(), await fault.probe()]).toMatchObject([
    [before, before, before, ''],
    { effective: false, healed: true },
  ]);
});

test.each([
  ['learners', '12345', { refused: 'promote n5' }, '"promote" failed at n'],
  ['learners', '124', { refused: 'add-learner n4' }, 'unhealthy cluster'],
  ['reconfig', '124', { refused: 'reconfigure n1,n2,n4' }, 'unhealthy cluster'],
] as const)('a change by %s to %s with %o has no effect, and is undone', async (procedure, after, sabotage, why) => {
  const { fault, state } = cluster(procedure, '123', after, sabotage);
  await expect(fault.begin(signal)).rejects.toThrow(why);
  expect(await fault.probe()).toMatchObject({ effective: false });
  await fault.healForGood(signal);
  expect([state(), await fault.probe()]).toMatchObject([['123', '123', '123', ''], { healed: true }]);
});
