import fc from 'fast-check';
import { expect, test } from 'vitest';
import { writesSurvive } from '../costs/writes-survive.ts';
import type { QuorumModel } from '../model.ts';
import { nearestSafeSystem } from '../nearest-safe-system.ts';
import { parseSetting } from '../parse-setting.ts';
import { examineQuorums } from '../safety/examine-quorums.ts';
import { safetySideBySide } from '../safety/side-by-side.ts';
import { whyUnsettable } from '../settable.ts';
import { withoutFast } from '../systems/fast-rounds.ts';
import { majorityOf } from '../systems/groups.ts';
import { membersOf, nodeNames, nodeSetOf, numberedNodes } from '../systems/nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { systemText } from '../systems/system-text.ts';
import { randomGroups, randomSystem } from '../testing/random-systems.ts';
import { changeSteps } from './change-steps.ts';

const sizes = (text: string): QuorumSystem => ({ kind: 'cardinality', ...parseSetting(text) });
const weights = (...list: readonly number[]): QuorumSystem => majorityOf(numberedNodes(list.length), list);
const byWeights = { rounds: 'elected', settable: 'weights' } as const;
const anyRounds = fc.constantFrom<QuorumModel>({ rounds: 'owned' }, { rounds: 'elected' });

/** Tries every phase-1 quorum of one setting against the nodes that it leaves to the other. */
function mayMix(a: QuorumSystem, b: QuorumSystem, { rounds }: QuorumModel): boolean {
  return (
    [
      [a, b],
      [b, a],
    ] as const
  ).every(([one, other]) => {
    const first = quorumFamily(one);
    const second = quorumFamily(other);
    return Array.from({ length: 2 ** first.nodes }).every((_, set) => {
      const rest = 2 ** second.nodes - 1 - nodeSetOf(membersOf(set, nodeNames(one)), nodeNames(other));
      return !first.isPhase1(set) || !(second.isClassic(rest) || (rounds === 'elected' && second.isPhase1(rest)));
    });
  });
}

function expectSafeWay(today: QuorumSystem, candidate: QuorumSystem, model: QuorumModel): readonly QuorumSystem[] {
  const steps = changeSteps(today, candidate, model) ?? [];
  expect(steps.at(-1)).toBe(candidate);
  for (const [place, step] of steps.entries()) {
    const before = steps[place - 1] ?? today;
    expect([mayMix(step, step, model), mayMix(before, step, model), whyUnsettable(step, model)]).toEqual([
      true,
      true,
      null,
    ]);
  }
  return steps;
}

test('safety alone and side by side matches brute force, also with other nodes and elections', () => {
  const classic = randomSystem.map(withoutFast);
  fc.assert(
    fc.property(classic, classic, anyRounds, (one, other, model) => {
      expect(examineQuorums(one, model).safety === 'safe').toBe(mayMix(one, one, model));
      expect(safetySideBySide(one, other, model) === 'safe').toBe(mayMix(one, other, model));
      expect(examineQuorums(nearestSafeSystem(one, model), model).safety).toBe('safe');
    }),
    { numRuns: 300 },
  );
});

test('sums of different weights prove nothing', () => {
  expect(safetySideBySide(weights(3, 1, 1), weights(1, 1, 3))).toBe('unsafe');
});

test('any groups, weights and members have a safe way between them', () => {
  const members = fc.shuffledSubarray([...numberedNodes(5)], { minLength: 1 }).map((nodes) => majorityOf(nodes));
  const heavy = fc
    .array(fc.integer({ min: 1, max: 1_000 }), { minLength: 1, maxLength: 5 })
    .map((list) => weights(...list));
  const any = fc.oneof(randomGroups(), members, heavy);
  fc.assert(
    fc.property(any, any, (one, other) => void expectSafeWay(one, other, byWeights)),
    { numRuns: 10 },
  );
  fc.assert(fc.property(members, members, (one, other) => void expectSafeWay(one, other, { settable: 'members' })));
});

test('any safe sizes need at most one step of sizes between them', () => {
  const any = fc
    .tuple(fc.integer({ min: 1, max: 6 }), fc.nat(), fc.nat())
    .map(([n, l, r]) => sizes(`${n}/${(l % n) + 1}/${(r % n) + 1}`));
  fc.assert(
    fc.property(any, any, anyRounds, (one, other, model) => {
      const steps = expectSafeWay(one, nearestSafeSystem(other, model), { ...model, settable: 'sizes' });
      expect(steps.map(({ kind }) => kind).join()).toMatch(/^cardinality(,cardinality)?$/);
    }),
  );
});

test('no way through the weights of four nodes is shorter, or as short with a stronger weakest step', () => {
  const all = Array.from({ length: 80 }, (_, at) =>
    weights(...[1, 3, 9, 27].map((unit) => Math.floor((at + 1) / unit) % 3)),
  );
  const neighbours = new Map(all.map((one) => [one, all.filter((other) => mayMix(one, other, {}))]));
  const survived = (system: QuorumSystem): number => writesSurvive(system).leaderCrashed?.survived ?? 0;
  const reached = (from: readonly QuorumSystem[], count: number, crashesMin: number): readonly QuorumSystem[] => {
    const next = [...new Set(from.flatMap((one) => neighbours.get(one) ?? []))];
    return count === 1
      ? next
      : reached(
          next.filter((one) => survived(one) >= crashesMin),
          count - 1,
          crashesMin,
        );
  };
  fc.assert(
    fc.property(fc.constantFrom(...all), fc.constantFrom(...all), (today, candidate) => {
      fc.pre(!mayMix(today, candidate, {}));
      const between = expectSafeWay(today, candidate, byWeights).slice(0, -1);
      expect(reached([today], between.length, 0)).not.toContain(candidate);
      expect(reached([today], between.length + 1, Math.min(...between.map(survived)) + 1)).not.toContain(candidate);
    }),
    { numRuns: 25 },
  );
});

test.each<[QuorumSystem, QuorumSystem, QuorumModel, string]>([
  [sizes('5'), weights(2, 1, 1, 1, 0), {}, 'weights 1,1,1,1,0 L=3 R=3'],
  [sizes('3'), sizes('5'), {}, 'N=4 L=3 R=3'],
  [sizes('5'), sizes('3'), byWeights, 'N=4 L=3 R=3'],
  [sizes('4'), sizes('6'), { settable: 'members' }, 'N=5 L=3 R=3'],
  [sizes('3/2/2/3'), sizes('5/3/3/4'), {}, 'N=4 L=3 R=3 F=4'],
])('a step has the form of its ends, %#', (today, candidate, model, text) => {
  expect(changeSteps(today, candidate, model)?.slice(0, -1).map(systemText)).toEqual([text]);
});
