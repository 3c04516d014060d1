import type { Op } from '#checker';
import { maskedText } from '#foundation';
import type { Failures, PromisedTime, SystemProfile } from '#interfaces';
import { timesOf } from '#nemesis';
import { accessOf, isTaking, type Workload } from '#workloads';
import { isTimeout } from './error-meaning.ts';
import { type Allowance, attemptsMin, extended, type FailureStreak, failuresOf, lasting } from './failure-streak.ts';
import { KnownObjects } from './known-objects.ts';

/**
 * A kind of operation that does not succeed after all faults have ended. `doubt`: `may-fail`, a healthy cluster may give these answers;
 * `few-attempts`, it was not refused long enough through each node; `never-worked`, no client had tried it before the faults;
 * `may-follow`, a single node refuses it in the words of a follower.
 */
export type LostKind = Failures &
  Readonly<{
    name: string;
    f: string;
    request?: string;
    /** The node that has lost it, if others have not. */
    node?: string | undefined;
    doubt: 'may-fail' | 'few-attempts' | 'never-worked' | 'may-follow' | null;
  }>;

type Kind = {
  readonly name: string;
  readonly f: string;
  /** Whether a client tried it before the first fault, and the errors that it gave then although the system was healthy. */
  wasTried: boolean;
  readonly usualErrors: Set<string>;
  hasWorked: boolean;
  /** The highest status that it answered before the first fault, if its answers are statuses. */
  usualStatus?: number;
  /** Whether it was never turned away between its first real answer and the first fault. Absent: it had no such answer. */
  wasAdmitted?: boolean;
  /** Whether it has succeeded since the final heal. */
  isBack: boolean;
  /** The failures after the final heal and after its last success, and those of them that no state of the data explains. */
  failures?: FailureStreak | undefined;
  refusals?: FailureStreak | undefined;
  /** Refusals that have lasted too long, and then ended. */
  late?: FailureStreak;
  /** How many of these failures sounded like a follower's. */
  followerErrors?: number;
  /** Of a workload that is custom or has no final reads, the same through each node that served it before the first fault. */
  readonly ofNodes: Map<string, Kind>;
};

/** `began`: before the first fault, during the faults, or after the final heal. */
type Moment = Readonly<{ began: 'before' | 'during' | 'after'; isServed: boolean; allowance: Allowance }>;

/** `answer`: a healthy cluster ends the operation in this way too. `refusal`: it does not. `unclear`: it may. */
type Failure = 'answer' | 'unclear' | 'refusal';

/**
 * Follows each kind of operation of a run, such as `send` and `commit`, and finds those that do not work again after the final heal. Only a
 * success shows that a kind works. The reason for a failure only decides whether the lack of one is a proof.
 */
export class OperationKinds {
  readonly #nodes: readonly string[];
  readonly #isMixed: boolean;
  readonly #time: PromisedTime;
  /** Refusals that have ended count only against a system that promises times. */
  readonly #keepsLate: boolean;
  readonly #objects = new KnownObjects();
  readonly #kinds = new Map<string, Kind>();
  /** The locks that may be held for ever, because an operation on them has an unknown outcome. */
  readonly #unsureLocks = new Set<string>();

  /** `isMixed`: the run has several workloads. */
  constructor(
    nodes: readonly string[],
    { isMixed, times }: Readonly<{ isMixed: boolean }> & Pick<SystemProfile, 'times'>,
  ) {
    this.#nodes = nodes;
    this.#isMixed = isMixed;
    this.#time = timesOf({ times }).recovery;
    this.#keepsLate = times !== undefined;
  }

