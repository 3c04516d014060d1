import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { faultOnQuorums } from '../fault-plan.ts';
import { parseFaultSpecs } from '../fault-spec.ts';
import type { QuorumPlan } from '../faults/quorum.ts';
import { planSchedule } from '../schedule.ts';
import { cardinalityQuorums } from '../testing/cardinality-quorums.ts';
import { NamedQuorums } from './named-quorums.ts';
import { cutOff } from './quorum-cuts.ts';
import type { NodeTraits } from './quorum-moment.ts';

const nodes = ['n1', 'n2', 'n3'];
const quorums = cardinalityQuorums([3, 2, 2, null]);

function planned(variant: string, traits: NodeTraits = {}): QuorumPlan {
  const specs = parseFaultSpecs(`quorum:${variant}`, nodes);
  const timing = { timeLimitMs: 1000, intervalMs: 1000, rng: seededRng(1) };
  const [step] = planSchedule({ specs, nodes, quorums, traits: { isLeaderless: true, ...traits }, ...timing });
  return step?.plan.on === 'quorums' ? step.plan : expect.unreachable();
}

test('only scenes with restarts need disks that lose power', () => {
  const endings = ['duel', 'restart-promised'].map((variant) => planned(variant, { failsPower: true }).scenes?.ending);
  expect(endings).toEqual([null, 'power']);
});

test('a variant is refused if none of its scenes is possible', () => {
  expect(() => planned('tight-fast')).toThrow('needs a fast quorum');
  expect(() => planned('restart-promised', { losesData: true })).toThrow('impossible');
});

test('without a gate, a duel becomes tight partitions, and gets their name', () => {
  const plan = { ...planned('duel', { lacksGate: true }), order: nodes };
  expect(plan.scenes).toBeUndefined();
  expect(faultOnQuorums(plan, new NamedQuorums(nodes, quorums), { leader: 'n1' })).toMatchObject({
    variant: 'tight-classic',
    stages: ['n1', 'n2'].map((proposer) => ({ faults: [{ grudge: cutOff(nodes, [proposer, 'n3']) }] })),
  });
});
