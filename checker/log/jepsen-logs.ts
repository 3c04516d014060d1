import { isObject } from '#foundation';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { isTransaction } from '../history/transaction-answer.ts';
import { areEqual } from '../history/value-interner.ts';
import { ModelError, refused } from '../models/model.ts';
import type { Log } from './log-history.ts';
import { compareOffsets, type Offset, offsetOf } from './offset.ts';
import { messagesOf, offsetAfter } from './poll-answer.ts';

/** What is known about the consumer of a process. */
type Consumer = {
  /** The offset from which it continues in each log. `mayRewind`: an `assign` came between, which may have included a seek. */
  positions: Map<string, Readonly<{ from: Offset; mayRewind: boolean }>>;
  /** Its latest `assign`. After a `subscribe`, its logs are not known. */
  assigned: Readonly<{ row: number; keys: readonly string[] }> | null;
  /** Its latest poll since then, if that succeeded, and the keys that it returned messages of. */
  lastPoll: Readonly<{ row: number; keys: readonly string[] }> | null;
};

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');
const assigning: readonly string[] = ['assign', 'subscribe'];
const withoutEffect: readonly string[] = ['crash', 'debug-topic-partitions'];

/** Whether the history is of Jepsen's `kafka` workload, whose sends and polls are lists of micro-operations. */
export function isJepsenLog({ functions, f, input, values }: OperationTable): boolean {
  if (functions.some((name) => name === 'txn' || assigning.includes(name))) return true;
  const first = f.findIndex((place) => !withoutEffect.includes(functions[place] ?? ''));
  const value = values[input[first] ?? -1];
  return isTransaction(value) && value.every(([name]) => name === 'send' || name === 'poll');
}

/** The logs of such a history. Its polls name no offset, so each continues the previous one of its process. @throws ModelError */
export function jepsenLogs(table: OperationTable): readonly Log[] {
  const reader = new JepsenReader(table);
  for (let row = 0; row < table.size; row += 1) {
    if (reader.add(row)) continue;
    const expected =
      'assign or subscribe with keys, [[send KEY VALUE]] or [[poll]], as in the kafka workload of Jepsen';
    throw refused('log', operationOfRow(table, row), expected);
  }
  return reader.logs();
}

class JepsenReader {
  readonly #table: OperationTable;
  /** A group may move a log to another consumer between any two polls. */
  readonly #hasGroups: boolean;
  readonly #logs = new Map<string, Log>();
  readonly #consumers = new Map<number | undefined, Consumer>();
  #lastSend = -1;

  constructor(table: OperationTable) {
    this.#table = table;
    this.#hasGroups = table.functions.includes('subscribe');
  }

  /** False: the operation is malformed. @throws ModelError for a transaction */
  add(row: number): boolean {
    const { functions, f, type, input, output, values, call } = this.#table;
    const name = functions[f[row] ?? 0] ?? '';
    const asked = values[input[row] ?? -1];
    if (withoutEffect.includes(name)) return true;
    if (assigning.includes(name)) return type[row] === fail || this.#assign(row, asked ?? [], name === 'assign');
    if (!isTransaction(asked)) return false;
    const [micro, ...others] = asked;
    if (others.length > 0) {
      throw new ModelError(
        `op ${call[row]} is a transaction of ${asked.length} sends and polls, and the log model does not check transactions. Record a history without them (:txn? false).`,
      );
    }
    const answer = type[row] === ok ? values[output[row] ?? -1] : asked;
    const [answered] = isTransaction(answer) && answer.length === 1 ? answer : [];
    if (micro === undefined || answered?.[0] !== micro[0]) return false;
    return micro[0] === 'send' ? this.#send(row, micro, answered) : micro[0] === 'poll' && this.#poll(row, answered[1]);
  }

  /** The final polls are those of consumers that got their logs after the last send, and found nothing more in the end. */
  logs(): readonly Log[] {
    for (const { assigned, lastPoll } of this.#consumers.values()) {
      if (assigned === null || lastPoll === null || assigned.row < this.#lastSend || lastPoll.keys.length > 0) continue;
      for (const key of assigned.keys)
        this.#logs.get(key)?.polls.push({ row: lastPoll.row, from: null, isFinal: true, messages: [], start: null });
    }
    return [...this.#logs.values()];
  }

  #assign(row: number, given: unknown, isExact: boolean): boolean {
    if (!Array.isArray(given)) return false;
    const consumer = this.#consumer(row);
    const keys = given.map(String);
    const kept = keys.flatMap((key) => {
      const position = consumer.positions.get(key);
      return position === undefined ? [] : [[key, { ...position, mayRewind: true }] as const];
    });
    Object.assign(consumer, { positions: new Map(kept), assigned: isExact ? { row, keys } : null, lastPoll: null });
    return true;
  }

  #send(row: number, [, key, value]: readonly unknown[], [, answeredKey, answer]: readonly unknown[]): boolean {
    const hasOffset = !areEqual(answer, value);
    const [given = null, echoed] = hasOffset && Array.isArray(answer) ? answer : [];
    const offset = offsetOf(given);
    this.#lastSend = row;
    this.#log(String(key)).sends.push({ row, value, offset });
    return key === answeredKey && (!hasOffset || (areEqual(echoed, value) && (offset !== null || given === null)));
  }

  #poll(row: number, answer: unknown): boolean {
    const consumer = this.#consumer(row);
    consumer.lastPoll = null;
    if (this.#table.type[row] !== ok) return true;
    const lists = answer ?? {};
    if (!isObject(lists)) return false;
    const keys: string[] = [];
    for (const [key, list] of Object.entries(lists)) {
      const messages = messagesOf(list);
      if (messages === null) return false;
      const [first, after] = [messages[0]?.[0], offsetAfter({ messages, start: null })];
      if (first === undefined || after === null) continue;
      const known = this.#hasGroups ? undefined : consumer.positions.get(key);
      const from =
        known === undefined || (known.mayRewind && compareOffsets(first, known.from) < 0) ? null : known.from;
      this.#log(key).polls.push({ row, from, isFinal: false, messages, start: null });
      consumer.positions.set(key, { from: after, mayRewind: false });
      keys.push(key);
    }
    consumer.lastPoll = { row, keys };
    return true;
  }

  #consumer(row: number): Consumer {
    const process = this.#table.process[row];
    const consumer = this.#consumers.get(process) ?? { positions: new Map(), assigned: null, lastPoll: null };
    this.#consumers.set(process, consumer);
    return consumer;
  }

  /** The keys of maps are read as strings, so 7 and "7" name one log. */
  #log(name: string): Log {
    const key = /^\d{1,15}$/.test(name) ? Number(name) : name;
    const log = this.#logs.get(name) ?? { key, sends: [], polls: [], commits: [] };
    this.#logs.set(name, log);
    return log;
  }
}
