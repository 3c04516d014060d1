/** A decoded value: a scalar as it is printed, or a map or list. The entries of a list have no name. */
export type Value = string | Readonly<{ isList: boolean; entries: readonly Entry[] }>;

export type Entry = readonly [name: string | null, value: Value];

/**
 * The values that some bytes contain. `evidence` counts the signs that they really have this format. Random bytes show one sign
 * about once in 30 tries.
 */
export type Reading = Readonly<{ values: readonly Value[]; evidence: number }>;

/** Deeper values are not decoded. */
export const depthMax = 32;

/** The name of a field has quotes only if it needs them. */
export function fieldName(name: string): string {
  return /^[\w.$@-]+$/.test(name) ? name : JSON.stringify(name);
}

export function hexOf(data: Buffer): string {
  return `0x${data.toString('hex')}`;
}

/** Null: `read` throws, as decoders do for bytes of another format. */
export function unlessMalformed<Result>(read: () => Result | null): Result | null {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0; // most tries fail, and their stacks would take most of the time
  try {
    return read();
  } catch {
    return null;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
