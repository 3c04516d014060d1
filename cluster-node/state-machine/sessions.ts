import { type LearnerRules, learnerRules } from '../protocol/learner-rules.ts';
import type { CommandOutcome } from '../protocol/state-machine.ts';

/** The rules by which a command that was executed before is recognised. */
export type SessionRules = Pick<LearnerRules, 'outcomeBefore' | 'sessionKey'>;

export type SessionEntry = readonly [
  client: string,
  acknowledged: number,
  outcomes: readonly (readonly [sequence: number, outcome: CommandOutcome])[],
];

type KeptSession = { acknowledged: number; readonly outcomes: Map<number, CommandOutcome> };

/**
 * The outcomes of each client's commands. They are part of the replicated state, so that every replica skips the same
 * duplicates and gives the same answers. A client may have several open commands, so a window of outcomes is kept, from
 * the lowest sequence that the client may still ask for. With the highest sequence alone, a command that is chosen
 * after a later one of the same client would count as a duplicate and be lost. protocol.md 4.6.
 */
export class Sessions {
  readonly #rules: SessionRules;
  readonly #sessions = new Map<string, KeptSession>();

  constructor(rules: SessionRules = learnerRules) {
    this.#rules = rules;
  }

  /** The outcome of a command that was executed before; null: it was not. */
  outcomeOf(client: string, sequence: number): CommandOutcome | null {
    const session = this.#sessions.get(client);
    return session === undefined ? null : this.#rules.outcomeBefore(session, sequence);
  }

  record(client: string, sequence: number, outcome: CommandOutcome): void {
    const session = this.#sessions.get(client);
    if (session === undefined)
      this.#sessions.set(client, { acknowledged: 0, outcomes: new Map([[sequence, outcome]]) });
    else session.outcomes.set(sequence, outcome);
  }

  /** Drops the outcomes below `acknowledged`, which the client no longer needs. */
  acknowledge(client: string, acknowledged: number): void {
    const session = this.#sessions.get(client);
    if (session === undefined || acknowledged <= session.acknowledged) return;
    session.acknowledged = acknowledged;
    for (const sequence of session.outcomes.keys()) if (sequence < acknowledged) session.outcomes.delete(sequence);
  }

  restore(entries: readonly SessionEntry[]): void {
    for (const [client, acknowledged, outcomes] of entries)
      this.#sessions.set(client, { acknowledged, outcomes: new Map(outcomes) });
  }

  /** All sessions, in an order that is the same on every replica. */
  entries(): readonly SessionEntry[] {
    return [...this.#sessions]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([client, { acknowledged, outcomes }]) => [client, acknowledged, [...outcomes].sort(([a], [b]) => a - b)]);
  }
}
