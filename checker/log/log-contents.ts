import { firstWhere } from '#foundation';
import { endings } from '../history/operation-table.ts';
import { areEqual } from '../history/value-interner.ts';
import { ModelError } from '../models/model.ts';
import { identity, valueText } from '../naming/words.ts';
import type { LogFindings } from './log-findings.ts';
import type { Log, Send } from './log-history.ts';
import { compareOffsets, type Offset, offsetKey } from './offset.ts';

/** An offset that holds a message. The numbers are rows; -1: there is none. */
export type Entry = {
  readonly offset: Offset;
  readonly value: unknown;
  /** Its place among the entries of its log, which have no gaps. */
  rank: number;
  /** The operation that showed it and ended first. */
  shownBy: number;
  /** The send that was acknowledged with it. */
  sentBy: number;
  /** The latest poll that returned it. */
  polledBy: number;
};

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

/** What the sends and polls of a log say about its offsets. Reports where they contradict each other. */
export class LogContents {
  /** By offset. */
  readonly entries: readonly Entry[];
  readonly #log: Log;
  readonly #findings: LogFindings;
  readonly #byOffset = new Map<Offset, Entry>();
  /** For each value its send, its first entry, and whether a poll has returned it. */
  readonly #messages = new Map<unknown, { send: Send | null; entry: Entry | null; isPolled: boolean }>();
  readonly #allowsDuplicates: boolean;

  /** @throws ModelError if a value is sent twice */
  constructor(log: Log, findings: LogFindings, allowsDuplicates: boolean) {
    this.#log = log;
    this.#findings = findings;
    this.#allowsDuplicates = allowsDuplicates;
    for (const send of log.sends) this.#addSend(send);
    for (const { row, messages, withoutOffset = [] } of log.polls) {
      for (const [offset, value] of messages) this.#addPolled(row, offset, value);
      for (const value of withoutOffset) this.#addPolled(row, null, value);
    }
    this.entries = [...this.#byOffset.values()].sort((one, other) => compareOffsets(one.offset, other.offset));
    for (const [rank, entry] of this.entries.entries()) entry.rank = rank;
  }

  /** The rank of the first entry at `offset` or after it. */
  rankFrom(offset: Offset): number {
    const isFrom = (rank: number): boolean => compareOffsets(this.entries[rank]?.offset ?? offset, offset) >= 0;
    return this.#byOffset.get(offsetKey(offset))?.rank ?? firstWhere(0, this.entries.length, isFrom);
  }

  /** The acknowledged sends whose message no poll has returned. */
  unpolled(): readonly Send[] {
    const { type } = this.#findings.table;
    return this.#log.sends.filter(
      ({ row, value }) => type[row] === ok && this.#messages.get(nameOf(value))?.isPolled !== true,
    );
  }

  /** The first entry of the message of a send, also if only a poll has shown it; null: there is none, or the send failed. */
  entryOf({ row, value }: Send): Entry | null {
    return this.#findings.table.type[row] === fail ? null : (this.#messages.get(nameOf(value))?.entry ?? null);
  }

  /** Why an entry is known to exist, as a clause. */
  describe({ offset, value, sentBy, polledBy }: Entry): string {
    const how =
      sentBy >= 0 ? `was acknowledged${this.#findings.on(sentBy)}` : `was polled${this.#findings.on(polledBy)}`;
    return `the message ${valueText(value)} ${how} at offset ${offset}`;
  }

  #addSend(send: Send): void {
    const { row, value, offset } = send;
    const { type, call } = this.#findings.table;
    const earlier = this.#messages.get(nameOf(value))?.send ?? null;
    if (earlier !== null && type[earlier.row] !== fail) {
      if (type[row] === fail) return;
      throw new ModelError(
        `op ${call[row]} sends ${valueText(value)} to its log again; the log model needs unique values.`,
      );
    }
    this.#messages.set(nameOf(value), { send, entry: null, isPolled: false });
    const entry = offset === null ? null : this.#entry(row, offset, value);
    if (entry !== null) entry.sentBy = row;
  }

  /** A poll that did not succeed shows what an offset holds, but it has not delivered the message. */
  #addPolled(row: number, offset: Offset | null, value: unknown): void {
    const message = this.#messages.get(nameOf(value)) ?? { send: null, entry: null, isPolled: false };
    if (message.send === null) this.#messages.set(nameOf(value), message);
    const entry = offset === null ? null : this.#entry(row, offset, value);
    if (entry !== null) entry.polledBy = row;
    const { send, isPolled } = message;
    const found = this.#findings;
    const isDelivered = found.table.type[row] === ok;
    message.isPolled ||= isDelivered;
    const report = (kind: 'unsent' | 'failed-send', why: string): void =>
      found.add(kind, this.#log, () => ({
        rows: send === null ? [row] : [row, send.row],
        how: `a poll returned ${valueText(value)}${offset === null ? '' : ` at offset ${offset}`}, although ${why}`,
      }));
    if (send === null) {
      if (!isPolled) report('unsent', 'no client sent it');
    } else if (found.table.type[send.row] === fail) {
      if (!isPolled && isDelivered) report('failed-send', 'its send failed');
    } else if (found.precedes(row, send.row)) report('unsent', 'no client had sent it yet');
  }

  /** The entry that an operation shows; null: its offset has another message. */
  #entry(row: number, offset: Offset, value: unknown): Entry | null {
    const { ret } = this.#findings.table;
    const known = this.#byOffset.get(offsetKey(offset));
    const entry = known ?? { offset, value, rank: 0, shownBy: row, sentBy: -1, polledBy: -1 };
    const report = (kind: 'offset-conflict' | 'duplicate', other: Entry, joint: string): void =>
      this.#findings.add(kind, this.#log, () => {
        const isSend = this.#log.sends.some((send) => send.row === row);
        const own = { ...entry, value, sentBy: isSend ? row : -1, polledBy: row };
        const otherRow = other.sentBy >= 0 ? other.sentBy : other.polledBy;
        return { rows: [row, otherRow], how: `${this.describe(other)}, ${joint} ${this.describe(own)}` };
      });
    if (known === undefined) this.#byOffset.set(offsetKey(offset), entry);
    else if (!areEqual(known.value, value)) {
      report('offset-conflict', known, 'but');
      return null;
    }
    if ((ret[row] ?? 0) < (ret[entry.shownBy] ?? 0)) entry.shownBy = row;
    const message = known === undefined ? this.#messages.get(nameOf(value)) : undefined;
    if (message?.entry === null) message.entry = entry;
    else if (message !== undefined && !this.#allowsDuplicates) report('duplicate', message.entry, 'and');
    return entry;
  }
}

/** Equal values have equal names. */
function nameOf(value: unknown): unknown {
  return typeof value === 'number' ? value : identity(value);
}
