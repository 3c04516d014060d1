import { ColumnMemory } from './column-memory.ts';
import { printed } from './formats/printed.ts';
import { grown, moreRoom } from './growing-columns.ts';
import { HistoryError } from './history-error.ts';
import { endings, neverReturned, type OperationTable } from './operation-table.ts';
import { type ProcessName, ProcessNumbers } from './process-numbers.ts';
import { hasPolledMessages, isAnswerTo, isTransaction, withoutAnswers } from './transaction-answer.ts';
import { ValueHolder } from './value-holder.ts';
import { ValueInterner } from './value-interner.ts';

/** The start of an operation. */
export type Invocation = Readonly<{
  /** A number or a name. Null if the source names no processes; each operation then gets a separate process. */
  process: ProcessName | null;
  f: string;
  key?: string | number | null;
  /** The request; null if there is none. */
  value: unknown;
  timeNs?: number | null;
  /** The home node of the client. */
  node?: string | null;
}>;

/** The end of an operation. `f` and `key` are optional; if given, they must match the invocation. */
export type Completion = Readonly<{
  process: ProcessName | null;
  type: (typeof endings)[number];
  f?: string | undefined;
  key?: string | number | null;
  /** The response; used only for `ok`, and for a poll of Jepsen's `kafka` workload that has messages. */
  value: unknown;
  timeNs?: number | null;
  /** The node that answered. It replaces the home node of the invocation. */
  answeredBy?: string | undefined;
}>;

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');
const info = endings.indexOf('info');
/** The placeholder in the `type` column until the completion arrives. */
const running = endings.length;
const functionsMax = 256;
/** Functions whose answer repeats the written value or is null. Answers of other functions may be results. */
const telling: ReadonlySet<string> = new Set(['write', 'add', 'enqueue', 'push']);

/**
 * Builds an `OperationTable` from events in real-time order: each event takes the next position. Equal functions, keys
 * and values are stored once. A process runs one operation at a time. If it continues after `info`, it becomes a new
 * process, because the old operation may still take effect. An operation still running at the end is `info`.
 * Transactions may come as completions only, in which case there is no real-time information. Linear in the number of
 * events.
 */
export class TableBuilder {
  readonly #memory: ColumnMemory;
  #size = 0;
  #process: Int32Array = new Int32Array(0);
  #f: Uint8Array = new Uint8Array(0);
  #key: Int32Array = new Int32Array(0);
  #input: Int32Array = new Int32Array(0);
  #output: Int32Array = new Int32Array(0);
  #type: Uint8Array = new Uint8Array(0);
  #call: Int32Array = new Int32Array(0);
  #ret: Int32Array = new Int32Array(0);
  /** Null until an event has a time, or names a node. */
  #times: { callNs: Float64Array; retNs: Float64Array } | null = null;
  #node: Int32Array | null = null;
  readonly #nodes = new Map<string, number>();
  /** Most histories have so few that a list finds them faster than a map. */
  readonly #functionNames: string[] = [];
  /** Per function, whether it is in `telling`. */
  readonly #isTelling: boolean[] = [];
  readonly #keys: ValueInterner<string | number>;
  readonly #values: ValueInterner;
  readonly #holder = new ValueHolder();
  readonly #processes = new ProcessNumbers();
  readonly #notes: string[] = [];
  /** The last operation of each process. */
  readonly #lastRow = new Map<number, number>();
  /** Running operations without a process, by function. */
  readonly #unnamed = new Map<string, number[]>();
  #unnamedCount = 0;
  #position = 0;
  /** Whether transactions were completed without an invocation. */
  #hasCompletionsAlone = false;
  readonly #refusesForeignAnswers: boolean;

  /**
   * `memoryLimitBytes`: the limit for the columns. Default: none. Values live on the heap, which the thread limits.
   * `refusesForeignAnswers`: treats a transaction response with different micro-operations as a recorder bug and
   * rejects the history. Set it to false if the system itself may have given that response. Default: true.
   */
  constructor({
    memoryLimitBytes,
    refusesForeignAnswers = true,
  }: Readonly<{ memoryLimitBytes?: number | undefined; refusesForeignAnswers?: boolean }> = {}) {
    this.#refusesForeignAnswers = refusesForeignAnswers;
    this.#memory = new ColumnMemory(memoryLimitBytes);
    this.#keys = new ValueInterner(this.#memory);
    this.#values = new ValueInterner(this.#memory);
  }

