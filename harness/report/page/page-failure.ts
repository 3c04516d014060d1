import { type Op, type Operation, pairOps } from '#checker';
import type { Cause } from '../cause/cause.ts';

/** Where the page of a run opens, and which operations show the failure. */
export type PageFailure = Readonly<{
  /** What the page opens at: operations that a checker has explained or only named, those that waited, or a time without operations. */
  kind: 'explained' | 'named' | 'outage' | 'moment';
  /** The time that the plot shows at first, and the moment at which the operations open. */
  view: Readonly<{ fromMs: number; toMs: number; atMs: number }>;
  /** The operations that the verdict is based on. */
  blamed: readonly Operation[];
  /** Those that did not succeed during an outage, or at a node after it had failed. */
  unserved: readonly Operation[];
}>;

/** The time around a failure without operations. It is longer before it, because a cause comes first. */
const contextMs = { before: 5000, after: 2000 } as const;

/** `contradicting`: the positions of the invocations that a checker blames. Null: the run does not tell when it went wrong. Pure. */
export function pageFailure(
  { moment, outage }: Pick<Cause, 'moment' | 'outage'>,
  ops: readonly Op[],
  contradicting: ReadonlySet<number>,
): PageFailure | null {
  if (moment === undefined && outage === undefined && contradicting.size === 0) return null;
  const all = pairOps(ops);
  const named = contradicting.size > 0 ? contradicting : new Set(moment?.operations.map((one) => one.invokeIndex));
  const wrong = all.filter(({ invokeIndex }) => named.has(invokeIndex));
  const waited = outage === undefined ? [] : all.filter((one) => hasWaited(one, outage));
  const isOutage = waited.length > 0;
  const blamed = isOutage ? waited : wrong;
  const isAtNode = ({ type, node, answeredBy, completeNs }: Operation): boolean =>
    type !== 'ok' && (answeredBy ?? node) === moment?.node && (completeNs ?? Infinity) / 1e6 >= moment.fromMs;
  const unserved = isOutage ? waited : all.filter(isAtNode);
  const [first, last] = [blamed[0], blamed.at(-1)];
  // The verdict names the earliest violation, so a crash comes before the wrong responses that follow it.
  if (first === undefined || last === undefined || (!isOutage && moment?.node !== undefined)) {
    if (moment === undefined) return null;
    const view = { fromMs: moment.fromMs - contextMs.before, toMs: moment.toMs + contextMs.after, atMs: moment.toMs };
    return { kind: 'moment', view, blamed, unserved };
  }
  const fromMs = first.invokeNs / 1e6;
  const toMs = blamed.reduce((most, one) => Math.max(most, (one.completeNs ?? one.invokeNs) / 1e6), fromMs);
  const marginMs = Math.max(50, (toMs - fromMs) * 0.3);
  // An outage is explained by its beginning, and a contradiction shows in its last operation.
  const atMs = (isOutage ? first : last).invokeNs / 1e6;
  const kind = isOutage ? 'outage' : contradicting.size > 0 ? 'explained' : 'named';
  return { kind, view: { fromMs: fromMs - marginMs, toMs: toMs + marginMs, atMs }, blamed, unserved };
}

function hasWaited(
  { type, f, invokeNs, completeNs, node, answeredBy }: Operation,
  { fromMs, toMs, nodes, functions, onlyEnded }: NonNullable<Cause['outage']>,
): boolean {
  // The times of an outage are sums, with rounding errors.
  const lastNs = onlyEnded ? (completeNs ?? Infinity) : invokeNs;
  const isInTime = invokeNs / 1e6 >= fromMs - 1e-3 && lastNs / 1e6 <= toMs + 1e-3;
  const isAtNodes = node === null || nodes.length === 0 || nodes.includes(node) || nodes.includes(answeredBy ?? node);
  return type !== 'ok' && functions.includes(f) && isInTime && isAtNodes;
}
