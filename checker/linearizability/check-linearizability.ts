import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { HistoryEvent } from '../history/op.ts';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { asTable } from '../history/table-rows.ts';
import { checkedModel } from '../models/checked-model.ts';
import type { AnyModel } from '../models/model.ts';
import { modelNamed } from '../models/named-models.ts';
import type { Verdict } from '../verdict.ts';
import { Budget, type Progress } from './budget.ts';
import type { Decision } from './decider.ts';
import { familyOf } from './families.ts';
import type { Family, FamilyReader } from './family.ts';
import { generalSearch, generalSearchFacts } from './general/general-search.ts';
import { modelCalls, modelCallsBytesPerRow } from './general/model-calls.ts';
import { narrowedModel } from './general/narrowed-model.ts';
import { shownOrders } from './general/shown-order.ts';
import { type DeciderUse, judgement, type LinearizabilityResult, type PartDecision } from './linearizability-result.ts';
import { type Part, partitions, partsByModel } from './partitions.ts';

/** The limits of a check, and its progress callback. */
export type CheckOptions = Readonly<{
  /** After this time the verdict is `unknown`. Default: 60 000. */
  timeLimitMs?: number;
  /** Limit for the table plus all typed arrays that deciders hold. Default: 1 GiB. */
  memoryLimitBytes?: number;
  /** Called about twice a second. */
  onProgress?: (progress: Progress) => void;
  /** Called with a verdict as soon as the history is known to be invalid. Later calls say more. */
  onInvalid?: ((verdict: Verdict & Readonly<{ model: string }>) => void) | undefined;
  /** A monotonic clock in milliseconds. Default: the process clock. */
  now?: () => number;
}>;

/**
 * The steps that the search of a part may take before the other parts get a turn. Most parts need no more than their first turn. A search
 * begins anew in each turn, and the growth bounds what that wastes. Once a violation is known, the other parts only get a glance.
 */
const turns = { steps: 256, stepsPerRow: 8, growth: 6, stepsPerRowOfGlance: 2 } as const;

/**
 * Checks whether the operations have a legal order that respects real time (by position, never by timestamp). Each
 * operation takes effect at one moment between its invocation and its completion; `fail` never does, and `info` may or
 * may not. Parts (keys) are checked one by one, each by the fastest decider that is exact for it; the result names the
 * deciders. After a violation, parts that are hard to decide stay `undecided`. The verdict is `unknown` if a limit is reached or no operation ended in `ok`. The history is a list of
 * events or a table, which easily holds a million operations. This function is synchronous; `checkInWorker` runs the
 * check in a thread that can be stopped.
 * @throws ModelError if the model is unknown, is incomplete or does not support an operation; HistoryError if a process
 *   does not alternate between invocations and completions
 */
export function checkLinearizability(
  history: OperationTable | readonly HistoryEvent[],
  modelOrName: AnyModel | string,
  options: CheckOptions = {},
): LinearizabilityResult {
  const table = asTable(history);
  const model = typeof modelOrName === 'string' ? modelNamed(modelOrName) : checkedModel(modelOrName);
  const { now = monotonicMs, timeLimitMs = 60_000, memoryLimitBytes = 2 ** 30, onProgress, onInvalid } = options;
  const budget = new Budget({ now, timeLimitMs, memoryLimitBytes, ...(onProgress ? { onProgress } : {}) });
  const parts = model.partition ? partsByModel(table, model) : partitions(table);
  const context = { table, model, parts, budget, limits: { timeLimitMs, memoryLimitBytes } };
  if (!table.type.subarray(0, table.size).includes(endings.indexOf('ok'))) return judgement([], context);
  if (!budget.reserve(tableBytes(table))) {
    const part = parts[0] ?? { key: null, rows: new Int32Array(0) };
    return judgement(
      [{ part, use: searchUse, decision: { kind: 'exhausted', limit: 'memory', linearizedMax: 0 } }],
      context,
    );
  }
  const onViolation = (found: PartDecision): void => onInvalid?.(judgement([found], context));
  return judgement(new TableCheck(table, model, budget).judge(parts, onViolation), context);
}

const searchUse: DeciderUse = { ...generalSearchFacts, declined: [] };

/** With this many parts, the operations of one seldom overlap, and setting up a decider costs more than its work. */
const manyParts = 100;
const asInvokedUse: DeciderUse = {
  name: 'as-invoked',
  complexity: 'O(n)',
  source: 'the order of the invocations respects real time',
  declined: [],
};
const linearizable: Decision = { kind: 'linearizable' };

class TableCheck {
  readonly #table: OperationTable;
  readonly #model: AnyModel;
  readonly #budget: Budget;
  readonly #uses = new Map<string, DeciderUse>();
  readonly #family: Family | null;
  readonly #read: FamilyReader | null;

  constructor(table: OperationTable, model: AnyModel, budget: Budget) {
    this.#table = table;
    this.#model = model;
    this.#budget = budget;
    this.#family = familyOf(model);
    this.#read = this.#family?.reader(table, model) ?? null;
  }