  /** Operations begun so far. */
  get size(): number {
    return this.#size;
  }

  /** The number of events so far, including skipped ones. */
  get events(): number {
    return this.#position;
  }

  /** False if the history has only completions; positions then carry no real-time information. */
  get hasRealTime(): boolean {
    return !this.#hasCompletionsAlone;
  }

  /** Sentences about input that was reinterpreted. */
  get notes(): readonly string[] {
    return [...this.#notes, ...this.#processes.notes, ...this.#holder.notes];
  }

  /** Adds a whole sentence to `notes`. */
  note(sentence: string): void {
    this.#notes.push(sentence);
  }

  /**
   * @throws HistoryError HISTORY_UNPAIRED when the process is not free, HISTORY_MALFORMED when there are too many functions,
   * HISTORY_TOO_LARGE when the columns are full
   */
  invoke(invocation: Invocation): void {
    if (this.#hasCompletionsAlone) throw unpaired(lostBeginning);
    this.#begin(invocation);
  }

  #begin({ process: name, f, key = null, value, timeNs = null, node = null }: Invocation): void {
    const row = this.size;
    const process = name === null ? null : this.#freeProcess(name);
    if (process === null) {
      const rows = this.#unnamed.get(f);
      if (rows === undefined) this.#unnamed.set(f, [row]);
      else rows.push(row);
      this.#unnamedCount += 1;
    }
    const place = this.#placeOfFunction(f);
    const input = this.#values.place(this.#holder.hold(value));
    if (process !== null) this.#lastRow.set(process, row);
    if (row === this.#call.length) this.#grow();
    this.#process[row] = process ?? -this.#unnamedCount;
    this.#f[row] = place;
    this.#key[row] = key === null ? -1 : this.#keys.place(key);
    this.#input[row] = input;
    this.#output[row] = -1;
    this.#type[row] = running;
    this.#call[row] = this.#position++;
    this.#ret[row] = neverReturned;
    this.#size += 1;
    if (timeNs !== null || this.#times !== null) {
      const { callNs, retNs } = this.#timeColumns();
      callNs[row] = timeNs ?? Number.NaN;
      retNs[row] = Number.NaN;
    }
    if (this.#node !== null) this.#node[row] = -1;
    if (node !== null) this.#setHome(row, node);
  }

  /**
   * @throws HistoryError HISTORY_UNPAIRED when no running operation of the process has this function and key,
   * HISTORY_MALFORMED when the answer contradicts the invocation: another value for a write, or other micro-operations for
   * a transaction
   * @returns the row of the operation
   */
  complete(completion: Completion): number {
    if (this.#isAlone(completion)) {
      const { process, f = 'txn', key = null, value } = completion;
      this.#hasCompletionsAlone = true;
      this.#begin({ process, f, key, value: withoutAnswers(value) });
    }
    return this.#end(completion);
  }

  #end({ process, type, f, key = null, value, timeNs = null, answeredBy }: Completion): number {
    const row = process === null ? this.#takeUnnamed(f) : this.#runningRow(this.#processes.numberOf(process));
    this.#assertSame(row, f, key);
    this.#type[row] = type === 'ok' ? ok : type === 'fail' ? fail : info;
    if (type === 'ok' || hasPolledMessages(value)) {
      const held = this.#holder.hold(value);
      const output = this.#values.place(held);
      if (type === 'ok' && output !== this.#input[row]) this.#assertAnswer(row, held);
      this.#output[row] = output;
    }
    if (type !== 'info') this.#ret[row] = this.#position;
    this.#position += 1;
    if (answeredBy !== undefined) this.#setHome(row, answeredBy);
    if (timeNs !== null) this.#timeColumns().retNs[row] = timeNs;
    return row;
  }

  /** The operation that a completion with this process and function belongs to; null if there is none. */
  running(process: ProcessName | null, f: string | undefined): Readonly<{ f: string; input: unknown }> | null {
    const unnamed = (): number | undefined =>
      (f === undefined ? [...this.#unnamed.values()].flat() : this.#unnamed.get(f))?.[0];
    const row = process === null ? unnamed() : this.#lastRow.get(this.#processes.numberOf(process));
    if (row === undefined || this.#type[row] !== running) return null;
    return { f: this.#functionOf(row), input: this.#inputOf(row) };
  }

  /** Skips an event that is not a client operation, such as a fault. It only uses up a position. */
  skip(): void {
    this.#position++;
  }

  /** Whether the history has a number or string with `beginning` as a proper prefix. */
  hasLongerValue(beginning: string): boolean {
    return this.#values.values.some((value) => {
      const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
      return text.length > beginning.length && text.startsWith(beginning);
    });
  }

  /** The table of all events so far. It shares the columns that a completion does not change. */
  build(): OperationTable {
    const { size } = this;
    const times = this.#times;
    // The copies have 9 bytes for each operation, and more with times and nodes.
    this.#memory.take(size * (9 + (times === null ? 0 : 8) + (this.#node === null ? 0 : 4)));
    return {
      size,
      process: this.#process.subarray(0, size),
      f: this.#f.subarray(0, size),
      key: this.#key.subarray(0, size),
      input: this.#input.subarray(0, size),
      output: this.#output.slice(0, size),
      type: withRunningAsInfo(this.#type.slice(0, size)),
      call: this.#call.subarray(0, size),
      ret: this.#ret.slice(0, size),
      times: times && { callNs: times.callNs.subarray(0, size), retNs: times.retNs.slice(0, size) },
      homes: this.#node && { node: this.#node.slice(0, size), nodes: [...this.#nodes.keys()] },
      functions: [...this.#functionNames],
      keys: this.#keys.values,
      values: this.#values.values,
    };
  }

  /** Whether this is a transaction completion, and the history is empty or has only such completions so far. */
  #isAlone({ f, value }: Completion): boolean {
    if (!this.#hasCompletionsAlone && this.size > 0) return false;
    return (f === undefined || f === 'txn') && isTransaction(value);
  }

  #assertAnswer(row: number, answer: unknown): void {
    if (this.#mustRepeat(row, answer)) throw this.#contradicted(row, answer);
    if (!this.#refusesForeignAnswers || this.#functionOf(row) !== 'txn') return;
    const asked = this.#inputOf(row);
    if (isAnswerTo(asked, answer)) return;
    throw new HistoryError(
      'HISTORY_MALFORMED',
      `expected process ${this.#process[row]} to answer its ${this.#nameOf(row)} with the same micro-operations, ${printed(asked)}, found ${printed(answer)}`,
    );
  }

  /**
   * Whether the response must repeat the written value. Null is exempt, and so is a flag that cannot be mistaken for a
   * value.
   */
  #mustRepeat(row: number, answer: unknown): boolean {
    if (answer === null) return false;
    if (typeof answer === 'boolean' && typeof this.#inputOf(row) !== 'boolean') return false;
    return this.#isTelling[this.#f[row] ?? 0] === true;
  }

  #contradicted(row: number, found: unknown): HistoryError {
    const process = this.#process[row];
    const begun = printed(this.#inputOf(row));
    return new HistoryError(
      'HISTORY_MALFORMED',
      `expected process ${process} to complete its ${this.#nameOf(row)} with ${begun}, as invoked, found ${printed(found)}`,
    );
  }

  #grow(): void {
    const room = moreRoom(this.#size);
    const memory = this.#memory;
    const ints = (column: Int32Array): Int32Array => grown(column, Int32Array, room, memory);
    const bytes = (column: Uint8Array): Uint8Array => grown(column, Uint8Array, room, memory);
    const floats = (column: Float64Array): Float64Array => grown(column, Float64Array, room, memory);
    this.#process = ints(this.#process);
    this.#f = bytes(this.#f);
    this.#key = ints(this.#key);
    this.#input = ints(this.#input);
    this.#output = ints(this.#output);
    this.#type = bytes(this.#type);
    this.#call = ints(this.#call);
    this.#ret = ints(this.#ret);
    this.#times &&= { callNs: floats(this.#times.callNs), retNs: floats(this.#times.retNs) };
    this.#node &&= ints(this.#node);
  }

  #timeColumns(): Readonly<{ callNs: Float64Array; retNs: Float64Array }> {
    if (this.#times !== null) return this.#times;
    const [callNs, retNs] = [this.#lateColumn(Float64Array, Number.NaN), this.#lateColumn(Float64Array, Number.NaN)];
    return (this.#times = { callNs, retNs });
  }

  #setHome(row: number, node: string): void {
    this.#node ??= this.#lateColumn(Int32Array, -1);
    this.#node[row] = placeIn(this.#nodes, node);
  }

  /** A new column, in which the operations so far have `none`. */
  #lateColumn<Kind extends Int32Array | Float64Array>(kind: new (room: number) => Kind, none: number): Kind {
    const column = grown(new kind(0), kind, this.#call.length, this.#memory);
    column.fill(none, 0, this.#size);
    return column;
  }

  #placeOfFunction(f: string): number {
    const names = this.#functionNames;
    for (let place = 0; place < names.length; place += 1) if (names[place] === f) return place;
    this.#isTelling.push(telling.has(f));
    if (names.length < functionsMax) return names.push(f) - 1;
    throw new HistoryError('HISTORY_MALFORMED', `expected at most ${functionsMax} different functions, found one more`);
  }

  /** The number of a process that may begin an operation. @throws HistoryError HISTORY_UNPAIRED */
  #freeProcess(name: ProcessName): number {
    const process = this.#processes.numberOf(name);
    const last = this.#lastRow.get(process);
    if (last === undefined) return process;
    const ending = this.#type[last];
    if (ending === running) {
      throw unpaired(
        `process ${process} begins an operation while its ${this.#nameOf(last)} is still running. If its response was lost, record "info"; if the client runs several operations at once, give each its own process`,
      );
    }
    return ending === info && !this.#hasCompletionsAlone ? this.#processes.renew(name, this.#position) : process;
  }

  #runningRow(process: number): number {
    const last = this.#lastRow.get(process);
    if (last === undefined) {
      const remedy =
        '. Only transactions can be checked without invocations; record when each operation begins, or name the times of whole operations with --fields start=NAME,end=NAME';
      throw unpaired(`process ${process} completes an operation that it never began${this.size === 0 ? remedy : ''}`);
    }
    if (this.#type[last] === running) return last;
    throw unpaired(`process ${process} completes its ${this.#nameOf(last)} a second time`);
  }

  /** Without processes, a completion belongs to the only running operation with the same function. */
  #takeUnnamed(f: string | undefined): number {
    const rows = f === undefined ? [...this.#unnamed.values()].flat() : (this.#unnamed.get(f) ?? []);
    const [row] = rows;
    const what = f ?? 'operation';
    if (row === undefined) throw unpaired(`a completion has no process, and no ${what} without a process is running`);
    if (rows.length > 1) {
      throw unpaired(
        `a completion has no process, and ${rows.length} ${what} without a process are running; record the processes`,
      );
    }
    for (const list of this.#unnamed.values()) if (list[0] === row) list.pop();
    return row;
  }

  #assertSame(row: number, f: string | undefined, key: string | number | null): void {
    const sameFunction = f === undefined || f === this.#functionOf(row);
    const sameKey = key === null || key === this.#keys.values[this.#key[row] ?? -1];
    if (sameFunction && sameKey) return;
    const completed = `${f ?? 'an operation'}${key === null ? '' : ` of key ${JSON.stringify(key)}`}`;
    throw unpaired(`process ${this.#process[row]} began a ${this.#nameOf(row)}, and completes ${completed}`);
  }

  #inputOf(row: number): unknown {
    return this.#values.values[this.#input[row] ?? -1];
  }

  #functionOf(row: number): string {
    return this.#functionNames[this.#f[row] ?? 0] ?? '';
  }

  /** For messages only. */
  #nameOf(row: number): string {
    const name = this.#functionOf(row);
    const known = this.#keys.values[this.#key[row] ?? -1];
    const key = known === undefined ? '' : ` of key ${JSON.stringify(known)}`;
    return `${name}${key} (event ${this.#call[row]}, counted from 0)`;
  }
}

const lostBeginning =
  'the first transactions have only completions, but later ones have invocations too. The beginning of the history is missing';

function placeIn<Word>(places: Map<Word, number>, word: Word): number {
  let place = places.get(word);
  if (place === undefined) {
    place = places.size;
    places.set(word, place);
  }
  return place;
}

function unpaired(fact: string): HistoryError {
  return new HistoryError('HISTORY_UNPAIRED', `expected alternating invocations and completions, found that ${fact}`);
}

function withRunningAsInfo(type: Uint8Array): Uint8Array {
  for (let row = type.indexOf(running); row >= 0; row = type.indexOf(running, row + 1)) type[row] = info;
  return type;
}
