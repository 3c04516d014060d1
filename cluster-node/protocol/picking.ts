import { invariant } from '#foundation';
import type { NodeSet } from '#quorums';
import type { ReplicaConfiguration } from './configuration.ts';
import type { PickCase, Reports } from './decide.ts';
import type { Learner } from './learner.ts';
import type { Rivals } from './rivals.ts';
import type { Round } from './round.ts';
import { roundWords } from './round-words.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';
import { noOp, type Value } from './value.ts';

/** The reports for the 2a of `round` in one instance. Nothing is chosen in the instance below `from`. */
export type PickBasis = Readonly<{ round: Round; from: Round; reports: Reports; awaited?: NodeSet | null }>;

/** Picks the values that a coordinator's 2a may carry, traces each choice, and counts the cases. protocol.md 2.3. */
export class Picking {
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #learner: Learner;
  readonly #rivals: Rivals;
  /** The number of occurrences of each case of PICK. */
  readonly counts: Record<PickCase, number> = { K1: 0, K2a: 0, K2b: 0, K2c: 0, broken: 0 };

  constructor(configuration: ReplicaConfiguration, rules: Rules, rounds: Rounds, learner: Learner, rivals: Rivals) {
    this.#configuration = configuration;
    this.#rules = rules;
    this.#rounds = rounds;
    this.#learner = learner;
    this.#rivals = rivals;
  }

  /**
   * Returns the value for the 2a of `round` in `instance`, given enough `reports`; nothing is chosen below `from`. Returns null
   * after an alarm if the node has to stop instead.
   */
  pick(instance: number, { round, from, reports, awaited = null }: PickBasis, step: Step): Value | null {
    const pick = this.#rules.decide(reports, round, from, this.#rounds);
    invariant(pick !== 'wait', 'a value is picked when enough acceptors have reported', { instance, round });
    this.counts[pick.case] += 1;
    const value = pick.kind === 'forced' ? pick.value : this.#freeValue(instance, round, pick.candidates, awaited);
    const stops = pick.kind === 'broken' && this.#configuration.onBrokenPick === 'stop';
    const picked = stops ? null : value;
    step.trace({
      kind: 'pick',
      instance,
      round,
      case: pick.case,
      reports: reportsByName(reports, this.#configuration.names),
      value: picked,
    });
    if (pick.kind === 'broken') {
      step.effects.push({
        kind: 'alarm',
        message:
          `two values may have been chosen in instance ${instance} below ${roundWords(round, this.#configuration.names)}: ` +
          `${pick.candidates.map((one) => JSON.stringify(one)).join(' and ')}; the quorums do not meet as they must`,
        stops,
      });
    }
    return picked;
  }

  /**
   * One of the reported `candidates`, or a no-op. If acceptors recover collisions, most votes do not count as reports for
   * the coordinator, but their values are still better than a no-op.
   */
  #freeValue(instance: number, round: Round, candidates: readonly Value[], awaited: NodeSet | null): Value {
    const heard = this.#rounds.areRecoveredByAcceptors(round) ? this.#learner.talliesOf(instance) : [];
    const ordered = awaited === null ? candidates : this.#rivals.neediestFirst(candidates, instance, awaited);
    const values = [...ordered, ...heard.map(({ value }) => value)];
    return values.find((one) => !this.#learner.isWaiting(one)) ?? noOp;
  }
}

/** Converts reports to the trace format. */
export function reportsByName(
  reports: Reports,
  names: readonly string[],
): { from: string; round: number; value: string | null }[] {
  return [...reports].map(([acceptor, vote]) => ({
    from: names[acceptor] ?? String(acceptor),
    round: vote?.round ?? 0,
    value: vote?.value ?? null,
  }));
}
