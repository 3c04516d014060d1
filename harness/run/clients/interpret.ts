import type { Op, OpType } from '#checker';
import { assertNever } from '#foundation';
import type { Clock, Completion, Generator, GeneratorContext, PlannedOp, Recorder, Rng } from '#interfaces';
import type { Clients } from './clients.ts';
import type { Receipts } from './receipts.ts';

export type Interpretation = Readonly<{
  generator: Generator;
  clients: Pick<Clients, 'home' | 'perform' | 'retire'>;
  recorder: Recorder;
  /** Null or absent: receipts are not kept. */
  receipts?: Receipts | null;
  clock: Clock;
  rng: Rng;
  /** The initial processes, all idle. */
  processes: readonly number[];
  /**
   * Whether to save the timer while all processes are busy and no operation can be issued anyway (default: false). This changes what a seed
   * does in virtual time, because a generator may draw a number whenever it is asked.
   */
  savesTimers?: boolean;
  /** Whether the clock sleeps with the timers of Node, which are expensive and cut off fractions of a millisecond (default: false). */
  hasNodeTimers?: boolean;
  /** Whether the history gets `refusedBy` and `deniedWith` of the answers (default: false). */
  recordsReasons?: boolean;
  /** Gets a function that makes the interpreter ask its generator now. */
  onWake?: (wake: () => void) => void;
  /** Gets a function that ends the open operation of a process as `info`, so that a new process can go on. */
  onAbandon?: (abandon: (process: number) => void) => void;
  /** Ends the workload early. Open operations are recorded as `info`. */
  signal: AbortSignal;
}>;

/**
 * Issues the operations of a generator until it is done and every operation has ended; returns the processes in use then. An
 * operation is recorded before its first byte is sent. After `info` a new process replaces the old one, because the operation may
 * still take effect and a process may only have one open operation. The new process number is the old one plus the number of
 * processes.
 */
export async function interpret(interpretation: Interpretation): Promise<readonly number[]> {
  const interpreter = new Interpreter(interpretation);
  await interpreter.run();
  return interpreter.idle;
}

class Interpreter {
  readonly #given: Interpretation;
  readonly #running = new Map<number, PlannedOp>();
  readonly #abandoned = new Set<PlannedOp>();
  #generator: Generator;
  #idle: readonly number[];
  #wake: PromiseWithResolvers<void> = newWake();
  /** The time for which `#setAlarm` has a timer, and what cancels that. */
  #alarmNs: number | null = null;
  #alarm = new AbortController();

  constructor(given: Interpretation) {
    this.#given = given;
    this.#generator = given.generator;
    this.#idle = given.processes;
  }

  get idle(): readonly number[] {
    return this.#idle;
  }

  async run(): Promise<void> {
    const { signal } = this.#given;
    const onAbort = (): void => this.#wake.resolve();
    signal.addEventListener('abort', onAbort);
    this.#given.onWake?.(onAbort);
    this.#given.onAbandon?.((process) => this.#abandon(process));
    try {
      while (!signal.aborted && (await this.#step()));
      for (const op of this.#running.values()) {
        this.#end(op, { kind: 'indefinite', error: 'interrupted', sent: true });
      }
    } finally {
      signal.removeEventListener('abort', onAbort);
      this.#setAlarm(null);
    }
  }

  /** Takes one step of the generator. Returns false when the generator is done and every operation has ended. */
  async #step(): Promise<boolean> {
    const context = this.#context();
    const next = this.#generator.next(context);
    switch (next.kind) {
      case 'op':
        // An operation scheduled for later is not issued yet. The generator is asked again at that time and may return another
        // one.
        if (next.op.atNs > context.nowNs) {
          await this.#wait(next.op.atNs);
        } else {
          this.#generator = next.generator;
          this.#begin(next.op);
        }
        return true;
      case 'pending':
        this.#generator = next.generator;
        await this.#wait(this.#savesTimer() ? null : next.untilNs);
        return true;
      case 'done':
        if (this.#running.size > 0) await this.#wait(null);
        return this.#running.size > 0;
      default:
        return assertNever(next);
    }
  }

  #savesTimer(): boolean {
    return this.#given.savesTimers === true && this.#idle.length === 0 && this.#running.size > 0;
  }

  #begin(op: PlannedOp): void {
    const { clients } = this.#given;
    this.#idle = this.#idle.filter((process) => process !== op.process);
    this.#running.set(op.process, op);
    this.#record(op, 'invoke', op.value);
    clients.perform(op).then(
      (completion) => this.#end(op, completion),
      (error: unknown) => this.#wake.reject(error),
    );
  }

