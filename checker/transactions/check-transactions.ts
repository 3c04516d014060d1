import type { OperationTable } from '../history/operation-table.ts';
import type { Limit } from '../linearizability/budget.ts';
import type { VerdictKind } from '../verdict.ts';
import { anomaliesImplying } from './anomaly-names.ts';
import { anomaliesForbiddenBy, consistencyModel, modelsLeftBy, modelsRuledOutBy } from './consistency-models.ts';
import { type CycleFindings, cycleAnomalies } from './cycle-anomalies.ts';
import type { Dependencies } from './dependency.ts';
import { digraph } from './digraph.ts';
import { Effort, type EffortOptions, LimitReached, type Stage } from './effort.ts';
import { explainCycle } from './explain-cycle.ts';
import { type AnomalyCase, Findings } from './findings.ts';
import { findInternalListAnomalies, findInternalRegisterAnomalies } from './internal-anomalies.ts';
import { findListAnomalies } from './list-anomalies.ts';
import { listDependencies } from './list-dependencies.ts';
import { type ListOrders, listOrders, listsRead } from './list-orders.ts';
import { findLostUpdates } from './lost-updates.ts';
import { findRegisterAnomalies, type UnwrittenReads } from './register-anomalies.ts';
import { registerDependencies } from './register-dependencies.ts';
import { externalOperations } from './register-versions.ts';
import { addProcessOrder, addRealTime, realTimeOrder } from './session-order.ts';
import { type TransactionTable, type TransactionWorkload, transactionTable } from './transaction-table.ts';
import { countUnorderedKeys } from './unordered-keys.ts';
import { type RegisterAssumptions, versionOrder } from './version-order.ts';

/** The options of a transaction check. */
export type TransactionCheckOptions = RegisterAssumptions &
  EffortOptions &
  Readonly<{
    workload: TransactionWorkload;
    /** The required consistency models. Default: strict-serializable. */
    consistency?: string | readonly string[];
    /** Forbidden anomalies, in addition to those that the models forbid. Each includes its special cases. */
    anomalies?: readonly string[];
    /** For registers only. Default: initial-state. */
    unwrittenReads?: UnwrittenReads;
    /** The number of cases that are reported for each anomaly. All are counted. Default: 1000. */
    casesMax?: number;
    /** The number of edges that the search for cycles visits in one component before it gives up. Default: 20 million, or 8 times all edges if that is more. */
    searchEdgesMax?: number;
  }>;

/** The result of a transaction check. */
export type TransactionsResult = Readonly<{
  /** Invalid: a forbidden anomaly was found. Unknown: none was found, but the check is not complete. */
  kind: VerdictKind;
  consistency: readonly string[];
  /** The forbidden anomalies that were found, and the reasons for an incomplete search; sorted. */
  anomalyTypes: readonly string[];
  /** Cases of each anomaly. */
  anomalies: Readonly<Record<string, readonly AnomalyCase[]>>;
  /** The number of cases of each anomaly. */
  counts: Readonly<Record<string, number>>;
  /** Anomalies that were found and that the models allow; sorted. */
  allowedAnomalyTypes: readonly string[];
  /** The weakest models that the history does not satisfy, the stronger ones, and the remaining ones. */
  not: readonly string[];
  alsoNot: readonly string[];
  notRuledOut: readonly string[];
  transactionCount: number;
  dependencyCount: number;
  /** For registers: the number of keys without a full order of versions. Cycles through them may be missed. */
  unorderedKeyCount: number;
  /** The limit that ended the check, and the stage; null: the check is complete. */
  stopped: Readonly<{ limit: Limit; stage: Stage }> | null;
}>;

/** Entries that are not anomalies but reasons for the verdict `unknown`. */
export const hindrances: ReadonlySet<string> = new Set(['empty-transaction-graph', 'cycle-search-timeout']);

