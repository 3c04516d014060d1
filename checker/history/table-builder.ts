import { ColumnMemory } from './column-memory.ts';
import { printed } from './formats/printed.ts';
import { Float64Column, Int32Column } from './growing-columns.ts';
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
  readonly #process: Int32Column;
  readonly #f: Int32Column;
  readonly #key: Int32Column;
  readonly #input: Int32Column;
  readonly #output: Int32Column;
  readonly #type: Int32Column;
  readonly #call: Int32Column;
  readonly #ret: Int32Column;
  readonly #callNs: Float64Column;
  readonly #retNs: Float64Column;
  /** Empty until an event names a node. */
  readonly #node: Int32Column;
  readonly #nodes = new Map<string, number>();
  readonly #functions = new Map<string, number>();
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
  #hasTimes = false;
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
    const memory = new ColumnMemory(memoryLimitBytes);
    this.#process = new Int32Column(memory);
    this.#f = new Int32Column(memory);
    this.#key = new Int32Column(memory);
    this.#input = new Int32Column(memory);
    this.#output = new Int32Column(memory);
    this.#type = new Int32Column(memory);
    this.#call = new Int32Column(memory);
    this.#ret = new Int32Column(memory);
    this.#callNs = new Float64Column(memory);
    this.#retNs = new Float64Column(memory);
    this.#node = new Int32Column(memory);
    this.#keys = new ValueInterner(memory);
    this.#values = new ValueInterner(memory);
  }

  /** Operations begun so far. */
  get size(): number {
    return this.#call.length;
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
    this.#process.push(process ?? -this.#unnamedCount);
    this.#f.push(place);
    this.#key.push(key === null ? -1 : this.#keys.place(key));
    this.#input.push(input);
    this.#output.push(-1);
    this.#type.push(running);
    this.#call.push(this.#position++);
    this.#ret.push(neverReturned);
    this.#callNs.push(timeNs ?? Number.NaN);
    this.#retNs.push(Number.NaN);
    if (timeNs !== null) this.#hasTimes = true;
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
    this.#type.set(row, endings.indexOf(type));
    if (type === 'ok' || hasPolledMessages(value)) {
      const held = this.#holder.hold(value);
      const output = this.#values.place(held);
      if (type === 'ok' && output !== this.#input.at(row)) this.#assertAnswer(row, held);
      this.#output.set(row, output);
    }
    this.#ret.set(row, this.#position++);
    if (answeredBy !== undefined) this.#setHome(row, answeredBy);
    if (timeNs !== null) {
      this.#retNs.set(row, timeNs);
      this.#hasTimes = true;
    }
    return row;
  }

  /** The operation that a completion with this process and function belongs to; null if there is none. */
  running(process: ProcessName | null, f: string | undefined): Readonly<{ f: string; input: unknown }> | null {
    const unnamed = (): number | undefined =>
      (f === undefined ? [...this.#unnamed.values()].flat() : this.#unnamed.get(f))?.[0];
    const row = process === null ? unnamed() : this.#lastRow.get(this.#processes.numberOf(process));
    if (row === undefined || this.#type.at(row) !== running) return null;
    return { f: [...this.#functions.keys()][this.#f.at(row)] ?? '', input: this.#values.values[this.#input.at(row)] };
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

  /** The table of all events so far. */
  build(): OperationTable {
    const { size } = this;
    const type = new Uint8Array(size);
    const ret = this.#ret.toArray();
    for (let row = 0; row < size; row += 1) {
      const ending = this.#type.at(row);
      type[row] = ending === running ? info : ending;
      if (type[row] === info) ret[row] = neverReturned;
    }
    return {
      size,
      process: this.#process.toArray(),
      f: new Uint8Array(this.#f.toArray()),
      key: this.#key.toArray(),
      input: this.#input.toArray(),
      output: this.#output.toArray(),
      type,
      call: this.#call.toArray(),
      ret,
      times: this.#hasTimes ? { callNs: this.#callNs.toArray(), retNs: this.#retNs.toArray() } : null,
      homes: this.#homes(),
      functions: [...this.#functions.keys()],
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
    if (!this.#refusesForeignAnswers || this.#f.at(row) !== this.#functions.get('txn')) return;
    const asked = this.#values.values[this.#input.at(row)];
    if (isAnswerTo(asked, answer)) return;
    throw new HistoryError(
      'HISTORY_MALFORMED',
      `expected process ${this.#process.at(row)} to answer its ${this.#nameOf(row)} with the same micro-operations, ${printed(asked)}, found ${printed(answer)}`,
    );
  }

  /**
   * Whether the response must repeat the written value. Null is exempt, and so is a flag that cannot be mistaken for a
   * value.
   */
  #mustRepeat(row: number, answer: unknown): boolean {
    if (answer === null) return false;
    if (typeof answer === 'boolean' && typeof this.#values.values[this.#input.at(row)] !== 'boolean') return false;
    return this.#isTelling[this.#f.at(row)] === true;
  }

  #contradicted(row: number, found: unknown): HistoryError {
    const process = this.#process.at(row);
    const begun = printed(this.#values.values[this.#input.at(row)]);
    return new HistoryError(
      'HISTORY_MALFORMED',
      `expected process ${process} to complete its ${this.#nameOf(row)} with ${begun}, as invoked, found ${printed(found)}`,
    );
  }

  #setHome(row: number, node: string): void {
    while (this.#node.length <= row) this.#node.push(-1);
    this.#node.set(row, placeIn(this.#nodes, node));
  }

  #homes(): OperationTable['homes'] {
    if (this.#nodes.size === 0) return null;
    while (this.#node.length < this.size) this.#node.push(-1);
    return { node: this.#node.toArray(), nodes: [...this.#nodes.keys()] };
  }

  #placeOfFunction(f: string): number {
    const place = placeIn(this.#functions, f);
    if (place === this.#isTelling.length) this.#isTelling.push(telling.has(f));
    if (place < functionsMax) return place;
    throw new HistoryError('HISTORY_MALFORMED', `expected at most ${functionsMax} different functions, found one more`);
  }

  /** The number of a process that may begin an operation. @throws HistoryError HISTORY_UNPAIRED */
  #freeProcess(name: ProcessName): number {
    const process = this.#processes.numberOf(name);
    const last = this.#lastRow.get(process);
    if (last === undefined) return process;
    const ending = this.#type.at(last);
    if (ending === running) {
      throw unpaired(
        `process ${process} begins an operation while its ${this.#nameOf(last)} is still running. If its answer was lost, record "info"; if the client runs several operations at once, give each its own process`,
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
    if (this.#type.at(last) === running) return last;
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
    const sameFunction = f === undefined || this.#functions.get(f) === this.#f.at(row);
    const sameKey = key === null || this.#keys.place(key) === this.#key.at(row);
    if (sameFunction && sameKey) return;
    const completed = `${f ?? 'an operation'}${key === null ? '' : ` of key ${JSON.stringify(key)}`}`;
    throw unpaired(`process ${this.#process.at(row)} began a ${this.#nameOf(row)}, and completes ${completed}`);
  }

  /** For messages only. */
  #nameOf(row: number): string {
    const name = [...this.#functions.keys()][this.#f.at(row)] ?? '';
    const key = this.#key.at(row) < 0 ? '' : ` of key ${JSON.stringify(this.#keys.values[this.#key.at(row)])}`;
    return `${name}${key} (event ${this.#call.at(row)}, counted from 0)`;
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