  #abandon(process: number): void {
    const op = this.#running.get(process);
    if (op === undefined) return;
    this.#abandoned.add(op);
    this.#end(op, { kind: 'indefinite', error: 'no answer yet', errorKind: 'timeout', sent: true });
  }

  /** Records how `op` ended, unless it was already recorded as `info`. The client of an abandoned one is closed only when it is idle. */
  #end(op: PlannedOp, completion: Completion): void {
    if (this.#running.get(op.process) !== op) return this.#abandoned.delete(op) ? this.#retire(op.process) : undefined;
    this.#running.delete(op.process);
    const { type, value, error } = outcome(op, completion);
    if (type === 'info' && !this.#abandoned.has(op)) this.#retire(op.process);
    const next = type === 'info' ? op.process + this.#given.processes.length : op.process;
    this.#idle = [...this.#idle, next];
    const recorded = this.#record(op, type, value, error, completion);
    this.#given.receipts?.add(op, recorded, completion.receipt ?? null);
    this.#wake.resolve();
  }

  #retire(process: number): void {
    this.#given.clients.retire(process).catch((error: unknown) => this.#wake.reject(error));
  }

  #record(op: PlannedOp, type: OpType, value: unknown, error?: string, completion?: Completion): Op {
    const { answeredBy, revision, refusedBy, deniedWith, errorKind, replyCode } = completion ?? {};
    const { recorder, clients, recordsReasons = false } = this.#given;
    const node = clients.home(op);
    const recorded: Op = recorder.record({
      process: op.process,
      type,
      f: op.f,
      ...(op.key !== undefined && { key: op.key }),
      value,
      ...(error !== undefined && { error }),
      ...(errorKind !== undefined && { errorKind }),
      ...(replyCode !== undefined && { replyCode }),
      node,
      ...(answeredBy !== undefined && answeredBy !== node && { answeredBy }),
      ...(revision !== undefined && { revision }),
      ...(recordsReasons && refusedBy !== undefined && op.rules?.refusedBy !== 'node' && { refusedBy }),
      ...(recordsReasons && deniedWith !== undefined && { deniedWith }),
      ...(op.final !== undefined && { final: op.final }),
    });
    this.#generator = this.#generator.update(recorded, this.#context());
    return recorded;
  }

  #context(): GeneratorContext {
    return { nowNs: this.#given.clock.nowNs(), free: this.#idle, rng: this.#given.rng };
  }

  /** Waits until `untilNs`, until an operation ends, or until the signal aborts. */
  async #wait(untilNs: number | null): Promise<void> {
    const { clock } = this.#given;
    const waits: Promise<void>[] = [this.#wake.promise];
    let awake: AbortController | undefined;
    if (this.#given.hasNodeTimers === true) this.#setAlarm(untilNs);
    else if (untilNs !== null) {
      awake = new AbortController();
      const delayMs = Math.max(0, (untilNs - clock.nowNs()) / 1e6);
      waits.push(clock.sleep(delayMs, awake.signal).catch(() => undefined));
    }
    await Promise.race(waits);
    awake?.abort(isAwake);
    this.#wake = newWake();
  }

  /** Ends the wait at `untilNs`, and not before. One timer serves all waits for the same time. */
  #setAlarm(untilNs: number | null): void {
    if (untilNs === this.#alarmNs) return;
    if (this.#alarmNs !== null) {
      this.#alarm.abort(isAwake);
      this.#alarm = new AbortController();
    }
    this.#alarmNs = untilNs;
    if (untilNs === null) return;
    const { clock } = this.#given;
    const ring = (): void => {
      if (this.#alarmNs === untilNs) this.#alarmNs = null;
      this.#wake.resolve();
    };
    clock
      .sleep(Math.max(0, Math.ceil((untilNs - clock.nowNs()) / 1e6)), this.#alarm.signal)
      .then(ring, () => undefined);
  }
}

/** An abort reason that is never read. By default each abort creates an error with a stack, which takes longer than a step. */
const isAwake = 'awake';

/** Rejections are handled here, because nothing else may be awaiting this promise. */
function newWake(): PromiseWithResolvers<void> {
  const wake = Promise.withResolvers<void>();
  wake.promise.catch(() => undefined);
  return wake;
}

function recordedValue({ value: request, rules }: PlannedOp, response: unknown): unknown {
  if (rules === undefined) return response === undefined ? request : response;
  return rules.records === 'request' ? request : (response ?? null);
}

/** `fail` only if the operation certainly had no effect: the response says so, or no byte was sent. */
function outcome(op: PlannedOp, completion: Completion): Readonly<{ type: OpType; value: unknown; error?: string }> {
  switch (completion.kind) {
    case 'ok':
      return { type: 'ok', value: recordedValue(op, completion.value) };
    case 'rejected':
      return { type: 'fail', value: op.value, error: completion.error };
    case 'indefinite':
      return { type: completion.sent ? 'info' : 'fail', value: op.value, error: completion.error };
    default:
      return assertNever(completion);
  }
}