/**
 * Checks a history of transactions over lists or registers by Elle's method (Kingsbury & Alvaro, VLDB 2020). Reads show the order
 * of versions, which implies an order of transactions. A cycle in that order is an anomaly of a known kind. There are no false
 * positives, but detection depends on the reads; `checkHistory` also proves a valid answer. Linear, except for the search for cycles, which is bounded. If a limit of
 * time or memory is reached, the anomalies found so far count; without any, the result is unknown.
 * @throws TransactionError if the history does not consist of such transactions
 * @throws UnknownModelError if `consistency` is not the name of a model
 * @example
 * const table = tableOfTransactions([
 *   { process: 0, type: 'ok', value: [['append', 'x', 1], ['r', 'y', null]] },
 *   { process: 1, type: 'ok', value: [['append', 'y', 1], ['r', 'x', null]] },
 * ]);
 * checkTransactions(table, { workload: 'list-append', consistency: 'serializable' }).anomalyTypes; // ['G2-item']
 */
export function checkTransactions(operations: OperationTable, options: TransactionCheckOptions): TransactionsResult {
  const effort = new Effort(options, operations.size);
  const result = effort.attempt({}, () => {
    const table = transactionTable(operations, options.workload, effort);
    effort.begin('versions');
    return searchCycles(table, options.workload === 'list-append' ? listOrders(table, effort) : null, options, effort);
  });
  return result instanceof LimitReached ? stoppedResult(operations, options, result, effort) : result;
}

/** The work of `checkTransactions` on a history that has been read. `orders` is null for registers. */
export function searchCycles(
  table: TransactionTable,
  orders: ListOrders | null,
  options: TransactionCheckOptions,
  effort: Effort,
): TransactionsResult {
  const findings = new Findings(options.casesMax);
  const extent = noDependencies(table.operations);
  const ending = effort.attempt({}, () => {
    let dependencies: Dependencies;
    if (orders !== null) dependencies = lists(table, orders, findings, effort);
    else ({ dependencies, unorderedKeyCount: extent.unorderedKeyCount } = registers(table, options, findings, effort));
    extent.dependencyCount = dependencies.edges.size;
    const forbidden = forbiddenBy(options);
    const found = findings.types.filter((type) => forbidden.has(type));
    if (found.length > 0)
      effort.announce(`The transactions show ${found.join(', ')}, which ${modelsOf(options).join(', ')} forbids.`);
    findCycles(table, dependencies, forbidden, options.searchEdgesMax, findings, effort);
  });
  if (ending instanceof LimitReached) extent.stopped = { limit: ending.limit, stage: effort.stage };
  return resultOf(findings, options, extent);
}

/** How much a check has looked at. */
type Extent = {
  transactionCount: number;
  dependencyCount: number;
  unorderedKeyCount: number;
  stopped: TransactionsResult['stopped'];
};

/** The extent of a check that has not looked for dependencies. */
export function noDependencies({ size }: OperationTable): Extent {
  return { transactionCount: size, dependencyCount: 0, unorderedKeyCount: 0, stopped: null };
}

/** The result of a check that reached a limit before it had found anything. */
export function stoppedResult(
  operations: OperationTable,
  options: TransactionCheckOptions,
  { limit }: LimitReached,
  { stage }: Effort,
): TransactionsResult {
  return resultOf(new Findings(), options, { ...noDependencies(operations), stopped: { limit, stage } });
}

/** Judges the findings by the models of `options`. */
export function resultOf(findings: Findings, options: TransactionCheckOptions, extent: Extent): TransactionsResult {
  return {
    ...judge(findings, forbiddenBy(options), extent.stopped !== null),
    consistency: modelsOf(options),
    ...extent,
  };
}

function modelsOf({ consistency = 'strict-serializable' }: TransactionCheckOptions): readonly string[] {
  return [consistency].flat().map(consistencyModel);
}

function forbiddenBy(options: TransactionCheckOptions): ReadonlySet<string> {
  return new Set([...anomaliesForbiddenBy(modelsOf(options)), ...anomaliesImplying(options.anomalies ?? [])]);
}

function lists(table: TransactionTable, orders: ListOrders, findings: Findings, effort: Effort): Dependencies {
  effort.begin('anomalies');
  findListAnomalies(table, orders, findings, effort);
  findInternalListAnomalies(table, findings);
  findLostUpdates(table, listsRead(table, orders), findings);
  effort.begin('dependencies');
  return listDependencies(table, orders, effort);
}