  /** The parts take ever longer turns, so that a hard part cannot hold back the violation of another. */
  judge(parts: readonly Part[], onViolation: (first: PartDecision) => void): readonly PartDecision[] {
    this.#budget.expect(this.#table.size);
    const decisions: PartDecision[] = [];
    let open = parts.map((_, place) => place);
    let isInvalid = false;
    for (let scale = 1; open.length > 0 && !isInvalid; scale *= turns.growth) {
      const putOff: number[] = [];
      for (const place of open) {
        const part = parts[place];
        if (part === undefined || (isInvalid && scale > 1)) continue;
        const stepsPerRow = isInvalid ? turns.stepsPerRowOfGlance : turns.stepsPerRow;
        const isLast = !isInvalid && putOff.length === 0 && place === open.at(-1);
        this.#budget.stepsMax = isLast ? Infinity : scale * (turns.steps + stepsPerRow * part.rows.length);
        const decided = this.#decide(part, scale === 1 && parts.length >= manyParts);
        const { decision } = decided;
        decisions[place] = decided;
        if (decision.kind === 'exhausted' && decision.limit === 'steps') putOff.push(place);
        if (decision.kind !== 'not-linearizable' || isInvalid) continue;
        isInvalid = true;
        onViolation(decided);
      }
      open = putOff;
    }
    return decisions;
  }

  #decide(part: Part, triesAsInvoked: boolean): PartDecision {
    const decided: PartDecision =
      triesAsInvoked && this.#read?.isLegalAsInvoked?.(part.rows) === true
        ? { part, use: asInvokedUse, decision: linearizable }
        : (this.#decideByFamily(part) ?? this.#search(part, []));
    if (decided.decision.kind !== 'exhausted') this.#budget.finish(part.rows.length);
    return decided;
  }

  #decideByFamily(part: Part): PartDecision | null {
    if (this.#family === null || this.#read === null) return null;
    const calls = this.#within(part, this.#family.bytesPerRow, () => this.#read?.callsOf(part.rows) ?? null);
    if (calls === null) return exhausted(part);
    const declined: string[] = [];
    for (const decider of this.#family.deciders) {
      const decision = decider.decide(calls, this.#budget);
      if (decision.kind !== 'declined')
        return { part, use: this.#useOf(decider, declined), decision: inRows(decision, calls.row) };
      declined.push(`${decider.name}: ${decision.why}`);
    }
    return this.#search(part, declined);
  }

  #search(part: Part, declined: readonly string[]): PartDecision {
    const known = this.#within(part, modelCallsBytesPerRow, () => modelCalls(this.#table, part.rows, this.#model));
    if (known === null) return exhausted(part);
    const { calls, actions } = known;
    const functionOf = (call: number): number => this.#table.f[calls.row[call] ?? 0] ?? 0;
    const decision = generalSearch(calls, narrowedModel(this.#model, actions), actions, this.#budget, () =>
      shownOrders(calls, actions, functionOf, this.#budget),
    );
    return { part, use: this.#useOf(searchUse, declined), decision: inRows(decision, calls.row) };
  }

  /** Parts that were decided in the same way share one object, because there may be millions. */
  #useOf({ name, complexity, source }: Omit<DeciderUse, 'declined'>, declined: readonly string[]): DeciderUse {
    const id = declined.length === 0 ? name : `${name} ${declined.join()}`;
    const use = this.#uses.get(id) ?? { name, complexity, source, declined };
    this.#uses.set(id, use);
    return use;
  }

  /** Runs `make` with memory reserved for its duration. Returns null if the memory is not available. */
  #within<Made>({ rows }: Part, bytesPerRow: number, make: () => Made): Made | null {
    const bytes = bytesPerRow * rows.length;
    if (!this.#budget.reserve(bytes)) return null;
    try {
      return make();
    } finally {
      this.#budget.release(bytes);
    }
  }
}

function exhausted(part: Part): PartDecision {
  return { part, use: searchUse, decision: { kind: 'exhausted', limit: 'memory', linearizedMax: 0 } };
}

/** The decision with call numbers replaced by table rows. */
function inRows(decision: Decision, row: Int32Array): Decision {
  if (decision.kind === 'exhausted' && decision.stuckAt !== undefined)
    return { ...decision, stuckAt: row[decision.stuckAt] ?? 0 };
  if (decision.kind !== 'not-linearizable') return decision;
  return { ...decision, conflict: (decision.conflict ?? []).map((each) => row[each] ?? 0) };
}

function tableBytes({ process, f, key, input, output, type, call, ret, times, homes }: OperationTable): number {
  const forPeople = [...(times ? [times.callNs, times.retNs] : []), ...(homes ? [homes.node] : [])];
  const columns = [process, f, key, input, output, type, call, ret, ...forPeople];
  return columns.reduce((bytes, column) => bytes + column.byteLength, 0);
}
