import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { SystemProfile } from '#interfaces';
import { clientNodes, movesNodes, type NemesisEvent } from '#nemesis';
import type { Workload } from '#workloads';
import { keysWritten } from '#workloads';
import type { RunWorkload } from '../workloads.ts';
import { isUnanswered, mayBeFollower } from './error-meaning.ts';
import { extended, type FailureStreak, longOutage, type Outage, oldAddressMs } from './failure-streak.ts';
import { OperationKinds } from './operation-kinds.ts';

/** With fewer writes for each node, chance could explain that all have failed. */
export const writesEach = 10;

/** Follows a history, and finds the times after the final heal in which the cluster took no write, or a node answered nothing. */
export class Outages {
  /** The same for each kind of operation. */
  readonly kinds: OperationKinds;
  readonly #nodeCount: number;
  readonly #partOf: RunWorkload['partOf'];
  /** Without final reads, any operation is a test of its node. Otherwise only reads are, because a replica may refuse all writes. */
  readonly #hasFinalReads: boolean;
  readonly #limitErrors: readonly string[];
  readonly #invoked = new Map<number, Op>();
  /** The nodes that have served an operation at any time. */
  readonly #served = new Set<string>();
  readonly #asked = new Set<string>();
  /** Whether a node had refused everything before the first fault. Then any refusal may mean "not the leader". */
  #hasFollowers: boolean | undefined;
  readonly #ofNodes = new Map<string, FailureStreak>();
  readonly #silent = new Map<string, Outage>();
  #ofWrites: FailureStreak | undefined;
  #healedNs = Number.POSITIVE_INFINITY;
  #isHealed = false;
  #excusedUntilNs = 0;
  #writtenNs: number | null = null;
  #earlier: Outage | null = null;

  constructor(
    plan: Pick<RunPlan, 'nodes' | 'roles'>,
    { parts, partOf, runRules }: Pick<RunWorkload, 'parts' | 'partOf' | 'runRules'>,
    { limitErrors = [] }: Pick<SystemProfile, 'limitErrors'>,
  ) {
    const nodes = clientNodes(plan);
    this.kinds = new OperationKinds(nodes, { isMixed: parts.length > 1, refusals: runRules.refusals });
    this.#limitErrors = limitErrors;
    this.#nodeCount = nodes.length;
    this.#partOf = partOf;
    this.#hasFinalReads = parts.some(({ kept }) => kept !== undefined);
  }

  /** Until this time, a caller may still use the old address of a node that has moved. */
  get excusedUntilNs(): number {
    return this.#excusedUntilNs;
  }

  /** The start of the latest write after the final heal; null: it has failed, or there was none. */
  get writtenNs(): number | null {
    return this.#writtenNs;
  }

  /** Writes that have failed for 20 s: at the end of the history, or earlier if each node has got enough of them. */
  get withoutWrites(): Outage | null {
    return longOutage(this.#ofWrites) ?? this.#earlier;
  }

  /** Whether writes, a node or a kind of operation have stopped working. */
  get hasAny(): boolean {
    return this.withoutWrites !== null || this.#silent.size > 0 || this.kinds.lost.length > 0;
  }

  /** The nodes that answered nothing for 20 s. */
  get silentNodes(): ReadonlyMap<string, Outage> {
    return this.#silent;
  }

  /** Whether a node has stopped answering less than 20 s ago, and no final read will ask it. */
  get hasDoubtfulNode(): boolean {
    return !this.#hasFinalReads && [...this.#ofNodes.keys()].some((node) => !this.#silent.has(node));
  }

  /** Takes a line of the history. */
  take(op: Op): void {
    const { process, type, f, timeNs, error = '' } = op;
    if (process === 'nemesis') {
      this.#hasFollowers ??= this.#asked.size > this.#served.size;
      if (f === 'heal-all') this.#healedNs = timeNs;
      // While the run takes nodes away, it has a fault. Between episodes, the final heal has not come yet.
      const { phase } = (op.value as NemesisEvent | null) ?? {};
      this.#isHealed ||= f === 'heal-all';
      if (this.#isHealed && (phase === 'away' || phase === 'back'))
        this.#healedNs = phase === 'back' ? timeNs : Infinity;
      if (isMove(op.value as NemesisEvent | null)) this.#excusedUntilNs = timeNs + oldAddressMs * 1e6;
      return;
    }
    if (type === 'invoke') {
      this.#invoked.set(process, op);
      if (timeNs >= this.#healedNs) this.kinds.begin(this.#partOf(process), op);
      return;
    }
    const invoke = this.#invoked.get(process) ?? op;
    this.#invoked.delete(process);
    const { node = '', final = false } = invoke;
    const part = this.#partOf(process);
    const isServed = type === 'ok' || this.#limitErrors.includes(error);
    const began = invoke.timeNs >= this.#healedNs ? 'after' : this.#hasFollowers === undefined ? 'before' : 'during';
    this.#asked.add(node);
    if (type === 'ok') this.#served.add(node);
    if (error === 'interrupted') return;
    this.kinds.take(part, [invoke, op], { began, isServed, excusedUntilNs: this.#excusedUntilNs });
    if (began !== 'after') return;
    const isWrite = !final && keysWritten(part, invoke).length > 0;
    const canTell = isJudged(part) && part.operations[f]?.refusedBy !== 'value';
    if (isWrite && isJudged(part) && (isServed || canTell)) {
      const ended = isServed ? longOutage(this.#ofWrites) : null;
      if (ended?.nodes.length === this.#nodeCount && ended.attempts >= writesEach * this.#nodeCount)
        this.#earlier = ended;
      this.#writtenNs = isServed ? invoke.timeNs : null;
      this.#ofWrites = isServed ? undefined : extended(this.#ofWrites, invoke, op, this.#excusedUntilNs);
    }
    const isTest = final || part.operations[f]?.access === 'read' || (!this.#hasFinalReads && this.#served.has(node));
    if (isServed || mayBeFollower(op) || (this.#hasFollowers === true && !isUnanswered(op))) this.#ofNodes.delete(node);
    // An error of another node, to which the client has gone on, says nothing about this one.
    else if (isTest && (canTell || final) && (op.answeredBy ?? node) === node) {
      const streak = extended(this.#ofNodes.get(node), invoke, op, this.#excusedUntilNs);
      this.#ofNodes.set(node, streak);
      const outage = longOutage(streak);
      if (outage !== null) this.#silent.set(node, outage);
    }
  }
}

function isMove(event: NemesisEvent | null): boolean {
  return event?.phase === 'probe' && event.when === 'injected' && movesNodes(event.fault);
}

/** Whether failed writes of a workload show an outage. A lock may be held for ever, and custom operations are only judged kind by kind. */
export function isJudged({ holdsLocks = false, isCustom = false }: Workload): boolean {
  return !holdsLocks && !isCustom;
}
