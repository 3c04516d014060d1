import { randomUUID } from 'node:crypto';
import { parseQuorumSystem, QuorumSettingError, type QuorumSystem, quorumObjection } from '#quorums';
import { changeCommand } from '../protocol/quorum-changes.ts';
import type { CommandOutcome } from '../protocol/state-machine.ts';
import type { Value } from '../protocol/value.ts';

/** The result of `POST /quorums`. `refused`: nothing was changed; `unknown`: the quorums may still change. */
export type QuorumRequestResult =
  | Readonly<{ kind: 'changed'; number: number }>
  | Readonly<{ kind: 'refused' | 'unknown'; reason: string }>;

export type QuorumRequestsParts = Readonly<{
  /** Offers a command to the replica, like one of a client. */
  command: (value: Value) => void;
  /** The number of the current quorums. */
  currentNumber: () => number;
  allowsUnsafe: boolean;
  /** Time limit for the outcome (default 30 000). */
  deadlineMs?: number;
}>;

/** Requests to change the quorums. Each becomes a command in the log and waits until that command is decided. */
export class QuorumRequests {
  readonly #parts: QuorumRequestsParts;
  readonly #waiting = new Map<Value, (outcome: CommandOutcome) => void>();

  constructor(parts: QuorumRequestsParts) {
    this.#parts = parts;
  }

  /** Changes the quorums to those of `file`, the content of a quorum file. */
  async change(file: string): Promise<QuorumRequestResult> {
    const { command, currentNumber, allowsUnsafe, deadlineMs = 30_000 } = this.#parts;
    const system = parsed(file);
    if (typeof system === 'string') return { kind: 'refused', reason: system };
    const objection = allowsUnsafe ? null : quorumObjection(system);
    if (objection !== null) return { kind: 'refused', reason: `the ${objection}` };
    const value = changeCommand({ id: randomUUID(), number: currentNumber() + 1, system });
    const { promise, resolve } = Promise.withResolvers<CommandOutcome>();
    this.#waiting.set(value, resolve);
    const reason = `the quorum change was not decided within ${deadlineMs} ms`;
    const timer = setTimeout(() => this.answer(value, { kind: 'unavailable', reason }), deadlineMs);
    command(value);
    const outcome = await promise;
    clearTimeout(timer);
    switch (outcome.kind) {
      case 'ok':
        return { kind: 'changed', number: Number(outcome.value) };
      case 'rejected':
        return { kind: 'refused', reason: outcome.reason };
      case 'unavailable':
        return { kind: 'unknown', reason: outcome.reason };
    }
  }

  /** Ends the request for the command `value`, if there is one. */
  answer(value: Value, outcome: CommandOutcome): void {
    const resolve = this.#waiting.get(value);
    this.#waiting.delete(value);
    resolve?.(outcome);
  }
}

/** The quorums in a quorum file, or the reason why there are none. */
function parsed(file: string): QuorumSystem | string {
  try {
    return parseQuorumSystem(JSON.parse(file));
  } catch (error) {
    if (error instanceof QuorumSettingError) return error.message;
    if (error instanceof SyntaxError || error instanceof RangeError) return 'the body is not JSON';
    throw error;
  }
}
