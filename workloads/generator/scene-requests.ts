import { checkHistory, type Op } from '#checker';
import type { Generator, GeneratorContext, Next } from '#interfaces';
import { accessOf } from '../operation-rules.ts';

type Request = {
  readonly node: string;
  readonly f: 'read' | 'write' | 'cas';
  outcome: 'open' | 'ok' | 'failed';
  sentNs: number;
  tookMs: number;
  /** Absent: it is a request of the scene, for its key. */
  readonly asked?: Asked;
};

type Answer = Readonly<{ isOk: boolean; isWrite: boolean; node: string; value: unknown }>;

/** A request that names its key. `isWrite` follows the operation that the workload has chosen in its place. */
type Asked = {
  readonly key: string;
  readonly value: unknown;
  isWrite: boolean;
  readonly answer: (one: Answer) => void;
};

export type SceneRequestsOptions = Readonly<{
  /** Null: the workload has no registers, so a client of the node issues whichever operation comes next. */
  register: Readonly<{ hasCas?: boolean; expectsNull?: boolean }> | null;
  homeOf: (process: number) => string;
  /** Makes the interpreter ask the generator again. */
  wake: () => void;
  /** Ends the open operation of a process (default: it stays open). */
  abandon?: (process: number) => void;
}>;

/** The keys of the workload are counted from 0, and never get this far. */
export const firstSceneKey = 1_000_000;
/** The values of the workload stay below this one. */
const valuesOfWorkload = 30_000;

/** Sends the requests of scenes and of measured changes to registers that the workload does not use, and follows their answers. */
export class SceneRequests {
  readonly #options: SceneRequestsOptions;
  #isPlaying = false;
  #due: Request[] = [];
  /** By process. Null: an operation of the workload. */
  readonly #open = new Map<number, Request | null>();
  #keyNumber = firstSceneKey - 1;
  /** The lines of the history for the current key. */
  #lines: Op[] = [];
  readonly #keys = new Set<string>();
  /** The last value that `ask` has written to each key. */
  readonly #writes = new Map<string, number>();

  constructor(options: SceneRequestsOptions) {
    this.#options = options;
  }

