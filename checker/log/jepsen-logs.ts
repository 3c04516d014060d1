import type { OperationTable } from '../history/operation-table.ts';
import { ModelError } from '../models/model.ts';
import { identity } from '../naming/words.ts';
import {
  type AssignStep,
  type JepsenMessage,
  type JepsenStep,
  jepsenSteps,
  type PollStep,
  type SendStep,
} from './jepsen-steps.ts';
import type { Log, Poll } from './log-history.ts';
import type { Offset } from './offset.ts';
import { type Message, offsetAfter } from './poll-answer.ts';

/** What is known about the consumer of a process. Logs are known by their names. */
type Consumer = {
  /** The offset from which it continues in each log. */
  readonly positions: Map<string, Offset>;
  /** Its latest `assign` or `subscribe`; null: there was none. */
  readonly assigned: AssignStep | null;
  /** The row of its latest poll since then, if that succeeded and had no messages. */
  emptyPoll: number | null;
};

/** The logs of a history of Jepsen's `kafka` workload. Its polls name no offset, so each continues the previous one of its process. @throws ModelError */
export function jepsenLogs(table: OperationTable): readonly Log[] {
  return new JepsenReader(table, jepsenSteps(table)).logs();
}

class JepsenReader {
  readonly #table: OperationTable;
  /** A group may move a log to another consumer between any two polls. */
  readonly #hasGroups: boolean;
  /** The keys of maps are read as strings, so the name of a log is its key as a string. */
  readonly #logs = new Map<string, Log>();
  readonly #consumers = new Map<number | undefined, Consumer>();
  /** For each log and value, the first offset that any operation gives it. */
  readonly #offsets = new Map<string, Map<string, Offset>>();
  /** For each log, the latest poll without a result that may have returned its messages. */
  readonly #unrecorded = new Map<string, number>();
  #lastSend = -1;

  constructor(table: OperationTable, steps: readonly JepsenStep[]) {
    this.#table = table;
    this.#hasGroups = steps.some(({ kind }) => kind === 'subscribe');
    for (const step of steps) {
      if (step.kind === 'send') this.#learn(String(step.key), [[step.offset, step.value]]);
      if (step.kind === 'poll') for (const [name, list] of step.lists ?? []) this.#learn(name, list);
    }
    for (const step of steps) if (step.kind === 'send') this.#send(step);
    for (const step of steps) {
      if (step.kind === 'poll') this.#poll(step);
      else if (step.kind !== 'send') this.#assign(step);
    }
  }

  /** The final polls are those of consumers that got their logs after the last send, and found nothing more in the end. */
  logs(): readonly Log[] {
    for (const { assigned, emptyPoll: row } of this.#consumers.values()) {
      if (assigned?.kind !== 'assign' || assigned.row < this.#lastSend || row === null) continue;
      for (const name of this.#namesOf(assigned))
        this.#logs.get(name)?.polls.push({ row, from: null, isFinal: true, messages: [], start: null });
    }
    return [...this.#logs].map(([name, log]) => ({ ...log, unrecordedPoll: this.#unrecorded.get(name) }));
  }

  #learn(name: string, messages: readonly JepsenMessage[]): void {
    const offsets = this.#offsets.get(name) ?? new Map<string, Offset>();
    this.#offsets.set(name, offsets);
    for (const [offset, value] of messages)
      if (offset !== null && !offsets.has(identity(value))) offsets.set(identity(value), offset);
  }

  /** @throws ModelError */
  #send({ row, key, value, offset }: SendStep): void {
    const log = this.#log(String(key), key);
    if (typeof key === 'number' ? log.key !== key : log.key !== String(key)) {
      throw new ModelError(
        `op ${this.#table.call[row]} sends to the key ${identity(key)}, and an earlier one to ${identity(log.key)}; record all keys with one type.`,
      );
    }
    this.#lastSend = row;
    log.sends.push({ row, value, offset, polledAt: offset === null ? this.#offsetOf(String(key), value) : undefined });
  }

  /** A consumer keeps its position in the logs that it keeps, unless it seeks. */
  #assign(step: AssignStep): void {
    const names = new Set(step.seeks ? [] : this.#namesOf(step));
    const positions = new Map([...this.#consumer(step.row).positions].filter(([name]) => names.has(name)));
    this.#consumers.set(this.#table.process[step.row], { positions, assigned: step, emptyPoll: null });
  }

  /** The number 3 does not name the log `"3"`. */
  #namesOf({ keys }: AssignStep): readonly string[] {
    return keys.flatMap((key) => {
      const log = this.#logs.get(String(key));
      return log === undefined || log.sends.length === 0 || log.key === key ? String(key) : [];
    });
  }

  /** As in Jepsen, the messages of a poll that did not succeed are checked, but its consumer stays where it was. */
  #poll({ row, isOk, lists, rebalanced }: PollStep): void {
    const consumer = this.#consumer(row);
    const { positions, assigned } = consumer;
    consumer.emptyPoll = isOk && lists?.length === 0 ? row : null;
    if (isOk && lists === null) {
      positions.clear();
      for (const key of assigned?.keys ?? this.#logs.keys()) this.#unrecorded.set(String(key), row);
    }
    for (const [name, list] of lists ?? []) {
      const mayJump = rebalanced.includes(name);
      const parts = this.#partsOf(row, name, list, mayJump);
      const from = this.#hasGroups || mayJump ? null : (positions.get(name) ?? null);
      const { polls } = this.#log(name, name);
      for (const [place, part] of parts.entries()) polls.push(place === 0 ? { ...part, from } : part);
      const after = offsetAfter(parts.at(-1) ?? { messages: [], start: null });
      if (isOk && after === null) positions.delete(name);
      if (isOk && after !== null) positions.set(name, after);
    }
  }

  /** Cuts a poll wherever the position of its consumer is lost: at a message whose offset nobody knows, and everywhere if it `mayJump`. */
  #partsOf(row: number, name: string, list: readonly JepsenMessage[], mayJump: boolean): readonly Poll[] {
    const parts: (Poll & { messages: Message[] })[] = [];
    const begun = { row, from: null, isFinal: false, start: null };
    for (const [given, value] of list) {
      const offset = given ?? this.#offsetOf(name, value);
      const last = parts.at(-1);
      if (offset === undefined) parts.push({ ...begun, messages: [], withoutOffset: [value] });
      else if (last === undefined || last.messages.length === 0 || mayJump)
        parts.push({ ...begun, messages: [[offset, value]] });
      else last.messages.push([offset, value]);
    }
    return parts;
  }

  #offsetOf(name: string, value: unknown): Offset | undefined {
    return this.#offsets.get(name)?.get(identity(value));
  }

  #consumer(row: number): Consumer {
    const process = this.#table.process[row];
    const consumer = this.#consumers.get(process) ?? { positions: new Map(), assigned: null, emptyPoll: null };
    this.#consumers.set(process, consumer);
    return consumer;
  }

  #log(name: string, key: unknown): Log {
    const log = this.#logs.get(name) ?? {
      key: typeof key === 'number' ? key : name,
      sends: [],
      polls: [],
      commits: [],
    };
    this.#logs.set(name, log);
    return log;
  }
}
