import type { Op } from '#checker';
import type { PlannedOp } from '#interfaces';
import { isSceneKey, keysWritten, type Workload, type WorkloadOptions } from '#workloads';

/** So many writes through a node are tried after a fault. Each one without an answer makes the check of the key slower. */
const attemptsMax = 3;
const recentMax = 8;

/**
 * Chooses a key from before each fault, and turns a write of each node into a write to that key. The generator may have left the key
 * by then, because the failed operations during a fault use it up too.
 */
export class OlderKey {
  readonly #part: Workload;
  readonly #options: WorkloadOptions;
  #key: string | undefined;
  /** The keys that were written last, the newest first. */
  #recent: readonly string[] = [];
  readonly #retired = new Set<string>();
  /** For each node that owes a write, the attempts that are left. */
  readonly #owed = new Map<string, number>();
  #issued = 0;
  #unanswered = 0;

  constructor(part: Workload, options: WorkloadOptions) {
    this.#part = part;
    this.#options = options;
  }

  /** Whether the first fault would find a key to write again, besides the one that it retires. */
  get hasChoice(): boolean {
    const { kind, rewrite } = this.#part.kept ?? {};
    return rewrite === undefined || this.#recent.length > (kind === 'retired' ? 1 : 0);
  }

  /** The chosen key, if it was once retired. It has to be read before it is written again. */
  get toReadFirst(): readonly string[] {
    return this.#key !== undefined && this.#retired.has(this.#key) ? [this.#key] : [];
  }

  /** Takes the end of an operation. Returns whether it has written the chosen key for its node. */
  take(op: Op): boolean {
    const { type, node = '' } = op;
    const keys = keysWritten(this.#part, op).filter((key) => !isSceneKey(key));
    if (type === 'ok' && keys.length > 0) this.#recent = [...new Set([...keys, ...this.#recent])].slice(0, recentMax);
    if (this.#key === undefined || !keys.includes(this.#key) || this.#unanswered === 0) return false;
    this.#unanswered -= 1;
    if (type === 'ok') this.#owed.delete(node);
    return type === 'ok';
  }

  /** Chooses the key at the start of a fault. `retired`: those that must not be written now. */
  choose(retired: readonly string[]): void {
    for (const key of retired) this.#retired.add(key);
    // At a low rate every key gets retired. Then it is always the same one that returns, and the others stay as they are.
    const key =
      this.#recent.find((one) => !this.#retired.has(one)) ??
      [...this.#retired].find((one) => !retired.includes(one) && !isSceneKey(one));
    if (key === this.#key) return;
    this.#key = key;
    this.#owed.clear();
    this.#unanswered = 0;
  }

  /** The next write through this node goes to the chosen key. */
  ask(node: string): void {
    this.#owed.set(node, attemptsMax);
  }

  /** The operation to send to `node` in place of `op`. It counts as issued. */
  redirect(op: PlannedOp, node: string): PlannedOp {
    const part = this.#part;
    const attempts = this.#owed.get(node) ?? 0;
    if (attempts === 0 || this.#key === undefined || part.kept?.rewrite === undefined) return op;
    if (keysWritten(part, op).length === 0 || part.upkeep?.includes(op.f) === true) return op;
    this.#owed.set(node, attempts - 1);
    this.#issued += 1;
    this.#unanswered += 1;
    const write = { ...op, ...part.kept.rewrite(this.#key, this.#issued, this.#options) };
    return { ...write, rules: part.operations[write.f] };
  }
}
