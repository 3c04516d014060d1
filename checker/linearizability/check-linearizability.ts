import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { HistoryEvent } from '../history/op.ts';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { asTable } from '../history/table-rows.ts';
import { checkedModel } from '../models/checked-model.ts';
import type { AnyModel } from '../models/model.ts';
import { modelNamed } from '../models/named-models.ts';
import { Budget, type Progress } from './budget.ts';
import type { Decision } from './decider.ts';
import { familyOf } from './families.ts';
import type { Family } from './family.ts';
import { generalSearch, generalSearchFacts } from './general/general-search.ts';
import { modelCalls, modelCallsBytesPerRow } from './general/model-calls.ts';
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
  /** A monotonic clock in milliseconds. Default: the process clock. */
  now?: () => number;
}>;

/** The steps that the search of one part may take before the other parts get a turn. */
const stepsOfFirstRound = 100_000;

/**
 * Checks whether the operations have a legal order that respects real time (by position, never by timestamp). Each
 * operation takes effect at one moment between its invocation and its completion; `fail` never does, and `info` may or
 * may not. Parts (keys) are checked one by one, each by the fastest decider that is exact for it; the result names the
 * deciders. The verdict is `unknown` if a limit is reached or no operation ended in `ok`. The history is a list of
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
  const { now = monotonicMs, timeLimitMs = 60_000, memoryLimitBytes = 2 ** 30, onProgress } = options;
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
  return judgement(new TableCheck(table, model, budget).judge(parts), context);
}

const searchUse: DeciderUse = { ...generalSearchFacts, declined: [] };

class TableCheck {
  readonly #table: OperationTable;
  readonly #model: AnyModel;
  readonly #budget: Budget;
  readonly #family: Family | null;
  readonly #read: ReturnType<Family['reader']> | null;

  constructor(table: OperationTable, model: AnyModel, budget: Budget) {
    this.#table = table;
    this.#model = model;
    this.#budget = budget;
    this.#family = familyOf(model);
    this.#read = this.#family?.reader(table, model) ?? null;
  }

  /** Each part gets a short turn first, so that one hard part does not use up the time of the others. */
  judge(parts: readonly Part[]): readonly PartDecision[] {
    this.#budget.expect(this.#table.size);
    this.#budget.stepsMax = stepsOfFirstRound;
    const first = parts.map((part) => this.#decide(part));
    this.#budget.stepsMax = Number.MAX_SAFE_INTEGER;
    return first.map((known) => {
      const isPutOff = known.decision.kind === 'exhausted' && known.decision.limit === 'steps';
      return isPutOff ? this.#decide(known.part) : known;
    });
  }

  #decide(part: Part): PartDecision {
    const decided = this.#decideByFamily(part) ?? this.#search(part, []);
    if (decided.decision.kind !== 'exhausted') this.#budget.finish(part.rows.length);
    return decided;
  }

  #decideByFamily(part: Part): PartDecision | null {
    if (this.#family === null || this.#read === null) return null;
    const calls = this.#within(part, this.#family.bytesPerRow, () => this.#read?.(part.rows) ?? null);
    if (calls === null) return exhausted(part);
    const declined: string[] = [];
    for (const decider of this.#family.deciders) {
      const decision = decider.decide(calls, this.#budget);
      if (decision.kind !== 'declined')
        return { part, use: { ...decider, declined }, decision: inRows(decision, calls.row) };
      declined.push(`${decider.name}: ${decision.why}`);
    }
    return this.#search(part, declined);
  }

  #search(part: Part, declined: readonly string[]): PartDecision {
    const known = this.#within(part, modelCallsBytesPerRow, () => modelCalls(this.#table, part.rows, this.#model));
    if (known === null) return exhausted(part);
    const { calls, actions } = known;
    const functionOf = (call: number): number => this.#table.f[calls.row[call] ?? 0] ?? 0;
    const decision = generalSearch(calls, this.#model, actions, this.#budget, () =>
      shownOrders(calls, actions, functionOf, this.#budget),
    );
    return { part, use: { ...searchUse, declined }, decision: inRows(decision, calls.row) };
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
