import { accessOf } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** The request or the response of an operation. */
type Call = Readonly<{ f: string; key?: string | number | null; value: unknown }>;

/** The key of an object that all clients share. */
export const onlyObject = '';

/** The keys that an operation adds something to, or replaces. Taking an element out of a queue does not count. */
export function keysWritten(part: Workload, { f, key, value }: Call): readonly string[] {
  const rules = part.operations[f];
  if (rules?.access === 'transaction')
    return microsOf(value).flatMap(([micro, each]) => (micro === 'r' ? [] : [String(each)]));
  return accessOf({ rules, value }).writes && !isTaking(part, f) ? [String(key ?? onlyObject)] : [];
}

/** What a successful operation returned for each key, unless it wrote something. */
export function valuesRead(part: Workload, call: Call): readonly (readonly [key: string, value: unknown])[] {
  const { f, key, value } = call;
  if (keysWritten(part, call).length > 0) return [];
  if (part.operations[f]?.access !== 'transaction') return [[String(key ?? onlyObject), value]];
  return microsOf(value).map(([, each, read]) => [String(each), read]);
}

/** The keys whose earlier state a successful operation has returned. */
export function keysRead(part: Workload, call: Call): readonly string[] {
  if (part.operations[call.f]?.access !== 'transaction') return valuesRead(part, call).map(([key]) => key);
  const byKey = Map.groupBy(microsOf(call.value), ([, key]) => String(key));
  return [...byKey].flatMap(([key, [first]]) => (first?.[0] === 'r' ? key : []));
}

/** Whether an operation takes elements out of a queue. */
export function isTaking({ kept }: Workload, f: string): boolean {
  return kept?.kind === 'queued' && f !== 'enqueue';
}

function microsOf(value: unknown): readonly (readonly unknown[])[] {
  return Array.isArray(value) ? value.filter((micro: unknown) => Array.isArray(micro)) : [];
}
