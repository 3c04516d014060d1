import { shortened } from '../explain/shortened.ts';
import type { Operation } from '../history/operation.ts';
import { canonicalJson } from '../models/json.ts';

/** The operations on the object that a checker rejects, in invocation order. */
export type NamedHistory = Readonly<{
  key: Operation['key'];
  operations: readonly Operation[];
  /** The invocations of the operations in the evidence, the culprit first. A sentence prefers them. */
  suspects: readonly number[];
  /** The first value of a register. Default: null. */
  initial?: unknown;
  /** The result of a plain checker for this object, in Jepsen's form. */
  details: Readonly<Record<string, unknown>>;
}>;

/** `name`: such as `Stale read`; programs tell anomalies apart by it. */
export type Anomaly = Readonly<{ name: string; sentence: string }>;

/** An operation in the evidence of a verdict. */
export type Suspect = Readonly<{ invokeIndex: number; role?: string }>;

const valueLengthMax = 40;
/** Limits the steps of a search that looks at the whole history for each candidate. */
const stepsMax = 5_000_000;

/** The anomaly whose sentence begins with its name, and goes on with `rest`. */
export function named(name: string, rest: string): Anomaly {
  return { name, sentence: `${name}${rest}` };
}

/** The first result of `find`, which takes linear time. The suspects are tried first, and a huge history only in part. */
export function firstNamed(
  { operations, suspects }: NamedHistory,
  candidates: readonly Operation[],
  find: (candidate: Operation) => Anomaly | null,
): Anomaly | null {
  const byEnd = candidates.toSorted((one, other) => endOf(one) - endOf(other));
  for (const candidate of suspectsFirst(byEnd, suspects).slice(0, Math.ceil(stepsMax / operations.length))) {
    const anomaly = find(candidate);
    if (anomaly !== null) return anomaly;
  }
  return null;
}

/** The suspects in their order, and then the other operations. */
export function suspectsFirst(operations: readonly Operation[], suspects: readonly number[]): readonly Operation[] {
  const places = new Map([...new Set(suspects)].map((invokeIndex, place) => [invokeIndex, place]));
  const placeOf = ({ invokeIndex }: Operation): number => places.get(invokeIndex) ?? places.size;
  return operations.toSorted((one, other) => placeOf(one) - placeOf(other));
}

/** The position by which an operation has certainly taken effect. Infinite unless it ended in `ok`. */
export function endOf({ type, completeIndex }: Operation): number {
  return type === 'ok' ? (completeIndex ?? Infinity) : Infinity;
}

/** Whether `one` was acknowledged before `other` began. */
export function precedes(one: Operation, other: Operation): boolean {
  return endOf(one) < other.invokeIndex;
}

/** The operations with the function `f` that ended in `ok`. */
export function succeeded(operations: readonly Operation[], f: string): readonly Operation[] {
  return operations.filter((operation) => operation.f === f && operation.type === 'ok');
}

/** A text that is equal for equal values. */
export function identity(value: unknown): string {
  return canonicalJson(value ?? null);
}

/** A value as JSON, shortened. */
export function valueText(value: unknown): string {
  return shortened(identity(value), valueLengthMax);
}

/** `r0`, `key 7`, `key "a b"`; without a key `the queue`. */
export function objectName(key: unknown, kind: string): string {
  if (key === null || key === undefined) return `the ${kind}`;
  return typeof key === 'string' && /^[a-z][\w-]{0,39}$/i.test(key) ? key : `key ${valueText(key)}`;
}

/** ` on n1`; empty if the history has no nodes. */
export function onNode({ node, answeredBy }: Operation): string {
  return node === null ? '' : ` on ${answeredBy ?? node}`;
}

/** The time from the end of `one` to the start of `other`: `4.4 s earlier`, `12 ms earlier`, or `earlier` below a millisecond. */
export function earlier(one: Operation, other: Operation): string {
  const ms = Math.floor((other.invokeNs - (one.completeNs ?? other.invokeNs)) / 1e6);
  if (ms < 1) return 'earlier';
  return ms < 1000 ? `${ms} ms earlier` : `${(ms / 1000).toFixed(1)} s earlier`;
}

/** The sentence about a value that `reader` saw, if none of its `writers` can have written it. `seen`: `r0 was 7`. */
export function unwrittenValue(
  reader: Operation,
  writers: readonly Operation[],
  { seen, verb }: Readonly<{ seen: string; verb: string }>,
): Anomaly | null {
  const begun = writers.filter(({ invokeIndex }) => invokeIndex < endOf(reader));
  if (begun.some(({ type }) => type !== 'fail')) return null;
  if (begun.length > 0) {
    const attempts = begun.length === 1 ? 'the only attempt' : 'every attempt';
    const failed =
      begun.length === writers.length
        ? `${attempts} to ${verb} it failed`
        : `every attempt to ${verb} it until then failed`;
    return named('Read of a failed write', `${onNode(reader)}: ${seen}, although ${failed}.`);
  }
  const when = writers.length === 0 ? 'ever tried' : 'had yet tried';
  return named('Value from nowhere', `${onNode(reader)}: ${seen}, although no client ${when} to ${verb} it.`);
}
