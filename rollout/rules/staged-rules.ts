import { counted } from '#foundation';
import { traitsOf } from '#harness/plan';
import {
  type Candidacy,
  candidaciesBehind,
  electsNoneBehind,
  joinedVotes,
  lacksFastWrites,
  mayPreVote,
  type NamedQuorums,
  type PaxosRule,
  type PlayedScene,
  paxosRules,
  rivalQuorums,
  type SeenVotes,
  seenVotes,
  testedRules,
  testsRivals,
} from '#nemesis';
import { needsToApply, type RuleSetting, unmetNeed } from './rule-needs.ts';

/** What the scenes of one run have staged. */
export type Staging = Readonly<{
  environment: string;
  /** For each scene, the ids of its rules. */
  scenes: readonly (readonly string[])[];
  /** Without registers, it is unknown which requests were reads. */
  hasRegisters: boolean;
  /** Whether the answers that should arrive twice did. Null: there were none. */
  repeats: boolean | null;
  /** The number of scenes in which two nodes got their rounds from phase-1 quorums without a common node (default: 0). */
  rivals?: number;
  /** How the elections ended for nodes that had missed a write (default: there were none). */
  candidacies?: readonly Candidacy[];
  /** What the elections have shown about the count of votes (default: nothing). */
  votes?: SeenVotes;
}>;

/** `scenes`: how many have tested the rule, by environment. `notTested`: why none has; null: some have. `applies`: to such nodes. */
export type RuleCount = Readonly<{
  id: string;
  words: string;
  scenes: Readonly<Record<string, number>>;
  notTested: string | null;
  applies: boolean;
}>;

/** A rule with fewer scenes is only thinly tested. */
export const scenesOfRule = 10;

/**
 * A certificate needs at least this many scenes that have tested some rule. They also have to test this share of the rules that scenes can
 * test on these nodes. The share is small, because scenes are seen to reach few rules on an unusual store.
 */
const enough = { scenes: 10, ruleShare: 1 / 5 } as const;

/** Rivals do not come to the same term each time, so one scene is too little. */
const rivalScenesMin = 3;
/** With fewer, it may be chance that no node won from behind. */
const candidaciesMin = 5;
const ofRivals = 'unique-rounds';

/** If the quorums have fast rounds, scenes also leave their holes in those. */
const ofFastRounds = paxosRules.flatMap(({ id, needs }) =>
  needs.includes('fast rounds') || needs.includes('holes') ? id : [],
);

/** A write of elected leaders only looks as if it waited behind a hole, if it needs several round trips. */
const ofHoles = paxosRules.flatMap(({ id, needs }) => (needs.includes('holes') ? id : []));

/** Tells from what was seen of each scene which rules it has tested. Pure. */
export function stagingOf(played: readonly PlayedScene[], quorums: NamedQuorums, environment: string): Staging {
  const doubled = played
    .flatMap(({ scene, steps }) =>
      scene.steps.flatMap((step, place) =>
        step.kind === 'turn' && step.waves.every(({ twice }) => twice === true) ? (steps[place]?.waves ?? []) : [],
      ),
    )
    .filter(({ heard }) => heard.length > 0);
  const repeats = doubled.length === 0 ? null : doubled.some(({ copies }) => copies !== undefined);
  const candidacies = played.flatMap((one) => candidaciesBehind(one, quorums));
  const votes = joinedVotes(played.map((one) => seenVotes(one, quorums)));
  const habits = { electsNoneBehind: electsNoneBehind(candidacies), mayPreVote: mayPreVote(votes) };
  // Where two phase-1 quorums need not meet, rivals that ask a common node say nothing about those that do not.
  const doubtful = [
    ...(lacksFastWrites(played, quorums) ? ofFastRounds : []),
    ...(habits.electsNoneBehind ? ofHoles : []),
    ...(rivalQuorums(quorums) === null ? [] : [ofRivals]),
  ];
  const withRivals = played.filter((one) => testsRivals(one, quorums));
  const scenes = played.map((one) => [
    ...testedRules(one, quorums, repeats === true, habits).filter((id) => !doubtful.includes(id)),
    ...(withRivals.includes(one) && one.key !== null ? [ofRivals] : []),
  ]);
  const hasRegisters = played.every(({ key }) => key !== null);
  return { environment, scenes, hasRegisters, repeats, rivals: withRivals.length, candidacies, votes };
}