  begin(): string | null {
    if (this.#lines.length > 0 || this.#keyNumber < firstSceneKey) this.#keyNumber += 1;
    [this.#isPlaying, this.#due, this.#lines] = [true, [], []];
    return this.#options.register && this.#key;
  }

  send(node: string, f: Request['f']): Readonly<Request> {
    const request: Request = { node, f, outcome: 'open', sentNs: 0, tookMs: 0 };
    // A request that has found no free client during its step would disturb this one.
    for (const missed of this.#due.splice(0, Infinity, request)) missed.outcome = 'failed';
    this.#options.wake();
    return request;
  }

  get hasRegisters(): boolean {
    return this.#options.register !== null;
  }

  get hasCas(): boolean {
    return this.hasRegisters && this.#options.register?.hasCas !== false;
  }

  freshKey(): string {
    this.#keyNumber += 1;
    this.#lines = [];
    return this.#key;
  }

  /** The keys that have had a value, also those of the workload. */
  keys(): readonly string[] {
    return this.hasRegisters ? [...this.#keys] : [];
  }

  /** A write without `again`, and a `cas`, get a value that their key has never had. */
  ask(
    node: string,
    { f, key, again, from }: Readonly<{ f: Request['f']; key: string; again?: unknown; from?: unknown }>,
  ): Readonly<{ answer: Promise<Answer>; giveUp(): void }> {
    const { promise, resolve } = Promise.withResolvers<Answer>();
    const writes = this.#writes.get(key) ?? (isSceneKey(key) ? 0 : valuesOfWorkload);
    const value = { read: null, write: again ?? writes + 1, cas: [from, writes + 1] }[f];
    if (f !== 'read' && again === undefined) this.#writes.set(key, writes + 1);
    const asked = { key, value, isWrite: f !== 'read', answer: resolve };
    const request: Request = { node, f, outcome: 'open', sentNs: 0, tookMs: 0, asked };
    // Operations of the workload may wait for nodes that are cut off.
    for (const [process, open] of this.#open) if (open === null) this.#options.abandon?.(process);
    this.#due.push(request);
    this.#options.wake();
    const giveUp = (): void => {
      this.#due = this.#due.filter((one) => one !== request);
      for (const [process, open] of this.#open) if (open === request) this.#options.abandon?.(process);
    };
    return { answer: promise, giveUp };
  }

  openCount(): number {
    return this.#open.size;
  }

  isViolated(): boolean {
    const lines = this.#lines.map((line, index) => ({ ...line, index }));
    return (
      lines.length > 0 &&
      checkHistory(lines, { model: 'register', nilReads: 'value', initial: null }).kind === 'invalid'
    );
  }

  end(): void {
    [this.#isPlaying, this.#due] = [false, []];
    this.#options.wake();
  }

  /** The ops of `source`, and the requests in their place while scenes are played. */
  around(source: Generator): Generator {
    return {
      next: (context) => {
        const next = this.#isPlaying ? this.#nextRequest(source, context) : source.next(context);
        return next.kind === 'done' ? next : { ...next, generator: this.around(next.generator) };
      },
      update: (event, context) => {
        this.#take(event);
        return this.around(source.update(event, context));
      },
    };
  }

  get #key(): string {
    return `r${this.#keyNumber}`;
  }

  #nextRequest(source: Generator, context: GeneratorContext): Next {
    const { register, homeOf } = this.#options;
    const [request] = this.#due;
    const near = context.free.filter((process) => homeOf(process) === request?.node);
    const process = near[0] ?? context.free[0];
    if (request === undefined || process === undefined) return { kind: 'pending', untilNs: null, generator: source };
    const { node, asked } = request;
    if (register === null) {
      const next = source.next({ ...context, free: near, isBurst: true });
      if (asked !== undefined && next.kind === 'op') asked.isWrite = accessOf(next.op).writes;
      return next;
    }
    if (asked !== undefined) {
      const op = { process, node, key: asked.key, atNs: context.nowNs, f: request.f, value: asked.value };
      return { kind: 'op', op, generator: source };
    }
    const seen = this.#lines.findLast(({ type }) => type === 'ok');
    const expected = (seen?.f === 'cas' && Array.isArray(seen.value) ? seen.value[1] : seen?.value) ?? null;
    const hasCas = register.hasCas !== false && (expected !== null || register.expectsNull !== false);
    const f = request.f === 'cas' && !hasCas ? 'read' : request.f;
    const fresh = this.#lines.filter((line) => line.type === 'invoke' && line.f !== 'read').length + 1;
    const value = { read: null, write: fresh, cas: [expected, fresh] }[f];
    return {
      kind: 'op',
      op: { process, node, key: this.#key, atNs: context.nowNs, f, value },
      generator: source,
    };
  }

  #take(line: Op): void {
    const { type, process, key, timeNs } = line;
    if (process === 'nemesis') return;
    if (key === this.#key) this.#lines.push(line);
    if (type === 'invoke') {
      const request = this.#due.shift() ?? null;
      if (request !== null) request.sentNs = timeNs;
      return void this.#open.set(process, request);
    }
    const request = this.#open.get(process);
    this.#open.delete(process);
    if (type === 'ok' && typeof key === 'string' && line.value !== null) this.#keys.add(key);
    const node = line.answeredBy ?? line.node ?? '';
    request?.asked?.answer({ isOk: type === 'ok', isWrite: request.asked.isWrite, node, value: line.value });
    if (request) [request.outcome, request.tookMs] = [type === 'ok' ? 'ok' : 'failed', (timeNs - request.sentNs) / 1e6];
  }
}

/** A scene ends with its own reads. The key of every tenth one is read again at the end of the run, like those of the workload. */
export function needsFinalRead({ key }: Pick<Op, 'key'>): boolean {
  return !isSceneKey(key) || numberOf(key) % 10 === 0;
}

/** A request for such a key has to reach the node that the scene has chosen. */
export function isSceneKey(key: unknown): boolean {
  return numberOf(key) >= firstSceneKey;
}

function numberOf(key: unknown): number {
  return Number(/^r(\d+)$/.exec(String(key))?.[1] ?? 0);
}
