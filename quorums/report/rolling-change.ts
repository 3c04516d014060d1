import {
  examineSideBySide,
  type MissedPick,
  type Picks,
  type QuorumModel,
  type QuorumSystem,
  type SideBySide,
} from '#quorums';
import type { ForRaft } from './for-raft.ts';

/** Whether nodes may get new quorums one after the other. If that is not for Raft, `disjoint` has two phase-1 quorums. */
export type RollingChange = SideBySide & ForRaft;

/** Examines the change by the model, and also for elections if the model leaves those open. */
export function rollingChange(today: QuorumSystem, candidate: QuorumSystem, model: QuorumModel = {}): RollingChange {
  const stated = examineSideBySide(today, candidate, model);
  if (stated.safety !== 'safe' || model.rounds !== undefined) return { ...stated, isNotForRaft: false };
  const { disjoint } = examineSideBySide(today, candidate, { ...model, rounds: 'elected' });
  return { ...stated, disjoint, isNotForRaft: disjoint !== null };
}

/** A warning if the change is not known to be safe. `names`: what the two settings are called. */
export function rollingWarning(change: RollingChange | null, names?: Names): readonly string[] {
  if (change?.safety === 'undecided') return ['Whether a rolling restart is safe is undecided.'];
  if (change === null) return [];
  const why = lossText(change, names);
  return [
    ...(change.needsPick === null ? [] : [`A rolling restart is safe ${pickCondition(change.needsPick)}.`]),
    ...(why === null
      ? []
      : [`${change.isNotForRaft ? 'With elections, a' : 'A'} rolling restart can lose writes, because ${why}.`]),
  ];
}

/** The words that follow "safe". */
export function pickCondition(picks: Picks): string {
  return `only if a leader picks ${picks === 'most-votes' ? 'the value with the most votes' : 'by the threshold L + F − N'}`;
}

/** Why the change is unsafe, or not for Raft. Null: it is neither. */
export function lossText(
  { safety, disjoint, missedPick }: Omit<SideBySide, 'needsPick'>,
  names?: Names,
): string | null {
  if (disjoint !== null) return disjointText(disjoint, names);
  return safety === 'unsafe' && missedPick !== null ? missedPickText(missedPick, names) : null;
}

const misses: Readonly<Record<MissedPick['picks'], string>> = {
  threshold: 'counts fewer votes for it than its threshold',
  any: 'has no fast quorum, and takes any of their votes',
  'most-votes': 'may count at least as many votes for another value',
};

/** The run in which a leader overwrites a chosen value. */
export function missedPickText(
  { picks, learner, voters, leader, heard }: MissedPick,
  names: Names = usualNames,
): string {
  const chosen = `${withAnd(voters)} (${names[learner]}) choose in a fast round`;
  return `a leader may overwrite a value that ${chosen}. If the leader (${names[leader]}) hears ${withAnd(heard)}, it ${misses[picks]}`;
}

type Names = Readonly<{ today: string; candidate: string }>;

const usualNames: Names = { today: 'today', candidate: 'new' };

/** `n1 and n2 (new) share no node with n3, n4 and n5 (today)`. The smaller quorum comes first. */
export function disjointText(disjoint: NonNullable<SideBySide['disjoint']>, names: Names = usualNames): string {
  const quorums = (['candidate', 'today'] as const)
    .flatMap((side) => disjoint[side].map((nodes) => ({ nodes, name: names[side] })))
    .toSorted((one, other) => one.nodes.length - other.nodes.length);
  if (quorums.length > 2)
    return `no node is in all of ${withAnd(quorums.map(({ nodes, name }) => `{${nodes.join(' ')}} (${name})`))}`;
  const [first, second] = quorums.map(({ nodes, name }) => `${withAnd(nodes)} (${name})`);
  return `${first} ${quorums[0]?.nodes.length === 1 ? 'shares' : 'share'} no node with ${second}`;
}

/** `a, b and c`. */
export function withAnd(items: readonly string[]): string {
  return items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}
