import type { TransactionsResult } from './check-transactions.ts';
import { consistencyModel, modelsImpliedBy, modelsLeftBy, modelsRuledOutBy } from './consistency-models.ts';
import type { AnomalyCase } from './findings.ts';

/**
 * Whether `model` implies that the versions of each register follow real time. Under strong snapshot isolation a transaction
 * sees everything that was committed before it began, and its own writes come later. All stronger models include this.
 */
export function ordersVersionsInRealTime(model: string): boolean {
  return modelsImpliedBy(model).has(weakestModel);
}

const weakestModel = 'strong-snapshot-isolation';

/** The options of `checkTransactions` that order versions in this way. */
export const realTimeOrder = { writesFollowReads: true, linearizableKeys: true, isImpliedByModel: true } as const;

/**
 * A result whose anomalies were found only with the real-time order of versions. They rule out no model below
 * `strong-snapshot-isolation`, so they get the real-time anomaly names.
 */
export function namedInRealTime(result: TransactionsResult): TransactionsResult {
  const anomalies: Record<string, readonly AnomalyCase[]> = {};
  const counts: Record<string, number> = {};
  for (const [type, cases] of Object.entries(result.anomalies)) {
    const name = nameInRealTime(type);
    anomalies[name] = [...(anomalies[name] ?? []), ...cases.map((each) => caseInRealTime(each, name))];
    counts[name] = (counts[name] ?? 0) + (result.counts[type] ?? 0);
  }
  const allowed = new Set(result.allowedAnomalyTypes.map(nameInRealTime));
  const ruledOut = modelsRuledOutBy([...Object.keys(anomalies), ...allowed]);
  return {
    ...result,
    anomalyTypes: Object.keys(anomalies).sort(),
    anomalies,
    counts,
    allowedAnomalyTypes: [...allowed].sort(),
    ...ruledOut,
    notRuledOut: modelsLeftBy(ruledOut),
  };
}

/**
 * The version order may have been derived from reads. So a cycle of only writes proves no more than a cycle with a
 * read: either the read behind the order or the cycle itself is wrong.
 */
function nameInRealTime(type: string): string {
  if (type === 'cyclic-versions') return 'cyclic-versions-realtime';
  if (type.endsWith('-cycle-exists')) {
    const model = consistencyModel(type.slice(0, -'-cycle-exists'.length));
    return modelsImpliedBy(weakestModel).has(model) ? `${weakestModel}-cycle-exists` : 'PL-SS-cycle-exists';
  }
  const [, cycle] = /^(G0|G1c|G-single-item|G-nonadjacent-item|G2-item)(?:-process|-realtime)?$/.exec(type) ?? [];
  if (cycle === undefined) return type;
  return `${cycle === 'G0' || cycle === 'G1c' ? 'G-single-item' : cycle}-realtime`;
}

const reason = 'The versions of each register follow real time, because the model requires it.';

function caseInRealTime(found: AnomalyCase, name: string): AnomalyCase {
  const { type, explanation } = found;
  return {
    ...found,
    ...(type !== undefined && { type: name }),
    ...(Array.isArray(explanation) && { explanation: [reason, ...explanation] }),
  };
}
