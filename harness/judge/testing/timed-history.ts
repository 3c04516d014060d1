import type { Op } from '#checker';

/** An operation that begins at a second of the run and takes a millisecond. `output`: the value of its `ok` line (default: the request). */
export type TimedCall = Readonly<{ at: number; f: string; value?: unknown; output?: unknown; type?: Op['type'] }> &
  Partial<Pick<Op, 'key' | 'node' | 'answeredBy' | 'final' | 'error' | 'errorKind' | 'refusedBy' | 'deniedWith'>>;

type Line = Omit<Op, 'index'>;

/** A history with one process for each operation, by default at n1. Each window is an effective kill, from one second to another. */
export function timedHistory(
  calls: readonly TimedCall[],
  windows: readonly (readonly [from: number, to: number])[],
): readonly Op[] {
  const fault = { kind: 'kill', nodes: ['n1'] };
  const event = (at: number, f: string, value: object): Line => ({
    process: 'nemesis',
    type: 'info',
    f,
    value,
    timeNs: at * 1e9,
  });
  const lines = [
    ...windows.flatMap(([from, to], window) => [
      event(from, 'kill', { phase: 'inject', window, fault, target: null }),
      event(from, 'kill', { phase: 'probe', window, when: 'injected', fault, effective: true, evidence: '' }),
      event(to, 'kill', { phase: 'heal', window, fault }),
    ]),
    event(windows.at(-1)?.[1] ?? 0, 'heal-all', { phase: 'heal-all' }),
    ...calls.flatMap(({ at, value = null, output = value, type = 'ok', error, ...rest }, process): readonly Line[] => [
      { process, node: 'n1', ...rest, type: 'invoke', value, timeNs: at * 1e9 },
      {
        process,
        node: 'n1',
        ...rest,
        type,
        value: output,
        timeNs: at * 1e9 + 1e6,
        ...(error !== undefined && { error }),
      },
    ]),
  ];
  return lines.toSorted((one, other) => one.timeNs - other.timeNs).map((line, index) => ({ ...line, index }));
}
