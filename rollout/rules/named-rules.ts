import type { NamedVerdict } from '#interfaces';
import { type HandOver, otherSide, paxosRules } from '#nemesis';
import { claimedBreaches } from './claimed-breaches.ts';
import { forgottenWrite } from './forgotten-write.ts';
import { sceneSigns } from './scene-signs.ts';
import { type LedRun, sharedTerm } from './shared-term.ts';

/**
 * A rule behind a failed test. `isBroken`: the nodes' own reports prove it. Otherwise it is only a suspect. `reasons`: sentences, the
 * strongest first. `cause`: words for the first line of the answer; most rules have none.
 */
export type NamedRule = Readonly<{
  id: string;
  words: string;
  isBroken: boolean;
  reasons: readonly string[];
  cause?: string;
}>;

/**
 * `scene` null: it did not fail in one. `isReduced`: that is a play of the reduced scene, whose milder forms have passed. `handOver`: what
 * a scene with wrong answers has put at stake on nodes with two settings (default: nothing).
 */
export type FailedRun = LedRun & Readonly<{ isReduced: boolean; hasLeader: boolean; handOver?: HandOver | null }>;

const strengths = ['broken', 'breach', 'misconduct', 'trouble', 'indirect', 'none'] as const;

type Mention = Readonly<{ id: string; strength: (typeof strengths)[number]; reason: string; cause?: string }>;

/** The rules that a run with wrong data shows to be broken, and then the suspects for which it has evidence, the strongest first. Pure. */
export function namedRules(run: FailedRun): readonly NamedRule[] {
  const ofPlay = ofScene(run).toSorted(strongerFirst);
  // A restart or a late message is evidence only if the failure needs it.
  const shown = [
    ...ofClaims(run.verdicts),
    ...ofHandOver(run),
    ...ofPlay.filter(({ strength }) => strength !== 'trouble' || run.isReduced),
  ];
  const direct = [...ofRivals(run, shown), ...shown].toSorted(strongerFirst);
  const mentions = direct.length > 0 ? direct : ofForgottenWrite(run);
  const inScene = (id: string): readonly Mention[] => ofPlay.filter((mention) => mention.id === id);
  // Among equals, the scene decides.
  return [...Map.groupBy(mentions, ({ id }) => id)]
    .toSorted(
      ([one, [ofOne]], [other, [ofOther]]) =>
        strongerFirst(ofOne, ofOther) ||
        strongerFirst(inScene(one)[0], inScene(other)[0]) ||
        inScene(other).length - inScene(one).length,
    )
    .flatMap(([id, own]) =>
      paxosRules
        .filter((rule) => rule.id === id && (run.quorums.has('fast') || !rule.needs.includes('fast rounds')))
        .map(({ words }) => ({
          id,
          words,
          isBroken: own[0]?.strength === 'broken',
          reasons: own.map(({ reason }) => reason),
          ...(own[0]?.cause !== undefined && { cause: own[0].cause }),
        })),
    );
}

function strongerFirst(one: Mention | undefined, other: Mention | undefined): number {
  return strengths.indexOf(one?.strength ?? 'none') - strengths.indexOf(other?.strength ?? 'none');
}

function ofClaims(verdicts: readonly NamedVerdict[]): readonly Mention[] {
  return claimedBreaches(verdicts).flatMap(({ words, sentence, broken, suspects, isIndirect }): readonly Mention[] => {
    const reason = `The claims show ${words}. ${sentence}`;
    return [
      ...(broken === null ? [] : [{ id: broken, strength: 'broken', reason } as const]),
      ...suspects.map((id): Mention => ({ id, strength: isIndirect ? 'indirect' : 'breach', reason })),
    ];
  });
}

function ofScene({ scene: played, isReduced, quorums }: FailedRun): readonly Mention[] {
  if (played === null) return [];
  const scene = isReduced ? 'reduced message schedule' : 'message schedule that failed';
  const signs = sceneSigns(played, quorums).flatMap(({ kind, rules, words }) =>
    rules.map((id) => ({ id, strength: kind, reason: `In the ${scene}, ${words}.` })),
  );
  return signs.filter((sign) => signs.find(({ id }) => id === sign.id) === sign);
}

function ofHandOver({ scene, handOver }: FailedRun): readonly Mention[] {
  if (scene?.quorums === undefined || !handOver?.pick) return [];
  const [learner, leader] = [scene.quorums[handOver.learner], scene.quorums[otherSide(handOver.learner)]];
  const cause = `a write that was ${handOver.pick === 'late' ? 'chosen' : 'acknowledged'} with ${learner} got lost under ${leader}`;
  const reason = `If a leader picks by a threshold, write "picks: threshold" in "quorumModel", and certify says how to change safely.`;
  return [{ id: 'fast-pick', strength: 'misconduct', reason, cause }];
}

function ofForgottenWrite({ scene, quorums }: FailedRun): readonly Mention[] {
  const { rules = [], words } = (scene && forgottenWrite(scene, quorums)) ?? {};
  return rules.map((id) => ({ id, strength: 'trouble', reason: `In the message schedule that failed, ${words}.` }));
}

/** Another broken rule can do the same harm, so the weaker evidence of a shared term gives way to the `others`. */
function ofRivals(run: FailedRun, others: readonly Mention[]): readonly Mention[] {
  const id = 'unique-rounds';
  const shared = run.hasLeader ? sharedTerm(run) : null;
  if (shared === null) return [];
  const { certainty, ...words } = shared;
  if (certainty === 'seen') return [{ id, strength: 'broken', ...words }];
  const isExplained =
    others.every((other) => other.id !== id) &&
    others.some(({ strength }) => certainty === 'possible' || strength !== 'trouble');
  return isExplained ? [] : [{ id, strength: 'breach', ...words }];
}
