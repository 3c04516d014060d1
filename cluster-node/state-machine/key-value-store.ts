import { createHash } from 'node:crypto';
import { assertNever } from '#foundation';
import type { Held, KeyValueOperation, Scalar } from '../client-protocol.ts';
import { learnerRules } from '../protocol/learner-rules.ts';
import type { CommandOutcome, StateMachine } from '../protocol/state-machine.ts';
import type { Value } from '../protocol/value.ts';
import { type Command, decodeCommand } from './command.ts';
import { type DataRules, dataRules } from './data-rules.ts';
import { type SessionEntry, type SessionRules, Sessions } from './sessions.ts';
import { TransactionStore } from './transaction-store.ts';

type State = [registers: [string, Scalar][], transactions: [string, Held][], sessions: SessionEntry[]];

/**
 * The replicated key-value store: read, write, cas, and transactions. Each (client, sequence) is executed
 * once.
 */
export class KeyValueStore implements StateMachine {
  readonly #data = new Map<string, Scalar>();
  readonly #transactions: TransactionStore;
  readonly #sessions: Sessions;
  readonly #rules: SessionRules & Pick<DataRules, 'written'>;

  /** `rules`: how a command that was executed before is recognised, and how transactions treat data (default: the correct ones). */
  constructor(rules: SessionRules & DataRules = { ...learnerRules, ...dataRules }) {
    this.#rules = rules;
    this.#sessions = new Sessions(rules);
    this.#transactions = new TransactionStore(rules);
  }

  apply(value: Value): { outcome: CommandOutcome; isDuplicate: boolean } {
    const command = decodeCommand(value);
    if (command === null)
      return { outcome: { kind: 'rejected', reason: 'not a command', value: null }, isDuplicate: false };
    const { client, acknowledged } = command;
    const key = this.#keyOf(command);
    const before = this.#sessions.outcomeOf(client, key);
    if (before !== null) return { outcome: before, isDuplicate: true };
    const outcome = this.#execute(command.operation);
    this.#sessions.record(client, key, outcome);
    this.#sessions.acknowledge(client, acknowledged);
    return { outcome, isDuplicate: false };
  }

  outcomeOf(value: Value): CommandOutcome | null {
    const command = decodeCommand(value);
    return command === null ? null : this.#sessions.outcomeOf(command.client, this.#keyOf(command));
  }

  readLocally(value: Value): CommandOutcome | null {
    const operation = decodeCommand(value)?.operation;
    return operation !== undefined && isReadOnly(operation) ? this.#execute(operation) : null;
  }

  /** SHA-256, in hexadecimal, of all data and sessions. */
  digest(): string {
    return createHash('sha256').update(this.state()).digest('hex');
  }

  /** All data and sessions as JSON, the same on every replica. */
  state(): string {
    const data = [...this.#data].sort(([a], [b]) => (a < b ? -1 : 1));
    return JSON.stringify([data, this.#transactions.entries(), this.#sessions.entries()]);
  }

  /** `state`: a result of `state()`, which the checksum of the journal protects. */
  restore(state: string): void {
    const [registers, transactions, sessions] = JSON.parse(state) as State;
    for (const [key, value] of registers) this.#data.set(key, value);
    this.#transactions.restore(transactions);
    this.#sessions.restore(sessions);
  }

  #keyOf({ sequence, acknowledged }: Command): number {
    return this.#rules.sessionKey(sequence, acknowledged);
  }

  #execute(operation: KeyValueOperation): CommandOutcome {
    if (operation.f === 'txn') return this.#transactions.execute(operation.micros);
    const held = this.#data.get(operation.key) ?? null;
    switch (operation.f) {
      case 'read':
        return { kind: 'ok', value: held };
      case 'write':
        this.#data.set(operation.key, this.#rules.written(held, operation.value));
        return { kind: 'ok', value: operation.value };
      case 'cas':
        if (held !== operation.from) return { kind: 'rejected', reason: 'cas-mismatch', value: held };
        this.#data.set(operation.key, operation.to);
        return { kind: 'ok', value: operation.to };
      default:
        return assertNever(operation);
    }
  }
}

function isReadOnly(operation: KeyValueOperation): boolean {
  return operation.f === 'read' || (operation.f === 'txn' && operation.micros.every(([f]) => f === 'r'));
}
