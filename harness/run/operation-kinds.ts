import type { Op } from '#checker';
import { maskedText } from '#foundation';
import { accessOf, type Workload } from '#workloads';
import { attemptsMin, extended, type FailureStreak, longOutage, type Outage, outageOf } from './failure-streak.ts';
import { isTaking } from './object-access.ts';

/**
 * A kind of operation that does not succeed after all faults have ended. `doubt`: `may-fail`, a healthy cluster may give these answers;
 * `few-attempts`, it was not refused for 20 s through each node; `never-worked`, no client had tried it before the faults.
 */
export type LostKind = Outage &
  Readonly<{ name: string; f: string; doubt: 'may-fail' | 'few-attempts' | 'never-worked' | null }>;

type Kind = {
  readonly name: string;
  readonly f: string;
  /** Whether a client tried it before the first fault, and the errors of those attempts that certainly failed. */
  wasTried: boolean;
  readonly usualErrors: Set<string>;
  hasWorked: boolean;
  /** Whether it has succeeded since the final heal. */
  isBack: boolean;
  /** The failures after the final heal and after its last success, and those of them that no state of the data explains. */
  failures?: FailureStreak | undefined;
  refusals?: FailureStreak | undefined;
};

/** The words for a lost comparison, an empty queue and a lock that is held. The time before the faults may be too short to show them. */
const isUsualAnswer = /another value|no value|mismatch|empty|held/i;
export const isTimeout: RegExp = /time.?out|timed out/i;

/**
 * Follows each kind of operation of a run, such as `send` and `commit`, and finds those that do not work again after the final heal. Only a
 * success shows that a kind works. The error of a failure only decides whether the lack of one is a proof.
 */
export class OperationKinds {
  readonly #nodes: readonly string[];
  readonly #isMixed: boolean;
  readonly #kinds = new Map<string, Kind>();
  /** The locks that may be held for ever, because an operation on them has an unknown outcome. */
  readonly #unsureLocks = new Set<string>();

  /** `isMixed`: the run has several workloads. */
  constructor(nodes: readonly string[], isMixed: boolean) {
    this.#nodes = nodes;
    this.#isMixed = isMixed;
  }

  /** The kinds that have neither succeeded since their last refusal nor failed for 20 s. `hasFailed`: at least once after the final heal. */
  get open(): readonly Readonly<{ name: string; hasFailed: boolean }>[] {
    return this.#expected
      .filter(({ isBack, refusals }) => !isBack || refusals !== undefined)
      .filter(({ failures, refusals }) => longOutage(refusals ?? failures) === null)
      .map(({ name, failures }) => ({ name, hasFailed: failures !== undefined }));
  }

  get lost(): readonly LostKind[] {
    return this.#expected.flatMap(({ name, f, hasWorked, isBack, failures, refusals }): readonly LostKind[] => {
      const refused = longOutage(refusals);
      if (failures === undefined || (isBack && refused === null)) return [];
      if (refusals === undefined && failures.attempts < attemptsMin) return [];
      const isProved = refused?.nodes.length === this.#nodes.length;
      const doubt = isProved ? null : refusals === undefined ? 'may-fail' : 'few-attempts';
      return [{ ...(refused ?? outageOf(failures)), name, f, doubt: hasWorked ? doubt : 'never-worked' }];
    });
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

  /** Takes the two lines of an operation. `began`: before the first fault, during the faults, or after the final heal. */
  take(
    part: Workload,
    [invoke, end]: readonly [Op, Op],
    { began, isServed }: Readonly<{ began: 'before' | 'during' | 'after'; isServed: boolean }>,
  ): void {
    const { f, key = '', final = false } = invoke;
    // Such a workload only reads to check its state, which the final reads do through each node.
    if (final || (part.kept !== undefined && !part.hasReads && part.operations[f]?.access === 'read')) return;
    const kind = this.#kindOf(part, invoke);
    const lock = `${part.name}/${key}`;
    const mayBeHeld = this.#unsureLocks.has(lock);
    if (part.holdsLocks === true && end.type === 'info') this.#unsureLocks.add(lock);
    kind.hasWorked ||= isServed;
    kind.wasTried ||= began === 'before';
    if (began === 'before' && end.type === 'fail') kind.usualErrors.add(this.#wording(end));
    if (began !== 'after') return;
    const isAnswer = !isServed && this.#isAnswer(part, kind, end);
    if (isServed || (isAnswer && (mayBeHeld || part.isCustom === true))) {
      Object.assign(kind, { isBack: true, failures: undefined, refusals: undefined });
      return;
    }
    kind.failures = extended(kind.failures, invoke, end);
    if (!isAnswer && !mayFailForAnyReason(part, end)) kind.refusals = extended(kind.refusals, invoke, end);
  }

  #kindOf(part: Workload, invoke: Op): Kind {
    const name = this.nameOf(part, invoke);
    const blank = { name, f: invoke.f, wasTried: false, hasWorked: false, isBack: false };
    const kind = this.#kinds.get(name) ?? { ...blank, usualErrors: new Set<string>() };
    this.#kinds.set(name, kind);
    return kind;
  }

  /** Whether a healthy cluster ends the operation in this way too. A client may wait for a lock until its time is up. */
  #isAnswer(part: Workload, { usualErrors }: Kind, end: Op): boolean {
    const { f, type, error = '' } = end;
    if (part.holdsLocks === true && f === 'acquire' && isTimeout.test(error)) return true;
    const dependsOnData =
      part.operations[f]?.refusedBy === 'value' || isTaking(part, f) || mayFailForAnyReason(part, end);
    return dependsOnData && type === 'fail' && (usualErrors.has(this.#wording(end)) || isUsualAnswer.test(error));
  }

  #wording({ error = '' }: Op): string {
    return maskedText(error, this.#nodes);
  }
}

/** The error of a lock may name its holder. Of a custom workload, only the reads and writes of a data model have a known meaning. */
function mayFailForAnyReason({ holdsLocks = false, isCustom = false, operations }: Workload, { f, type }: Op): boolean {
  return isCustom ? operations[f]?.refusedBy !== 'node' : holdsLocks && type === 'fail';
}
