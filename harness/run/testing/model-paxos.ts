import type { Completion, PlannedOp } from '#interfaces';
import type { ModelNetwork } from './model-network.ts';

/** `register`: CASPaxos. `log`: both phases for each instance of one log. `fast`: a fast round first. `window`: phase 1 for 8 instances at once. */
export type Protocol = 'register' | 'log' | 'fast' | 'window';

export type Mistake =
  | `picks ${'its own' | 'the first' | 'the last' | 'the lowest' | 'the commonest'} value`
  | 'picks any value of a fast round'
  | 'picks by a threshold'
  | `is one ${'promise' | 'vote' | 'fast vote'} short`
  | `counts ${'a repeated' | 'an old'} answer`
  | `forgets ${'promises' | 'votes' | 'its own votes' | 'its rounds'}`
  | 'votes without a promise for that round'
  | 'lowers its promise'
  | 'keeps the old round when it votes for the same value'
  | 'votes twice in a fast round'
  | 'votes again in a fast round after a restart'
  | 'counts a promise as a vote'
  | 'tries a write again'
  | 'votes below a promise'
  | 'compares with its vote, not its promise'
  | 'shares rounds with other nodes'
  | 'reads without writing back';

export type ModelSetting = Readonly<{
  protocol: Protocol;
  acceptors: readonly string[];
  sizes: Readonly<Record<'phase1' | 'classic' | 'fast', number>>;
  mistake: Mistake | null;
}>;

/** `voted` -1: it has no vote. The fast round is 0. */
type Cell = Readonly<{ promised: number; voted: number; value: unknown }>;
type Question = Readonly<{ kind: 'prepare' | 'accept'; names: readonly string[]; round: number; value?: unknown }>;
type Answer = Readonly<{ from: string; question: Question; isOk: boolean; cells: readonly Cell[]; chosen?: unknown }>;
/** Waits for so many acceptors that agree, or for so many milliseconds. It gets the answers, or null. */
type Task<Result> = Generator<Readonly<{ question: Question; size: number }> | number, Result, Answer[] | null>;

const empty: Cell = { promised: 0, voted: -1, value: null };
const [phaseMs, repeatMs, requestMs] = [400, 150, 1500];

/** A node of a Paxos without a leader, which may make one mistake. It performs one operation at a time. */
export class ModelNode {
  /** As a node would log them. */
  readonly claims: object[] = [];
  readonly #name: string;
  readonly #setting: ModelSetting;
  readonly #network: ModelNetwork;
  readonly #nodes: ReadonlyMap<string, ModelNode>;
  readonly #cells = new Map<string, Cell>();
  readonly #chosen = new Map<string, unknown>();
  readonly #prepared = new Map<string, Readonly<{ round: number; cells: readonly Cell[] }>>();
  readonly #counters = new Map<string, number>();
  readonly #state = new Map<unknown, unknown>();
  /** The cells that it has voted in before its last restart. */
  #restored = new Set<Cell>();
  #appliedCount = 0;
  #queue: (() => void)[] = [];
  #onAnswer: ((answer: Answer) => void) | null = null;