  /**
   * The kinds that have neither succeeded since their last refusal nor failed for the whole wait. `hasFailed`: at least once after the final heal.
   * `of`: the name without a node.
   */
  get open(): readonly Readonly<{ name: string; of: string; hasFailed: boolean }>[] {
    return this.#expected.flatMap((whole) =>
      [whole, ...equalNodes(whole)]
        .filter(({ isBack, refusals }) => !isBack || refusals !== undefined)
        .filter(({ failures, refusals }) => lasting(refusals ?? failures, this.#time.waitMs) === null)
        .map(({ name, failures }) => ({ name, of: whole.name, hasFailed: failures !== undefined })),
    );
  }

  get lost(): readonly LostKind[] {
    const { ms } = this.#time;
    return this.#expected.flatMap((whole) => lossOf(whole, this.#nodes.length, ms) ?? lossesAtNodes(whole, ms));
  }

  /** A kind that only failed before the faults is one that the system does not offer. */
  get #expected(): readonly Kind[] {
    return [...this.#kinds.values()].filter(({ hasWorked, wasTried }) => hasWorked || !wasTried);
  }

  /** The name of an operation's kind, as the report has it. */
  nameOf(part: Workload, { f, value }: Pick<Op, 'f' | 'value'>): string {
    const rules = part.operations[f];
    const sort =
      rules?.access !== 'transaction' ? '' : accessOf({ rules, value }).writes ? ' that writes' : ' that only reads';
    return `${f}${sort}${this.#isMixed ? ` of ${part.name}` : ''}`;
  }

  /** Takes the first line of an operation after the final heal. */
  begin(part: Workload, invoke: Op): void {
    this.#objects.begin(part, invoke);
  }

  /** Takes the two lines of an operation. */
  take(part: Workload, [invoke, end]: readonly [Op, Op], moment: Moment): void {
    const { began, isServed, allowance } = moment;
    const { f, key = '', final = false } = invoke;
    const isDue = this.#objects.end(invoke, end);
    // Such a workload only reads to check its state, which the final reads do through each node.
    if (final || (part.kept !== undefined && !part.hasReads && part.operations[f]?.access === 'read')) return;
    const kind = this.#kindOf(part, invoke);
    const { deniedWith } = end;
    if (began === 'before' && isServed && deniedWith === undefined) kind.wasAdmitted ??= true;
    if (began === 'before' && kind.wasAdmitted === true) kind.wasAdmitted = deniedWith === undefined;
    if (began === 'after' && kind.wasAdmitted === true && isLockedOut(part, invoke, end)) {
      const { error = `status ${deniedWith}, which it never got before the faults` } = end;
      const refused: Op = { ...end, type: 'fail', refusedBy: 'node', error, errorKind: 'answer' };
      this.#follow(kind, [invoke, refused], 'refusal', allowance);
      return this.#takeAtNode(kind, [invoke, refused], { ...moment, isServed: false });
    }
    const lock = `${part.name}/${key}`;
    const mayBeHeld = this.#unsureLocks.has(lock);
    if (part.holdsLocks === true && end.type === 'info') this.#unsureLocks.add(lock);
    kind.hasWorked ||= isServed;
    kind.wasTried ||= began === 'before';
    if (began === 'before' && !isServed && this.#isUsual(kind, end)) kind.usualErrors.add(this.#wording(end));
    const failure = isServed ? null : isDue ? 'refusal' : this.#failureOf(part, kind, end);
    const works = failure === null || (failure === 'answer' && (mayBeHeld || part.isCustom === true));
    const status = isServed && part.operations[f]?.answersStatus === true ? Number(end.value) : null;
    if (began === 'before' && status !== null) kind.usualStatus = Math.max(kind.usualStatus ?? 0, status);
    const error = status === null ? null : worseStatus(status, kind);
    if (began === 'after' && error !== null) this.#follow(kind, [invoke, { ...end, error }], 'unclear', allowance);
    else if (began === 'after') this.#follow(kind, [invoke, end], works ? null : failure, allowance);
    if (part.isCustom === true) this.#takeAtNode(kind, [invoke, end], moment);
    else if (part.kept === undefined && part.holdsLocks !== true)
      this.#takeAtNode(kind, [invoke, end], moment, 'only of followers');
  }

  /** `errors`: those that count. For a bundled workload without final reads, `Outages` judges all that do not sound like a follower's. */
  #takeAtNode(
    { name, f, ofNodes, usualErrors }: Kind,
    [invoke, end]: readonly [Op, Op],
    { began, isServed, allowance }: Moment,
    errors: 'all' | 'only of followers' = 'all',
  ): void {
    const { node = '' } = invoke;
    // The client may have gone on to another node.
    const isOwn = (end.answeredBy ?? node) === node;
    if (began === 'before' && isServed && isOwn && !ofNodes.has(node))
      ofNodes.set(node, { ...blankKind(`${name} through ${node}`, f), hasWorked: true, isBack: errors !== 'all' });
    const kind = ofNodes.get(node);
    const hasFailed = !isServed && isOwn;
    if (began === 'before' && hasFailed && !mayBeOfData(end)) kind?.usualErrors.add(this.#wording(end));
    if (began !== 'after' || kind === undefined) return;
    const mayFollow = end.errorKind === 'maybe-follower';
    const failure = hasFailed ? failureAtNode(end, usualErrors.has(this.#wording(end))) : null;
    if (failure !== null && errors !== 'all' && !mayFollow) return;
    kind.followerErrors = failure === null ? 0 : (kind.followerErrors ?? 0) + Number(mayFollow);
    // A node that gives any other answer is not stuck.
    if (failure === 'unclear') kind.refusals = undefined;
    this.#follow(kind, [invoke, end], failure, allowance);
  }

  /** Notes an operation after the final heal. `failure` null: it shows that the kind works. */
  #follow(kind: Kind, [invoke, end]: readonly [Op, Op], failure: Failure | null, allowance: Allowance): void {
    if (failure === null && this.#keepsLate && kind.refusals && lasting(kind.refusals, this.#time.ms) !== null)
      kind.late = kind.refusals;
    if (failure === null) Object.assign(kind, { isBack: true, failures: undefined, refusals: undefined });
    else kind.failures = extended(kind.failures, invoke, end, allowance);
    if (failure === 'refusal') kind.refusals = extended(kind.refusals, invoke, end, allowance);
  }

  #kindOf(part: Workload, invoke: Op): Kind {
    const name = this.nameOf(part, invoke);
    const kind = this.#kinds.get(name) ?? blankKind(name, invoke.f);
    this.#kinds.set(name, kind);
    return kind;
  }

  /** Whether a failure before the first fault is one of a healthy system. Until its first success, the system may still be starting. */
  #isUsual({ hasWorked }: Kind, end: Op): boolean {
    return hasWorked || mayBeOfData(end);
  }

  /** Of a custom workload, only the reads and writes of a data model have a known meaning. */
  #failureOf(part: Workload, { usualErrors }: Kind, end: Op): Failure {
    const { f, type } = end;
    const { holdsLocks = false, isCustom = false, operations } = part;
    // A client may wait for a lock until its time is up.
    if (holdsLocks && f === 'acquire' && isTimeout(end)) return 'answer';
    const isOpaque = isCustom ? operations[f]?.refusedBy !== 'node' : holdsLocks && type === 'fail';
    if (!isOpaque && (type !== 'fail' || !(operations[f]?.refusedBy === 'value' || isTaking(part, f))))
      return 'refusal';
    const isUsual = usualErrors.has(this.#wording(end));
    if (!mayBeOfData(end)) return isCustom && isUsual ? 'unclear' : 'refusal';
    // The time before the faults may be too short to show how a held lock is refused.
    return isUsual || (!isCustom && usualErrors.size === 0) ? 'answer' : 'unclear';
  }

  #wording({ error = '' }: Op): string {
    return maskedText(error, this.#nodes);
  }
}

function blankKind(name: string, f: string): Kind {
  return { name, f, wasTried: false, hasWorked: false, isBack: false, usualErrors: new Set(), ofNodes: new Map() };
}

/** Whether a read was turned away for a reason that the clients cannot have caused, as they can a rate limit or a missing object. */
function isLockedOut({ operations }: Workload, { value }: Op, { deniedWith }: Op): boolean {
  if (deniedWith === 404) return value === null && Object.values(operations).every(({ access }) => access === 'read');
  return deniedWith !== undefined && (deniedWith < 400 || deniedWith === 401 || deniedWith === 403);
}

/** A proxy that has lost its service may answer 404 where it answered 200. Null: the status is of no higher class than the usual one. */
function worseStatus(status: number, { usualStatus = status }: Kind): string | null {
  const isWorse = Math.floor(status / 100) > Math.floor(usualStatus / 100);
  return isWorse ? `status ${status}, and ${usualStatus} before the faults` : null;
}

/** The nodes that each have to serve a kind again. If only one served it without errors, that may have been the leader, which can change. */
function equalNodes({ ofNodes }: Kind): readonly Kind[] {
  const flawless = [...ofNodes.values()].filter(({ usualErrors }) => usualErrors.size === 0);
  return flawless.length > 1 ? flawless : [];
}

/** Null: the kind works. `nodeCount`: the number of nodes that have to refuse it for a proof. */
function lossOf(
  { name, f, hasWorked, isBack, failures, refusals, late }: Kind,
  nodeCount: number,
  ms: number,
): LostKind | null {
  const refused = lasting(refusals, ms);
  if (failures === undefined || (isBack && refused === null))
    return late?.nodes.size === nodeCount ? { ...failuresOf(late), hasEnded: true, name, f, doubt: null } : null;
  if (refusals === undefined && failures.attempts < attemptsMin) return null;
  const doubt = refused?.nodes.length === nodeCount ? null : refusals === undefined ? 'may-fail' : 'few-attempts';
  return { ...(refused ?? failuresOf(failures)), name, f, doubt: hasWorked ? doubt : 'never-worked' };
}

/** Null: the node works. `isUsual`: the error also came before the faults. Of errors without a kind, only refusals count. */
function failureAtNode(end: Op, isUsual: boolean): Failure | null {
  if (end.errorKind === 'not-leader') return null;
  if (!mayBeOfData(end)) return 'refusal';
  if (isUsual || end.errorKind === undefined) return null;
  return end.errorKind === 'maybe-follower' ? 'refusal' : 'unclear';
}

/** An answer that the data may explain, such as "sold out", only counts against a node if it lasts, and another node does not give it. */
function lossesAtNodes(whole: Kind, ms: number): readonly LostKind[] {
  const nodes = equalNodes(whole);
  const isAnyServing = nodes.some(({ isBack, failures }) => isBack && failures === undefined);
  return nodes
    .filter(
      ({ failures, refusals, late }) =>
        (refusals ?? late) !== undefined || (isAnyServing && lasting(failures, ms) !== null),
    )
    .flatMap((kind) => lossAtNode(kind, ms) ?? []);
}

/** Words neither show that a node is a follower, nor that it is broken. A few of them, as from a node that starts, excuse no later errors. */
function lossAtNode(kind: Kind, ms: number): LostKind | null {
  const loss = lossOf(kind, 1, ms);
  if (loss === null) return null;
  const mayFollow = loss.lastErrorKind === 'maybe-follower' || 2 * (kind.followerErrors ?? 0) >= loss.attempts;
  return { ...loss, node: loss.nodes[0], doubt: mayFollow ? 'may-follow' : loss.doubt };
}

function mayBeOfData({ type, refusedBy = type === 'fail' ? 'value' : 'node' }: Op): boolean {
  return refusedBy === 'value';
}
