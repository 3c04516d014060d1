import type { Op } from '#checker';
import { seededRng } from '#foundation';
import type { RunWorkload } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Cluster, Generator, PlannedOp } from '#interfaces';
import { clientNodes } from '#nemesis';
import { accessOf, stagger } from '#workloads';
import { Clients } from './clients.ts';
import { interpret } from './interpret.ts';

/** `invoked`: operations that began in a span of time; `written`: the writes among them that succeeded. */
export type LoadCounts = Readonly<{ invoked: number; written: number }>;

const opTimeoutMs = 2000;
const heldNs = 50e6;
/** No client of the load has this number. */
const repeatingProcess = 1e9;

/** Two clients at each node, which perform the workload of a plan until it is disposed. It counts their operations, and checks none. */
export class SteadyLoad implements AsyncDisposable {
  readonly #invoked: { node: string; isWritten: boolean }[] = [];
  readonly #end = new AbortController();
  readonly #clients: Clients;
  readonly #done: Promise<unknown>;
  #lastError: string | null = null;
  #lastWrite: PlannedOp | null = null;
  /** The node that gets all operations from now on; null: each client has its own. */
  target: string | null = null;
  /** Whether no new operation begins. */
  isHeld = false;
  /** Each of these nodes gets an operation whenever one is due, so that they collide. It overrides `target`. */
  together: readonly string[] = [];
  /** Those of them that have not got theirs yet. */
  #waiting: readonly string[] = [];

  constructor(plan: RunPlan, workload: RunWorkload, cluster: Cluster, ratePerSecond: number = 50) {
    const { clock } = cluster;
    const rng = seededRng(plan.seed).fork('steady load');
    const places = new Map<Op['process'], number>();
    const record = (line: Omit<Op, 'index' | 'timeNs'>): Op => {
      const { process, type, f, value, node = '', error } = line;
      const begun = this.#invoked[places.get(process) ?? -1];
      if (type === 'invoke') places.set(process, this.#invoked.push({ node, isWritten: false }) - 1);
      else if (type === 'info') this.#lastError = error ?? null;
      else if (type === 'ok' && begun !== undefined && process !== 'nemesis') {
        begun.isWritten = accessOf({ rules: workload.partOf(process).operations[f], value }).writes;
      }
      return { ...line, index: this.#invoked.length, timeNs: clock.nowNs() };
    };
    this.#clients = new Clients({ runId: `load-${clock.nowNs()}`, cluster, rng, resendFraction: 0, opTimeoutMs });
    this.#done = interpret({
      generator: this.#directed(stagger(ratePerSecond, workload.generator(plan))),
      clients: {
        home: (op) => this.#clients.home(op),
        retire: (process) => this.#clients.retire(process),
        perform: async (op) => {
          const completion = await this.#clients.perform(op);
          // The same "cas" would fail the next time.
          if (completion.kind === 'ok' && op.f !== 'cas' && accessOf(op).writes) this.#lastWrite = op;
          return completion;
        },
      },
      recorder: { record },
      clock,
      rng,
      processes: Array.from({ length: 2 * clientNodes(cluster).length }, (_, index) => index),
      signal: this.#end.signal,
    });
    this.#done.catch(() => undefined); // disposing throws the error
  }

  #directed(source: Generator): Generator {
    return {
      next: (context) => {
        if (this.isHeld) return { kind: 'pending', untilNs: context.nowNs + heldNs, generator: this.#directed(source) };
        const next = source.next(this.#waiting.length > 0 ? { ...context, isBurst: true } : context);
        if (next.kind === 'done') return next;
        const generator = this.#directed(next.generator);
        if (next.kind === 'pending') return { ...next, generator };
        const [node = this.target, ...others] = this.#waiting.length > 0 ? this.#waiting : this.together;
        this.#waiting = others;
        return node === null ? { ...next, generator } : { kind: 'op', op: { ...next.op, node }, generator };
      },
      update: (event, context) => this.#directed(source.update(event, context)),
    };
  }

  /** Sends the last successful write again, to `node`, also while the load is held. Returns whether it succeeded. */
  async repeatWrite(node: string): Promise<boolean> {
    if (this.#lastWrite === null) return false;
    const { kind } = await this.#clients.perform({ ...this.#lastWrite, process: repeatingProcess, node });
    return kind === 'ok';
  }

  /** The number of operations that have begun. */
  get invoked(): number {
    return this.#invoked.length;
  }

  /** The error of the last operation whose outcome is unknown. */
  get lastError(): string | null {
    return this.#lastError;
  }

  /** Starts a count of the operations that begin from now on at `nodes`. */
  countFromNow(nodes: readonly string[]): () => LoadCounts {
    const first = this.#invoked.length;
    return () => {
      const begun = this.#invoked.slice(first).filter(({ node }) => nodes.includes(node));
      return { invoked: begun.length, written: begun.filter(({ isWritten }) => isWritten).length };
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end.abort();
    await using _clients = this.#clients;
    await this.#done;
  }
}
