import { type Breach, claimViolations } from '#definitions';
import type { NamedVerdict } from '#interfaces';

/** `broken`: the id of the rule that the claims prove broken; null: none. `suspects`: the rules that can explain it. */
export type ClaimedBreach = Readonly<{
  words: string;
  /** The first violation of this kind. */
  sentence: string;
  broken: string | null;
  suspects: readonly string[];
  /** Whether any other breach can lead to it. */
  isIndirect: boolean;
}>;

/** `lost`: the suspects if the node has restarted in between. Claims do not tell a kill from a power failure. */
type Meaning = Readonly<{
  words: string;
  broken?: string;
  suspects?: readonly string[];
  lost?: readonly string[];
  /** 1: a wrong pick, which may follow from any direct breach. 2: it may follow from a wrong pick too (default: 0). */
  distance?: 1 | 2;
}>;

const lostPromise = ['promise-survives-kill', 'promise-survives-power'];
const lostVote = ['vote-survives-kill', 'vote-survives-power'];
const wrongChoice = ['classic-quorum', 'fast-quorum', 'apply-chosen'];

/** Claims do not have what a promise has reported. So a wrong pick proves no single rule broken. */
const meanings: Readonly<Record<Breach, Meaning>> = {
  'vote-below-promise': { words: 'a vote below a promise', broken: 'keep-promise', lost: lostPromise },
  'vote-below-vote': { words: 'a vote below an earlier vote', broken: 'vote-is-promise', lost: lostVote },
  'second-fast-vote': {
    words: 'two votes of a node in one fast round',
    broken: 'one-fast-vote',
    lost: ['fast-vote-survives-restart', ...lostVote],
  },
  'too-few-promises': { words: 'an election with too few promises', broken: 'phase1-quorum' },
  'too-few-classic-votes': { words: 'a choice with too few classic votes', broken: 'classic-quorum' },
  'too-few-fast-votes': { words: 'a choice with too few fast votes', broken: 'fast-quorum' },
  'lower-promise': { words: 'a promise below an earlier round', lost: lostPromise },
  'divided-classic-round': {
    words: 'two values in one classic round',
    suspects: ['unique-rounds', 'round-survives-kill', 'round-survives-power'],
  },
  'choice-without-quorum': {
    words: 'a choice for which no quorum has voted',
    suspects: wrongChoice,
  },
  'different-choices': { words: 'that nodes have learned different values', suspects: wrongChoice, distance: 2 },
  'picked-lower-round': {
    words: 'that the value of a lower round was picked over a chosen one',
    suspects: ['highest-round', 'report-votes'],
    distance: 1,
  },
  'picked-fast-loser': {
    words: 'that the loser of a fast round was picked over its chosen value',
    suspects: ['fast-pick', 'report-votes'],
    distance: 1,
  },
  'picked-new-value': {
    words: 'that a new value was proposed over a chosen one',
    suspects: ['adopt-value', 'report-votes'],
    distance: 1,
  },
};

/** What the verdicts on the claims of a run show of the rules, once for each kind of breach. Pure. */
export function claimedBreaches(verdicts: readonly NamedVerdict[]): readonly ClaimedBreach[] {
  const violations = verdicts.flatMap(({ verdict }) => claimViolations(verdict));
  const all = Object.entries(meanings).flatMap(([kind, meaning]) => {
    const own = violations.filter(({ breach }) => breach === kind);
    // If a node does it without a restart too, its disk is not the cause.
    const shown = own.find(({ isAfterRestart }) => isAfterRestart !== true) ?? own[0];
    if (shown === undefined) return [];
    const { words, broken = null, suspects = [], lost = [], distance = 0 } = meaning;
    const { sentence, isAfterRestart = false } = shown;
    const after = isAfterRestart && { words: `${words}, with a restart in between`, suspects: [...suspects, ...lost] };
    return { distance, breach: { words, sentence, broken, suspects, isIndirect: distance > 0, ...after } };
  });
  const nearest = Math.min(...all.map(({ distance }) => distance));
  return all.flatMap(({ distance, breach }) => (distance === nearest ? breach : []));
}
