import { abridged } from '#foundation';
import { type Operation, precedes } from '../history/operation.ts';
import { endings, neverReturned, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import type { AnyModel } from '../models/model.ts';
import type { Verdict } from '../verdict.ts';
import type { Budget, Limit } from './budget.ts';
import type { Decider, Decision } from './decider.ts';
import { operationText } from './operation-text.ts';
import { partName } from './part-name.ts';
import type { Part } from './partitions.ts';

/** A decider that decided parts of a history, and why others declined (`name: reason`). */
export type DeciderUse = Readonly<Pick<Decider, 'name' | 'complexity' | 'source'>> &
  Readonly<{ declined: readonly string[] }>;

/** The outcome for one part; the calls in `decision` are table rows. */
export type PartDecision = Readonly<{ part: Part; use: DeciderUse; decision: Decision }>;

/** A part that has no legal order. */
export type PartViolation = Readonly<{
  key: string | number | null;
  decider: string;
  /** Table rows: first the misfit, then the operations that conflict with it. */
  conflict: readonly number[];
  /** The operations in those rows. */
  operations: readonly Operation[];
  why: string | null;
}>;

/** A part that reached a limit before it was decided. */
export type UndecidedPart = Readonly<{
  key: string | number | null;
  decider: string;
  limit: Limit;
  /** The number of operations that returned in the longest linearized prefix. */
  linearizedMax: number;
  /** The row that no order got past, if later results show the order of writes. */
  stuckAt?: number;
  operations: number;
  window: Window;
}>;

/** A verdict with all the data needed for explanations. JSON-serializable. */
export type LinearizabilityResult = Verdict &
  Readonly<{
    model: string;
    /** The deciders used, and how many parts each decided. */
    deciders: readonly (DeciderUse & Readonly<{ parts: number }>)[];
    parts: number;
    operations: number;
    violations: readonly PartViolation[];
    undecided: readonly UndecidedPart[];
    cost: Readonly<{ elapsedMs: number; peakBytes: number }>;
  }>;

type Context = Readonly<{
  table: OperationTable;
  model: AnyModel;
  parts: readonly Part[];
  budget: Budget;
  limits: Readonly<{ timeLimitMs: number; memoryLimitBytes: number }>;
}>;

const violationsShownMax = 3;
/** How many operations to list in each group: before the misfit, concurrent with it, and after it. */
const neighboursShownMax = 4;

/** Combines the decisions for all parts. An empty list means there was nothing to check. */
export function judgement(decisions: readonly PartDecision[], context: Context): LinearizabilityResult {
  const { table, model, parts, budget } = context;
  const notable = decisions.filter(({ decision }) => decision.kind !== 'linearizable');
  const violations = notable.flatMap((decision) => violationOf(decision, table));
  const undecided = notable.flatMap((decision) => undecidedOf(decision, table));
  return {
    ...verdictOf(decisions, { violations, undecided }, context),
    model: model.name,
    deciders: usesOf(decisions),
    parts: parts.length,
    operations: table.size,
    violations,
    undecided,
    cost: { elapsedMs: budget.elapsedMs, peakBytes: budget.peakBytes },
  };
}

function verdictOf(
  decisions: readonly PartDecision[],
  { violations, undecided }: Pick<LinearizabilityResult, 'violations' | 'undecided'>,
  context: Context,
): Verdict {
  if (violations.length > 0)
    return { kind: 'invalid', evidence: [...evidenceOf(violations, context.model), ...leftUndecided(undecided)] };
  if (undecided.length > 0)
    return { kind: 'unknown', reasonId: 'checkLimit', reasons: undecided.map((part) => reasonOf(part, context)) };
  if (decisions.length === 0)
    return {
      kind: 'unknown',
      reasonId: 'emptyHistory',
      reasons: ['No operation ended in ok, so there is nothing to check.'],
    };
  const { table, model, parts } = context;
  return {
    kind: 'valid',
    evidence: [
      `${table.size} operations in ${parts.length === 1 ? 'one part' : `${parts.length} parts`} have a legal order ` +
        `(model ${model.name}).`,
    ],
  };
}

function violationOf({ part, use, decision }: PartDecision, table: OperationTable): readonly PartViolation[] {
  if (decision.kind !== 'not-linearizable') return [];
  const { conflict = [], why = null } = decision;
  const operations = conflict.map((row) => operationOfRow(table, row));
  return [{ key: part.key, decider: use.name, conflict, operations, why }];
}

function undecidedOf({ part, use, decision }: PartDecision, table: OperationTable): readonly UndecidedPart[] {
  if (decision.kind !== 'exhausted') return [];
  const { kind: _, ...reached } = decision;
  const window = widestWindow(table, part.rows);
  return [{ key: part.key, decider: use.name, ...reached, operations: part.rows.length, window }];
}

function usesOf(decisions: readonly PartDecision[]): LinearizabilityResult['deciders'] {
  const counts = new Map<DeciderUse, number>();
  for (const { use } of decisions) counts.set(use, (counts.get(use) ?? 0) + 1);
  return Array.from(counts, ([use, parts]) => ({ ...use, parts }));
}

function evidenceOf(violations: readonly PartViolation[], model: AnyModel): readonly string[] {
  const reported = violations.slice(0, violationsShownMax).flatMap((violation) => sentencesOf(violation, model));
  const others = violations.slice(violationsShownMax).map(({ key }) => JSON.stringify(key));
  return others.length === 0 ? reported : [...reported, notLinearizableEither(others)];
}

/** The sentence that lists the invalid parts that are not explained. `keys` are JSON texts. */
export function notLinearizableEither(keys: readonly string[]): string {
  return `Also not linearizable: the ${keys.length === 1 ? 'key' : 'keys'} ${keys.join(', ')}.`;
}

/** The sentence about the parts of an invalid history that were not decided; empty if all were. */
export function leftUndecided({ length }: readonly UndecidedPart[]): readonly string[] {
  if (length === 0) return [];
  return [
    `The check ended at this violation, before ${length === 1 ? 'one other key was' : `${length} other keys were`} decided.`,
  ];
}

function sentencesOf({ key, operations, why }: PartViolation, model: AnyModel): readonly string[] {
  const [misfit, ...others] = operations;
  const reason = why === null ? '' : ` (${why})`;
  if (misfit === undefined) return [`${partName(key)} is not linearizable${reason}.`];
  const before = others.filter((other) => precedes(other, misfit)).slice(-neighboursShownMax);
  const after = others.filter((other) => precedes(misfit, other)).slice(0, neighboursShownMax);
  const beside = others.filter((other) => !precedes(other, misfit) && !precedes(misfit, other));
  const groups = [
    ['Before it', before],
    ['At the same time', beside.slice(0, neighboursShownMax)],
    ['After it', after],
  ] as const;
  return [
    `${partName(key)} is not linearizable: ${described(misfit, model)} fits nowhere${reason}.`,
    ...groups.flatMap(([when, group]) =>
      group.length === 0 ? [] : [`${when}: ${group.map((each) => described(each, model)).join('; ')}.`],
    ),
  ];
}

function reasonOf(
  { key, limit, linearizedMax, operations, window, stuckAt }: UndecidedPart,
  { limits, table, model }: Context,
): string {
  const megabytes = Math.round(limits.memoryLimitBytes / 2 ** 20);
  const spent = limit === 'memory' ? `${megabytes} MB of working memory` : `${limits.timeLimitMs} ms`;
  return (
    `${partName(key)} is undecided: the limit of ${spent} was reached after ${linearizedMax} of its ${operations} operations. ` +
    (stuckAt === undefined
      ? ''
      : `No order that was tried explains ${abridged(described(operationOfRow(table, stuckAt), model))}. `) +
    `At most ${window.width} operations run at once there, ${window.crashed} of them without an outcome (positions ${window.from} to ${window.to}). ` +
    `Raise the ${limit === 'memory' ? 'memory' : 'time'} limit, or record a history with fewer operations, clients or crashes per key, or with distinct values.`
  );
}

function described(operation: Operation, model: AnyModel): string {
  const { input, output } = model.parse(operation);
  return operationText(model.describe(input, output), operation);
}

/** The range of positions with the most concurrent operations; `crashed` of them have no outcome. */
type Window = Readonly<{ width: number; crashed: number; from: number; to: number }>;

/** Finds the point where the search has the most choices among the operations of `rows`. O(n log n). */
function widestWindow({ call, ret, type }: OperationTable, rows: Int32Array): Window {
  const heard = rows.filter((row) => type[row] !== endings.indexOf('fail'));
  const returns = heard
    .filter((row) => ret[row] !== neverReturned)
    .map((row) => ret[row] ?? 0)
    .sort();
  let widest: Window = { width: 0, crashed: 0, from: 0, to: 0 };
  let returned = 0;
  let crashed = 0;
  for (const [place, row] of heard.entries()) {
    const from = call[row] ?? 0;
    while (returned < returns.length && (returns[returned] ?? 0) < from) returned++;
    if (ret[row] === neverReturned) crashed++;
    const width = place + 1 - returned;
    if (width > widest.width) widest = { width, crashed, from, to: returns[returned] ?? from };
  }
  return widest;
}
