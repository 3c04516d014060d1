import { endings, neverReturned, type OperationTable } from '../history/operation-table.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import { ddmin } from './ddmin.ts';
import { type ExplainedObject, explainedObject } from './explained-object.ts';
import { fewestValues } from './fewest-values.ts';
import type { IsOver } from './order-despite-gaps.ts';
import { type ExplainLimits, isIllegal, type PartAtFault } from './part-at-fault.ts';
import { type Core, coreAmong, helpersOf, refutingCore } from './refuting-core.ts';
import { withOrigins } from './with-origins.ts';

/**
 * A few operations of one part that have no legal order by themselves. `proof` is one of:
 * - `core`: the operations in `core` conflict regardless of the others. All of them are needed, and no omitted operation
 *   could make them legal (`refutingCore`). The other rows show where the values come from; `isClosed` is true if they
 *   cover every value.
 * - `values`: all operations on a value were removed together, which keeps a legal history legal (`fewestValues`).
 * - `observers`: neither of the above was found in time, so only read-only operations were removed.
 */
export type MinimalPart = Readonly<{
  rows: readonly number[];
  core: readonly number[];
  proof: 'core' | 'values' | 'observers';
  isClosed: boolean;
  /** True if there was time to try removing each operation. */
  isMinimal: boolean;
}>;

/** Supporting operations are added only until this many operations are shown. */
const shownMax = 16;
/** The share of the remaining time that the core search may use before falling back to a simpler method. */
const shareOfCore = 0.5;
/** The steps of that search. Nearly every core is found in a tenth of them, and a search that needs more seldom ends at all. */
const work = { steps: 120_000, stepsPerRow: 100 } as const;

/**
 * Minimizes a part that has no legal order. Usually takes milliseconds, because it builds the result bottom-up instead
 * of shrinking the whole part.
 */
export function minimalPart(fault: PartAtFault, limits: ExplainLimits): MinimalPart {
  const isOver = (): boolean => limits.now() > limits.deadlineMs;
  const ofValues = fewestValues(fault, limits);
  const part = ofValues ?? fault.part;
  const found = new CoreInPart({ ...fault, part }, limits).find();
  if (found !== null) return found;
  if (ofValues !== null)
    return { rows: Array.from(ofValues), core: [], proof: 'values', isClosed: true, isMinimal: !isOver() };
  return { ...withoutObservers(fault, limits), core: [], proof: 'observers', isClosed: true, isMinimal: !isOver() };
}

/** A core, plus the operations that produced the values it read. */
class CoreInPart {
  readonly #fault: PartAtFault;
  readonly #limits: ExplainLimits;
  readonly #object: ExplainedObject;
  readonly #isOver: IsOver;

  constructor(fault: PartAtFault, limits: ExplainLimits) {
    this.#fault = fault;
    this.#limits = limits;
    this.#object = explainedObject(fault.table, fault.part, fault.model);
    const { now, deadlineMs } = limits;
    const ownDeadlineMs = now() + (deadlineMs - now()) * shareOfCore;
    let stepsLeft = work.steps + work.stepsPerRow * fault.part.length;
    this.#isOver = (steps = 0) => (stepsLeft -= steps) < 0 || now() > ownDeadlineMs;
  }