function registers(
  table: TransactionTable,
  options: TransactionCheckOptions,
  findings: Findings,
  effort: Effort,
): Readonly<{ dependencies: Dependencies; unorderedKeyCount: number }> {
  const external = externalOperations(table);
  effort.begin('anomalies');
  findRegisterAnomalies(table, options.unwrittenReads ?? 'initial-state', findings);
  findInternalRegisterAnomalies(table, findings);
  const versionCount = table.versions.size + table.keys.length;
  findLostUpdates(table, { seen: external.seen, versionCount }, findings);
  effort.begin('dependencies');
  const order = versionOrder(table, external, options, findings, effort);
  const dependencies = registerDependencies(table, external, order, effort);
  return { dependencies, unorderedKeyCount: countUnorderedKeys(table, external, order, effort) };
}

/** As in Elle, real time is used only if a forbidden anomaly involves it. Otherwise the same applies to process order. */
function findCycles(
  table: TransactionTable,
  dependencies: Dependencies,
  forbidden: ReadonlySet<string>,
  searchEdgesMax: number | undefined,
  findings: Findings,
  effort: Effort,
): void {
  effort.begin('cycles');
  const { edges } = dependencies;
  const isAsked = (suffix: string): boolean => [...forbidden].some((type) => type.endsWith(suffix));
  let moments = 0;
  let isEmpty = edges.size === 0;
  if (isAsked('-realtime')) {
    const realTime = addRealTime(table, edges, dependencies.vertexCount);
    moments = realTime.moments;
    isEmpty &&= !realTime.isAnyOrdered;
  } else if (isAsked('-process')) {
    addProcessOrder(table, edges);
    isEmpty = edges.size === 0;
  }
  if (isEmpty) findings.add('empty-transaction-graph', () => ({}));

  const graph = digraph(edges, dependencies.vertexCount + moments, effort);
  const edgesMax = searchEdgesMax ?? Math.max(20_000_000, 8 * graph.to.length);
  const precedes = moments > 0 ? realTimeOrder(table) : null;
  const found: CycleFindings = { cycles: [], exists: [], unfinished: [] };
  try {
    cycleAnomalies({ graph, size: table.size, surest: dependencies.surest, precedes }, edgesMax, found, effort);
  } finally {
    tell(found, table, dependencies, findings);
  }
}

function tell(found: CycleFindings, table: TransactionTable, dependencies: Dependencies, findings: Findings): void {
  for (const { type, cycle } of found.cycles) findings.add(type, () => explainCycle(table, dependencies, type, cycle));
  for (const { type, not, transactions } of found.exists) {
    findings.add(type, () => ({ type, not, size: transactions.length, rows: transactions }));
  }
  for (const { anomalyType, doesNotContain, transactionCount } of found.unfinished) {
    findings.add('cycle-search-timeout', () => ({ anomalyType, doesNotContain, size: transactionCount }));
  }
}

type Judgement = Omit<TransactionsResult, 'consistency' | keyof Extent>;

function judge(findings: Findings, forbidden: ReadonlySet<string>, isStopped: boolean): Judgement {
  const found = findings.types;
  const reported = found.filter((type) => forbidden.has(type) || hindrances.has(type));
  const shownOtherwise = modelsRuledOutBy(reported.filter((type) => !isBareExistence(type)));
  const disproved = new Set([...shownOtherwise.not, ...shownOtherwise.alsoNot]);
  // `cycle-exists` is reported only if no other anomaly already implies it.
  const anomalyTypes = reported.filter((type) => !isBareExistence(type) || !disproved.has(modelOfExistence(type)));
  const ruledOut = modelsRuledOutBy(found);
  const isBad = reported.some((type) => forbidden.has(type));
  return {
    kind: isBad ? 'invalid' : isStopped || anomalyTypes.length > 0 ? 'unknown' : 'valid',
    anomalyTypes,
    anomalies: Object.fromEntries(anomalyTypes.map((type) => [type, findings.casesOf(type)])),
    counts: Object.fromEntries(anomalyTypes.map((type) => [type, findings.countOf(type)])),
    allowedAnomalyTypes: found.filter((type) => !reported.includes(type) && !isBareExistence(type)),
    ...ruledOut,
    notRuledOut: modelsLeftBy(ruledOut),
  };
}

const existence = '-cycle-exists';

function isBareExistence(type: string): boolean {
  return type.endsWith(existence);
}

function modelOfExistence(type: string): string {
  return consistencyModel(type.slice(0, -existence.length));
}
