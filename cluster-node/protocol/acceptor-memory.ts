import type { AcceptorRules } from './acceptor-rules.ts';
import { InstanceMap } from './instance-map.ts';
import { noRound, type Round } from './round.ts';
import type { Vote } from './value.ts';

/** The state of an acceptor for one instance: the promise for this instance alone, and its last vote. */
export type InstanceState = Readonly<{ promised: Round; vote: Vote | null }>;

const unseen: InstanceState = { promised: noRound, vote: null };

/**
 * The promises and votes of an acceptor, all of which its journal can restore. One promise covers all instances, and each
 * instance may have a separate, higher one. protocol.md 2.1 and 4.1.
 */
export class AcceptorMemory {
  readonly #rules: Pick<AcceptorRules, 'promiseAfterVote'>;
  readonly #instances = new InstanceMap<InstanceState>();
  #promised: Round = noRound;
  #highestPromised: Round = noRound;
  #highestVoted = 0;

  constructor(rules: Pick<AcceptorRules, 'promiseAfterVote'>) {
    this.#rules = rules;
  }

  /** The promise for all instances. */
  get promised(): Round {
    return this.#promised;
  }

  /** The highest promise for any instance. */
  get highestPromised(): Round {
    return this.#highestPromised;
  }

  /** The highest instance with a vote. */
  get highestVoted(): number {
    return this.#highestVoted;
  }

  /** The number of instances with a vote. */
  get votes(): number {
    let votes = 0;
    for (const [, { vote }] of this.#instances.entries()) if (vote !== null) votes += 1;
    return votes;
  }

  voteIn(instance: number): Vote | null {
    return this.#state(instance).vote;
  }

  /** The promise that applies to `instance`. */
  promisedIn(instance: number): Round {
    const { promised } = this.#state(instance);
    return promised > this.#promised ? promised : this.#promised;
  }

  promise(round: Round): void {
    if (round > this.#promised) this.#promised = round;
    if (round > this.#highestPromised) this.#highestPromised = round;
  }

  promiseInstance(instance: number, round: Round): void {
    const { promised, vote } = this.#state(instance);
    this.#instances.set(instance, { promised: round > promised ? round : promised, vote });
    if (round > this.#highestPromised) this.#highestPromised = round;
  }

  vote(instance: number, vote: Vote): void {
    const { round } = vote;
    const { promised } = this.#state(instance);
    this.#instances.set(instance, { promised: this.#rules.promiseAfterVote(promised, round), vote });
    this.#highestPromised = this.#rules.promiseAfterVote(this.#highestPromised, round);
    if (instance > this.#highestVoted) this.#highestVoted = instance;
  }

  /** Drops the votes and the promises for single instances up to `instance`. */
  forgetThrough(instance: number): void {
    this.#instances.deleteThrough(instance);
  }

  /** All instances with a per-instance promise or a vote, in order. */
  entries(): readonly (readonly [number, InstanceState])[] {
    return this.#instances.entries();
  }

  #state(instance: number): InstanceState {
    return this.#instances.get(instance) ?? unseen;
  }
}