  find(): MinimalPart | null {
    const core = refutingCore(this.#object, this.#callsOf(this.#fault.conflict), this.#isOver);
    let best = core && this.#withOrigins(core);
    for (let next = best; next !== null; next = this.#better(next)) best = next;
    return best;
  }

  /**
   * Looks for a better core. The producer of a value may conflict with the others just as its reader does: a completed
   * write proves as much as a read of its value, so the read is not needed. Returns null if every core operation is
   * needed.
   */
  #better(part: MinimalPart): MinimalPart | null {
    const spare = this.#spare(part);
    for (const row of spare) {
      const others = part.rows.filter((each) => each !== row);
      const found = coreAmong(this.#object, this.#callsOf(others), this.#isOver);
      const next = found && this.#withOrigins(found);
      if (next === null) continue;
      const saved = spare.length - this.#spare(next).length;
      if (saved > 0 || (saved === 0 && next.rows.length < part.rows.length)) return next;
    }
    return null;
  }

  /** Core operations that can be removed while the rest stays illegal. */
  #spare({ rows, core }: MinimalPart): readonly number[] {
    return core.filter((row) =>
      isIllegal(
        rows.filter((each) => each !== row),
        this.#fault,
        this.#limits,
      ),
    );
  }

  #withOrigins({ calls, isMinimal }: Core): MinimalPart | null {
    const { table, part, model } = this.#fault;
    const core = calls.map((call) => this.#object.calls.row[call] ?? 0);
    const rooted = withOrigins(core, lastToReturn(table, core), { table, part, model, now: this.#limits.now });
    const helped = { rows: this.#withHelpers(rooted.rows, core), isClosed: rooted.isClosed };
    for (const candidate of [helped, { rows: core, isClosed: false }]) {
      if (isIllegal(candidate.rows, this.#fault, this.#limits)) return { ...candidate, core, proof: 'core', isMinimal };
    }
    return null;
  }

  /**
   * Adds operations so that the rest becomes legal when any one core operation is removed. If a value was produced
   * several times, its last producer alone may not be enough.
   */
  #withHelpers(rooted: readonly number[], core: readonly number[]): readonly number[] {
    let rows = rooted;
    for (let place = 0; place < core.length && !this.#isOver(); place++) {
      const others = rows.filter((row) => row !== core[place]);
      if (!isIllegal(others, this.#fault, this.#limits)) continue;
      const helpers = helpersOf(this.#object, this.#callsOf(others), this.#isOver);
      if (helpers.length === 0 || rows.length + helpers.length > shownMax) continue;
      rows = merged(
        rows,
        helpers.map((call) => this.#object.calls.row[call] ?? 0),
      );
      place = -1; // Start over: the added operations must also fit with the others.
    }
    return rows;
  }

  #callsOf(rows: readonly number[]): readonly number[] {
    const { row } = this.#object.calls;
    return rows.map((each) => row.indexOf(each)).filter((call) => call !== -1);
  }
}

/** All operations up to the misfit's return, minus the read-only ones that the verdict does not need. */
function withoutObservers(fault: PartAtFault, limits: ExplainLimits): Readonly<{ rows: readonly number[] }> {
  const { table, part, model, conflict } = fault;
  const end = table.ret[conflict[0] ?? -1] ?? neverReturned;
  const upTo = Array.from(part).filter((row) => (table.call[row] ?? 0) < end && mayCount(fault, row));
  const rows = isIllegal(upTo, fault, limits) ? upTo : Array.from(part);
  const looks = (row: number): boolean => model.observes?.(model.parse(attemptOf(table, row)).input) === true;
  const acting = rows.filter((row) => !looks(row));
  const fails = (observers: readonly number[]): boolean => isIllegal(merged(acting, observers), fault, limits);
  // Most often the misfit is the only read that is needed, which one check shows.
  const misfit = conflict.slice(0, 1).filter(looks);
  const kept = ddmin(fails(misfit) ? misfit : rows.filter(looks), fails, () => limits.now() > limits.deadlineMs);
  return { rows: merged(acting, kept) };
}

/** False for an operation that had no effect and observed nothing. */
function mayCount({ table, model }: PartAtFault, row: number): boolean {
  if (table.type[row] === endings.indexOf('ok')) return true;
  const attempt = attemptOf(table, row);
  if (attempt.type === 'fail') return model.hearsFailure?.(attempt) === true;
  return model.observes?.(model.parse(attempt).input) !== true;
}

function merged(one: readonly number[], other: readonly number[]): readonly number[] {
  return [...one, ...other].toSorted((a, b) => a - b);
}

function lastToReturn({ ret }: OperationTable, rows: readonly number[]): number {
  return rows.reduce((last, row) => ((ret[row] ?? 0) > (ret[last] ?? -1) ? row : last), rows[0] ?? -1);
}
