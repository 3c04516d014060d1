import type { Op, OpType } from '#checker';

/** `atS`: its time in seconds (default: that of the step before). `overlaps`: it ends after the next step. */
export type Step = readonly [
  f: string,
  input: unknown,
  output: unknown,
  more?: Readonly<{ type?: OpType; atS?: number; overlaps?: boolean; final?: boolean }>,
];

/** A history of operations that follow each other, each with its own process. */
export function historyOf(steps: readonly Step[]): readonly Op[] {
  const ops: Op[] = [];
  let timeNs = 0;
  let open: Omit<Op, 'index' | 'timeNs'>[] = [];
  for (const [process, [f, input, output, { type = 'ok', atS, overlaps, final } = {}]] of steps.entries()) {
    timeNs = atS === undefined ? timeNs : atS * 1e9;
    ops.push({ index: ops.length, timeNs, process, type: 'invoke', f, value: input, ...(final === true && { final }) });
    open.push({ process, type, f, value: output });
    if (overlaps === true) continue;
    for (const end of open.toReversed()) ops.push({ ...end, index: ops.length, timeNs });
    open = [];
  }
  return ops;
}
