import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { isSuspect, joinedVotes, mayPreVote, type SeenVotes, seenVotes, unexplainedWins } from '../rules/seen-votes.ts';
import type { LogDraft } from './log-draft.ts';
import type { PlayedScene, Scene } from './scene.ts';
import { plainElection, writeBeforeVote } from './vote-plots.ts';

const shares = {
  /** These plots get one of so many scenes: usually, and while a win is suspect. */
  usualEvery: 6,
  aimedEvery: 2,
  /** A short win gets so many aimed scenes, even if it has an explanation. */
  aimedMin: 3,
  /** Some nodes never win while their messages are steered, so a run tries that only so often. */
  plainTriesMax: 2,
  /** One of so many elections after a write waits for no timeout, because the attempt of the candidate may end first. */
  hastyEvery: 3,
} as const;

/** Learns from the elections of a run how the nodes count their votes, and chooses the scenes that put this count at stake. */
export class VoteScenes {
  readonly #quorums: NamedQuorums;
  readonly #counts = { aimed: 0, plain: 0, writes: 0 };
  #seen: SeenVotes = joinedVotes([]);

  constructor(quorums: NamedQuorums) {
    this.#quorums = quorums;
  }

  get mayPreVote(): boolean {
    return mayPreVote(this.#seen);
  }

  /** The plot for the scene at this place of the run. Null: it is the turn of another kind of scene. */
  next(place: number): ((draft: LogDraft) => Scene) | null {
    const [{ wins }, counts] = [this.#seen, this.#counts];
    const afterWrite = (draft: LogDraft): Scene => writeBeforeVote(draft, ++counts.writes % shares.hastyEvery !== 0);
    const isOwed = counts.aimed < shares.aimedMin && wins.some(({ isShort }) => isShort);
    if (place % shares.aimedEvery === 0 && (isOwed || unexplainedWins(this.#seen).length > 0)) {
      // Plain elections show whether the suspect wins were chance.
      const mayBeChance = 2 * wins.filter(isSuspect).length <= wins.length + 1;
      return ++counts.aimed % 2 === 0 && mayBeChance ? plainElection : afterWrite;
    }
    if (place % shares.usualEvery !== shares.aimedEvery || !this.mayPreVote) return null;
    if (wins.length > 0) return afterWrite;
    return counts.plain++ < shares.plainTriesMax ? plainElection : null;
  }

  note(played: PlayedScene): void {
    this.#seen = joinedVotes([this.#seen, seenVotes(played, this.#quorums)]);
  }
}
