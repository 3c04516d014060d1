/** An operation. Its output defaults to its input. `end`: more fields of its completion; the invocation gets its `key` too. */
export type Done = readonly [f: string, input: unknown, output?: unknown, end?: Readonly<Record<string, unknown>>];

/** The events of one process that performs these operations one after the other. */
export function inSequence(...operations: readonly Done[]): readonly object[] {
  return operations.flatMap(([f, value, output = value, end = {}]) => [
    { process: 0, type: 'invoke', f, value, ...('key' in end && { key: end['key'] }) },
    { process: 0, type: 'ok', f, value: output, ...end },
  ]);
}