/** Each rule with its scenes, or with the reason why it has none. `playsScenes`: in the environment of the certificate. Pure. */
export function ruleCounts(
  stagings: readonly Staging[],
  setting: RuleSetting,
  { playsScenes }: Readonly<{ playsScenes: boolean }>,
): readonly RuleCount[] {
  const withoutScenes = playsScenes
    ? 'no run of message schedules got a verdict'
    : 'only the simulator tests it in message schedules';
  return paxosRules.map((rule) => {
    const { id, words } = rule;
    const scenes: Record<string, number> = {};
    for (const { environment: where, scenes: own } of stagings)
      for (const ids of own) if (ids.includes(id)) scenes[where] = (scenes[where] ?? 0) + 1;
    const why =
      obstacleOf(rule, stagings, setting) ??
      (stagings.length === 0 ? withoutScenes : 'no message schedule was seen to reach it');
    const isTested = Object.keys(scenes).length > 0;
    return {
      id,
      words,
      scenes,
      notTested: isTested ? null : why,
      applies: isTested || appliesTo(rule, asSeen(setting, stagings)),
    };
  });
}

export function untestedRules(notTested: string): readonly RuleCount[] {
  return paxosRules.map(({ id, words }) => ({ id, words, scenes: {}, notTested, applies: true }));
}

/** Why the scenes have staged too little of what they could; null: it is enough. Pure. */
export function whyTooLittle(stagings: readonly Staging[], setting: RuleSetting): string | null {
  return whyNoRivals(stagings, setting) ?? whyIdle(stagings, setting);
}

/** Why the scenes do not show that each round has one owner; null: they do, or the quorums are safe without that. Pure. */
export function whyNoRivals(
  stagings: readonly Staging[],
  { quorums, showsOwners = false }: RuleSetting,
): string | null {
  const count = stagings.reduce((sum, { rivals = 0 }) => sum + rivals, 0);
  if (showsOwners || count >= rivalScenesMin || rivalQuorums(quorums) === null) return null;
  return `only ${counted(count, 'message schedule')} tested whether two nodes can lead the same term, but ${rivalScenesMin} are needed`;
}

function whyIdle(stagings: readonly Staging[], setting: RuleSetting): string | null {
  const possible = paxosRules.filter((rule) => obstacleOf(rule, stagings, setting) === null);
  if (possible.length === 0) return null;
  const all = stagings.flatMap(({ scenes }) => scenes);
  const useful = all.filter(({ length }) => length > 0);
  if (useful.length < enough.scenes)
    return `only ${useful.length} of ${counted(all.length, 'message schedule')} tested a rule of Paxos, and ${enough.scenes} are needed`;
  const staged = new Set(all.flat());
  if (staged.size >= Math.floor(possible.length * enough.ruleShare)) return null;
  return `the message schedules tested only ${staged.size} of the ${possible.length} rules of Paxos that they could test`;
}

function asSeen(setting: RuleSetting, stagings: readonly Staging[]): RuleSetting {
  const all = stagings.flatMap(({ candidacies = [] }) => candidacies);
  const isElected = setting.rounds === undefined && all.length >= candidaciesMin && electsNoneBehind(all);
  return isElected ? { ...setting, rounds: 'elected' } : setting;
}

function appliesTo({ needs }: PaxosRule, setting: RuleSetting): boolean {
  const circumstances = { ...setting, isSimulated: false, repeats: null };
  return needs.every((need) => !needsToApply.includes(need) || unmetNeed(need, circumstances) === null);
}

function obstacleOf({ needs }: PaxosRule, stagings: readonly Staging[], setting: RuleSetting): string | null {
  if (stagings.some(({ hasRegisters }) => !hasRegisters)) return 'only message schedules on registers are counted';
  const isSimulated = stagings.some(({ environment }) => traitsOf(environment).isVirtual);
  const tried = stagings.flatMap(({ repeats }) => repeats ?? []);
  const circumstances = {
    ...asSeen(setting, stagings),
    isSimulated,
    repeats: tried.length === 0 ? null : tried.includes(true),
  };
  return needs.map((need) => unmetNeed(need, circumstances)).find((reason) => reason !== null) ?? null;
}
