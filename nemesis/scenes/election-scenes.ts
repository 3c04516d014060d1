import type { Rng } from '#interfaces';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { rivalQuorums } from '../quorum/rival-quorums.ts';
import { type Candidacy, candidaciesBehind, electsNoneBehind } from '../rules/election-situations.ts';
import type { ElectionHabits } from '../rules/tested-rules.ts';
import { electionPlots } from './election-plots.ts';
import { LogDraft } from './log-draft.ts';
import { rivalScene } from './rival-scenes.ts';
import type { PlayedScene, Scene, SceneDraws } from './scene.ts';
import { VoteScenes } from './vote-scenes.ts';

/** Rivals get the first scenes of a run, and then one of `rivalsEvery`. The plots of elections get one of `plotsEvery`. */
const shares = { firstRivals: 4, rivalsEvery: 6, plotsEvery: 3 } as const;

/** Puts scenes about elections between the others of a run. It goes by the quorums and by what the nodes do, and trusts no stated model. */
export class ElectionScenes {
  readonly #quorums: NamedQuorums;
  readonly #hasRivals: boolean;
  readonly #candidacies: Candidacy[] = [];
  readonly #counts = { all: 0, rivals: 0, plots: 0 };
  readonly #votes: VoteScenes;
  #winsAtOnce = false;

  constructor(quorums: NamedQuorums) {
    this.#votes = new VoteScenes(quorums);
    this.#quorums = quorums;
    this.#hasRivals = rivalQuorums(quorums) !== null;
  }

  get habits(): ElectionHabits {
    return { electsNoneBehind: electsNoneBehind(this.#candidacies), mayPreVote: this.#votes.mayPreVote };
  }

  /** Null: it is the turn of another kind of scene. */
  next(leader: string | null, { ending }: SceneDraws, rng: Rng): Scene | null {
    const [quorums, counts] = [this.#quorums, this.#counts];
    const place = counts.all++;
    if (this.#hasRivals && (place < shares.firstRivals || place % shares.rivalsEvery === 0))
      return rivalScene({ quorums, leader, mayRestart: ending !== null, number: counts.rivals++ }, rng);
    if (leader === null) return null;
    const plots = electionPlots(this.#winsAtOnce);
    const isDue = this.habits.electsNoneBehind && place % shares.plotsEvery === 1;
    const plot = this.#votes.next(place) ?? (isDue ? plots[counts.plots++ % plots.length] : null);
    return plot?.(new LogDraft({ quorums, leader, ending, trouble: 'none' }, rng)) ?? null;
  }

  note(played: PlayedScene): void {
    this.#votes.note(played);
    this.#candidacies.push(...candidaciesBehind(played, this.#quorums));
    this.#winsAtOnce ||= played.steps.some(({ outcome, waves = [], hasTalked }, place) => {
      const step = played.scene.steps[place];
      return (
        step?.kind === 'turn' && step.request === 'lead' && outcome === 'ok' && waves.length > 0 && hasTalked !== true
      );
    });
  }
}