  constructor(name: string, setting: ModelSetting, network: ModelNetwork, nodes: ReadonlyMap<string, ModelNode>) {
    [this.#name, this.#setting, this.#network, this.#nodes] = [name, setting, network, nodes];
  }

  restart(): void {
    [this.#queue, this.#onAnswer] = [[], null];
    this.#prepared.clear();
    this.#restored = new Set(this.#cells.values());
    if (this.#makes('forgets its rounds')) this.#counters.clear();
    for (const [name, cell] of this.#cells) {
      if (this.#makes('forgets promises')) this.#cells.set(name, { ...cell, promised: Math.max(0, cell.voted) });
      const isOwn = [...this.#nodes.keys()][cell.voted % 100] === this.#name;
      if (this.#makes('forgets votes') || (isOwn && this.#makes('forgets its own votes')))
        this.#cells.set(name, { ...empty, promised: cell.promised });
    }
  }

  perform(op: PlannedOp, answer: (completion: Completion) => void): void {
    const untilNs = this.#network.nowNs() + requestMs * 1e6;
    const task = this.#setting.protocol === 'register' ? this.#change(op, untilNs) : this.#append(op, untilNs);
    const step = (answers: Answer[] | null): void => {
      const next = task.next(answers);
      if (next.done !== true) {
        if (typeof next.value === 'number') this.#network.timer(this.#name, next.value, () => step(null));
        else this.#ask(next.value.question, next.value.size, step);
        return;
      }
      answer(next.value ?? { kind: 'indefinite', error: 'no quorum', sent: true });
      this.#queue.shift();
      this.#queue[0]?.();
    };
    if (this.#queue.push(() => step(null)) === 1) step(null);
  }

  *#change(op: PlannedOp, untilNs: number): Task<Completion | null> {
    const name = op.key ?? '';
    while (this.#network.nowNs() < untilNs) {
      const prepared = yield* this.#prepare([name]);
      if (prepared !== null) {
        const [value, completion] = applied(op, this.#pick(prepared.cells(0)));
        if (op.f === 'read' && this.#makes('reads without writing back')) return completion;
        if ((yield this.#accepting(name, prepared.round, value)) !== null) return completion;
        if (op.f !== 'read' && !this.#makes('tries a write again')) return null;
      }
      yield 50 * this.#network.rng.fraction();
    }
    return null;
  }

  *#append(op: PlannedOp, untilNs: number): Task<Completion | null> {
    for (;;) {
      const instance = this.#appliedCount;
      for (let isFirst = true; !this.#chosen.has(`${instance}`); isFirst = false) {
        if (this.#network.nowNs() >= untilNs) return null;
        if (!isFirst) yield 50 * this.#network.rng.fraction();
        yield* this.#decide(instance, op, isFirst);
      }
      const command = this.#chosen.get(`${instance}`) as PlannedOp;
      const [value, completion] = applied(command, this.#state.get(command.key) ?? null);
      this.#state.set(command.key, value);
      this.#appliedCount += 1;
      if (command === op) return completion;
    }
  }

  *#decide(instance: number, op: PlannedOp, isFirst: boolean): Task<void> {
    const { protocol } = this.#setting;
    const name = `${instance}`;
    let [round, value]: [number, unknown] = [0, op];
    if (protocol !== 'fast' || !isFirst) {
      const names = Array.from({ length: protocol === 'window' ? 8 : 1 }, (_, ahead) => `${instance + ahead}`);
      const fresh = this.#prepared.has(name) ? null : yield* this.#prepare(names);
      for (const [place, one] of names.entries())
        if (fresh !== null) this.#prepared.set(one, { round: fresh.round, cells: fresh.cells(place) });
      const prepared = this.#prepared.get(name);
      if (prepared === undefined) return;
      this.#prepared.delete(name);
      [round, value] = [prepared.round, this.#pick(prepared.cells) ?? op];
    }
    if ((yield this.#accepting(name, round, value)) === null) return this.#prepared.clear();
    this.#learn(name, value);
    for (const node of this.#nodes.keys()) this.#send(node, (other) => other.#learn(name, value));
  }

  #learn(name: string, value: unknown): void {
    if (!this.#chosen.has(name)) this.claims.push({ event: 'choice', instance: name, value });
    this.#chosen.set(name, this.#chosen.get(name) ?? value);
  }

  *#prepare(names: readonly string[]): Task<Readonly<{ round: number; cells: (place: number) => Cell[] }> | null> {
    const cells = this.#makes('forgets its rounds') ? undefined : this.#cells;
    const seen = names.flatMap((name) => [this.#counters.get(name) ?? 0, cells?.get(name)?.promised ?? 0]);
    const own = this.#makes('shares rounds with other nodes') ? 0 : [...this.#nodes.keys()].indexOf(this.#name);
    const round = 100 * (Math.floor(Math.max(...seen) / 100) + 1) + own;
    for (const name of names) this.#counters.set(name, round);
    const size = this.#setting.sizes.phase1 - Number(this.#makes('is one promise short'));
    const answers = yield { question: { kind: 'prepare', names, round }, size };
    if (answers !== null) this.claims.push({ event: 'election', round, voters: answers.map(({ from }) => from) });
    return answers && { round, cells: (place) => answers.map(({ cells }) => cells[place] ?? empty) };
  }

  #accepting(name: string, round: number, value: unknown): Readonly<{ question: Question; size: number }> {
    const { fast, classic } = this.#setting.sizes;
    const isShort = this.#makes(round === 0 ? 'is one fast vote short' : 'is one vote short');
    return {
      question: { kind: 'accept', names: [name], round, value },
      size: (round === 0 ? fast : classic) - Number(isShort),
    };
  }

  #pick(cells: readonly Cell[]): unknown {
    const votes = cells.filter(({ voted }) => voted >= 0);
    const rounds = votes.map(({ voted }) => voted);
    const round = this.#makes('picks the lowest value') ? Math.min(...rounds) : Math.max(...rounds);
    const counted = this.#makes('picks the commonest value') ? votes : votes.filter(({ voted }) => voted === round);
    if (this.#makes('picks its own value')) return cells[0]?.value ?? null;
    if (this.#makes('picks the first value')) return votes[0]?.value ?? null;
    if (this.#makes('picks the last value')) return votes.at(-1)?.value ?? null;
    if (this.#makes('picks any value of a fast round')) return counted[0]?.value ?? null;
    const groups = [...Map.groupBy(counted, ({ value }) => value)];
    if (this.#makes('picks by a threshold') && round === 0) {
      const needed = cells.length + this.#setting.sizes.fast - this.#setting.acceptors.length;
      return (groups.find(([, same]) => same.length >= needed) ?? groups[0])?.[0] ?? null;
    }
    return groups.toSorted(([, one], [, other]) => other.length - one.length)[0]?.[0] ?? null;
  }

  #ask(question: Question, size: number, done: (answers: Answer[] | null) => void): void {
    const agreed: Answer[] = [];
    const end = (answers: Answer[] | null): void => {
      if (this.#onAnswer !== take) return;
      this.#onAnswer = null;
      done(answers);
    };
    const take = (answer: Answer): void => {
      const { from, isOk, cells, chosen } = answer;
      const [name = ''] = question.names;
      const isMistaken = answer.question.round === question.round && this.#makes('counts a promise as a vote');
      if ((answer.question.kind !== question.kind && !isMistaken) || answer.question.names[0] !== name) return;
      this.#counters.set(name, Math.max(this.#counters.get(name) ?? 0, ...cells.map(({ promised }) => promised)));
      if (chosen !== undefined) this.#learn(name, chosen);
      if (answer.question !== question && !isMistaken && !(isOk && this.#makes('counts an old answer'))) return;
      if (!isOk) return end(null);
      if (this.#makes('counts a repeated answer') || agreed.every((one) => one.from !== from)) agreed.push(answer);
      if (agreed.length >= size) end(agreed);
    };
    const sendAll = (): void => {
      for (const node of this.#onAnswer === take ? this.#setting.acceptors : []) {
        this.#send(node, (other) => {
          const answer = other.#answer(question);
          other.#send(this.#name, () => this.#onAnswer?.(answer));
        });
      }
    };
    this.#onAnswer = take;
    sendAll();
    this.#network.timer(this.#name, repeatMs, sendAll);
    this.#network.timer(this.#name, phaseMs, () => end(null));
  }

  #answer(question: Question): Answer {
    const { kind, names, round, value } = question;
    const cells = names.map((name) => this.#cells.get(name) ?? empty);
    const chosen = this.#chosen.get(names[0] ?? '');
    const allows = (cell: Cell): boolean => {
      if (kind === 'accept' && round === 0 && cell.voted >= 0)
        return cell.promised === 0 && (cell.value === value || this.#votesAgain(cell));
      if (kind === 'prepare' && this.#makes('lowers its promise')) return true;
      if (kind === 'accept' && this.#makes('votes below a promise')) return true;
      const isLax = kind === 'accept' && this.#makes('compares with its vote, not its promise');
      return round >= (isLax ? cell.voted : cell.promised);
    };
    const isOk = chosen === undefined && cells.every(allows);
    for (const [place, cell] of isOk ? cells.entries() : []) {
      const keepsPromise = kind === 'accept' && this.#makes('votes without a promise for that round');
      const promised = keepsPromise
        ? cell.promised
        : this.#makes('lowers its promise')
          ? round
          : Math.max(round, cell.promised);
      const claim = { [this.#setting.protocol === 'register' ? 'key' : 'instance']: names[place], round };
      const vote = { event: 'vote', kind: round === 0 ? 'fast' : 'classic', value };
      this.claims.push({ ...claim, ...(kind === 'accept' ? vote : { event: 'promise' }) });
      const isSame = cell.voted >= 0 && cell.value === value;
      const voted = isSame && this.#makes('keeps the old round when it votes for the same value') ? cell.voted : round;
      this.#cells.set(names[place] ?? '', kind === 'accept' ? { promised, voted, value } : { ...cell, promised });
    }
    return { from: this.#name, question, isOk, cells, chosen };
  }

  #votesAgain(cell: Cell): boolean {
    const hasForgotten = this.#restored.has(cell) && this.#makes('votes again in a fast round after a restart');
    return hasForgotten || this.#makes('votes twice in a fast round');
  }

  #send(to: string, deliver: (node: ModelNode) => unknown): void {
    const node = this.#nodes.get(to);
    if (node !== undefined) this.#network.send(this.#name, to, () => deliver(node));
  }

  #makes(mistake: Mistake): boolean {
    return this.#setting.mistake === mistake;
  }
}

/** The value of a register after an operation, and the answer. */
export function applied({ f, value }: PlannedOp, old: unknown): readonly [unknown, Completion] {
  if (f === 'read') return [old, { kind: 'ok', value: old }];
  const [from, to] = Array.isArray(value) ? value : [old, value];
  return from === old ? [to, { kind: 'ok', value }] : [old, { kind: 'rejected', error: 'another value' }];
}
