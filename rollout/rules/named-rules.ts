import type { NamedVerdict } from '#interfaces';
import { type NamedQuorums, type PaxosRule, type PlayedScene, paxosRules, type RuleNeed } from '#nemesis';
import { claimedBreaches } from './claimed-breaches.ts';
import { type SignKind, sceneSigns } from './scene-signs.ts';
import { stagingOf } from './staged-rules.ts';

/** A rule behind a failed test. `isBroken`: the claims prove it. Otherwise it is only a suspect. `reasons`: sentences, the strongest first. */
export type NamedRule = Readonly<{ id: string; words: string; isBroken: boolean; reasons: readonly string[] }>;

/** `scene` null: it did not fail in one. `isReduced`: that is a play of the reduced scene, and not the scene of the run. */
export type FailedRun = Readonly<{
  verdicts: readonly NamedVerdict[];
  scene: PlayedScene | null;
  isReduced: boolean;
  quorums: NamedQuorums;
  environment: string;
}>;

const strengths = ['broken', 'breach', 'misconduct', 'trouble', 'indirect', 'race', 'any'] as const;

type Mention = Readonly<{ id: string; strength: (typeof strengths)[number]; reason: string }>;

const raceNeeds: readonly RuleNeed[] = ['fast rounds', 'holes', 'leader', 'overtaking', 'votes of two rounds'];

/** The rules that the claims of a failed run show to be broken, and then the suspects, the most specific first. Pure. */
export function namedRules(run: FailedRun): readonly NamedRule[] {
  const ofPlay = ofScene(run).toSorted(strongerFirst);
  const mentions = [...ofClaims(run.verdicts), ...ofPlay].toSorted(strongerFirst);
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
        })),
    );
}

function strongerFirst(one: Mention | undefined, other: Mention | undefined): number {
  return strengths.indexOf(one?.strength ?? 'any') - strengths.indexOf(other?.strength ?? 'any');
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

function ofScene({ scene: played, isReduced, quorums, environment }: FailedRun): readonly Mention[] {
  if (played === null) return [];
  const scene = isReduced ? 'reduced scene' : 'scene that failed';
  const staged = stagingOf([played], quorums, environment).scenes.flat();
  const signs = sceneSigns(played, quorums).flatMap(({ kind, rules, words }) =>
    rules.map((id) => ({ id, strength: kind, reason: `In the ${scene}, ${words}.` })),
  );
  return [
    ...signs.filter((sign) => signs.find(({ id }) => id === sign.id) === sign),
    ...paxosRules
      .filter(({ id }) => staged.includes(id))
      .map((rule) => ({ id: rule.id, strength: kindOf(rule), reason: `The ${scene} puts it to the test.` })),
  ];
}

function kindOf({ needs }: PaxosRule): SignKind {
  if (needs.includes('data')) return 'trouble';
  return needs.some((need) => raceNeeds.includes(need)) ? 'race' : 'any';
}
