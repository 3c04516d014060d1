import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { Failures, PromisedTime, SystemProfile } from '#interfaces';
import { changesMembers, clientNodes, movesNodes, type NemesisEvent, timesOf } from '#nemesis';
import type { Workload } from '#workloads';
import { keysWritten } from '#workloads';
import type { RunWorkload } from '../workloads.ts';
import { isUnanswered, mayBeFollower } from './error-meaning.ts';
import { extended, type FailureStreak, lasting, oldAddressMs } from './failure-streak.ts';
import { OperationKinds } from './operation-kinds.ts';

/** With fewer writes for each node, chance could explain that all have failed. */
export const writesEach = 10;

/** Follows a history, and finds the times after the final heal in which the cluster took no write, or a node answered nothing. */
export class Outages {
  /** The same for each kind of operation. */
  readonly kinds: OperationKinds;
  /** The time for the recovery. */
  readonly time: PromisedTime;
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
  readonly #silent = new Map<string, Failures>();
  #ofWrites: FailureStreak | undefined;
  #healedNs = Number.POSITIVE_INFINITY;
  #isHealed = false;
  /** Whether a quorum has taken no write during the whole wait for a failover. A second long wait would prove nothing more. */
  #hasStopped = false;
  /** After a change of members, such a stop may be no proof. */
  #hasChangedMembers = false;
  #excusedUntilNs = 0;
  #writtenNs: number | null = null;
  #earlier: Failures | null = null;

  constructor(
    plan: Pick<RunPlan, 'nodes' | 'roles'>,
    { parts, partOf }: Pick<RunWorkload, 'parts' | 'partOf'>,
    { limitErrors = [], times }: Pick<SystemProfile, 'limitErrors' | 'times'>,
  ) {
    const nodes = clientNodes(plan);
    this.time = timesOf({ times }).recovery;
    this.kinds = new OperationKinds(nodes, { isMixed: parts.length > 1, times });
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

  /** Writes that have failed for too long: at the end of the history, or earlier if each node has got enough of them. */
  get withoutWrites(): Failures | null {
    return lasting(this.#ofWrites, this.time.ms) ?? this.#earlier;
  }

  /** Whether the run has waited long enough for a write. */
  get givesUpOnWrites(): boolean {
    return this.#isGivenUp(this.withoutWrites) || (this.#hasStopped && this.withoutWrites !== null);
  }

  /** Whether writes, a node or a kind of operation have stopped working. */
  get hasAny(): boolean {
    const { waitMs, ms } = this.time;
    const isOver = ({ hasEnded }: Failures): boolean => hasEnded === true && waitMs > ms;
    return [this.withoutWrites ?? [], ...this.#silent.values(), this.kinds.lost].flat().some((one) => !isOver(one));
  }

  /** The nodes that answered nothing for too long. */
  get silentNodes(): ReadonlyMap<string, Failures> {
    return this.#silent;
  }

  /** Whether a node has stopped answering and may still come back, and no final read will ask it. */
  get hasDoubtfulNode(): boolean {
    return !this.#hasFinalReads && [...this.#ofNodes.keys()].some((node) => !this.#isGivenUp(this.#silent.get(node)));
  }

  /** Takes a line of the history. */
  take(op: Op): void {
    const { process, type, f, timeNs, error = '' } = op;
    if (process === 'nemesis') {
      this.#hasFollowers ??= this.#asked.size > this.#served.size;
      const event = op.value as NemesisEvent | null;
      if (f === 'heal-all') this.#healedNs = timeNs;
      this.#hasChangedMembers ||= event?.phase === 'inject' && changesMembers(event.fault);
      this.#hasStopped ||= event?.phase === 'stop' && event.hasEnded !== true && !this.#hasChangedMembers;
      // While the run takes nodes away, it has a fault. Between episodes, the final heal has not come yet.
      const stage = event?.phase === 'added' && event.purpose === 'recovery' ? event.stage : null;
      this.#isHealed ||= f === 'heal-all';
      if (this.#isHealed && (stage === 'injected' || stage === 'healing'))
        this.#healedNs = stage === 'healing' ? timeNs : Infinity;
      if (isMove(event)) this.#excusedUntilNs = timeNs + oldAddressMs * 1e6;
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
    const { ms, waitMs } = this.time;
    const allowance = { excusedUntilNs: this.#excusedUntilNs, waitMs };
    this.kinds.take(part, [invoke, op], { began, isServed, allowance });
    if (began !== 'after') return;
    const isWrite = !final && keysWritten(part, invoke).length > 0;
    const canTell = isJudged(part) && part.operations[f]?.refusedBy !== 'value';
    if (isWrite && isJudged(part) && (isServed || canTell)) {
      const ended = isServed ? lasting(this.#ofWrites, ms) : null;
      // A proof needs many writes. One for each node is enough to ask for a stated time.
      const isTried = ended !== null && (waitMs > ms || ended.attempts >= writesEach * this.#nodeCount);
      if (isTried && ended.nodes.length === this.#nodeCount) this.#earlier = { ...ended, hasEnded: true };
      this.#writtenNs = isServed ? invoke.timeNs : null;
      this.#ofWrites = isServed ? undefined : extended(this.#ofWrites, invoke, op, allowance);
    }
    const isTest = final || part.operations[f]?.access === 'read' || (!this.#hasFinalReads && this.#served.has(node));
    // An error of another node, to which the client has gone on, says nothing about this one.
    const isOwn = (op.answeredBy ?? node) === node;
    if (isServed || mayBeFollower(op) || (this.#hasFollowers === true && !isUnanswered(op))) {
      const silence = this.#silent.get(node);
      if (silence !== undefined) this.#silent.set(node, { ...silence, hasEnded: true });
      this.#ofNodes.delete(node);
    } else if (isTest && (canTell || final) && isOwn) {
      const streak = extended(this.#ofNodes.get(node), invoke, op, allowance);
      this.#ofNodes.set(node, streak);
      const silence = lasting(streak, ms);
      if (silence !== null) this.#silent.set(node, silence);
    }
  }

  #isGivenUp(failures: Failures | null | undefined): boolean {
    return (
      (failures?.forMs ?? 0) >= this.time.waitMs && (failures?.hasEnded !== true || this.time.waitMs === this.time.ms)
    );
  }
}

function isMove(event: NemesisEvent | null): boolean {
  return event?.phase === 'probe' && event.when === 'injected' && movesNodes(event.fault);
}

/** Whether failed writes of a workload show an outage. A lock may be held for ever, and custom operations are only judged kind by kind. */
export function isJudged({ holdsLocks = false, isCustom = false }: Workload): boolean {
  return !holdsLocks && !isCustom;
}
