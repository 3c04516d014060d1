import type { Operation } from '#checker';
import type { Workload } from '#workloads';
import { keysWritten, valuesRead } from '#workloads';
import type { FaultWindow } from './fault-windows.ts';
import type { StateFacts } from './run-facts.ts';
import type { RunWorkload } from './workloads.ts';

/** The life of some state: when it was written, when the last read began that could show its loss, and when it was taken out. */
type Spans = readonly Readonly<{ writtenNs: number; readNs: number; goneNs: number }>[];

/** For each workload that keeps state, the effective windows after which none of the state from before them was read. */
export function stateFacts(
  operations: readonly Operation[],
  windows: readonly FaultWindow[],
  { parts, partOf }: Pick<RunWorkload, 'parts' | 'partOf'>,
): readonly StateFacts[] {
  // A crash in the first start comes before all clients, so there is no state that it could lose.
  const firstNs = operations[0]?.invokeNs ?? 0;
  const effective = windows.filter(
    ({ outcome, kind, endNs }) => outcome === 'effective' && !(kind === 'crash' && endNs < firstNs),
  );
  return parts.flatMap((part) => {
    if (part.kept === undefined || effective.length === 0) return [];
    const own = operations.filter(({ process, type }) => type !== 'fail' && partOf(process) === part);
    const spans = part.kept.kind === 'queued' ? spansOfElements(own) : spansOfKeys(own, part);
    const unread = effective.filter(
      ({ injectedNs, healedNs, endNs }) =>
        !spans.some(
          ({ writtenNs, readNs, goneNs }) =>
            writtenNs <= injectedNs && goneNs > injectedNs && readNs >= (healedNs ?? endNs),
        ),
    );
    return [{ workload: part.name, windows: effective.length, unread: unread.map(({ number }) => number) }];
  });
}

const never = Number.POSITIVE_INFINITY;

/** A key that can be overwritten counts only if all its writes began before the fault. */
function spansOfKeys(operations: readonly Operation[], part: Workload): Spans {
  const keys = new Map<string, { acknowledgedNs: number; lastWriteNs: number; readNs: number }>();
  for (const { f, key, input, output, type, invokeNs, completeNs } of operations) {
    for (const written of keysWritten(part, { f, key, value: input })) {
      const { acknowledgedNs = never, readNs = -1 } = keys.get(written) ?? {};
      const doneNs = type === 'ok' ? (completeNs ?? never) : never;
      keys.set(written, { acknowledgedNs: Math.min(acknowledgedNs, doneNs), lastWriteNs: invokeNs, readNs });
    }
    for (const [read] of type === 'ok' ? valuesRead(part, { f, key, value: output }) : []) {
      const known = keys.get(read);
      if (known !== undefined) known.readNs = invokeNs;
    }
  }
  return [...keys.values()].map(({ acknowledgedNs, lastWriteNs, readNs }) => ({
    writtenNs: part.kept?.kind === 'retired' ? Math.max(acknowledgedNs, lastWriteNs) : acknowledgedNs,
    readNs,
    goneNs: never,
  }));
}

/** An element counts if it had not come out before the fault, and its queue was asked afterwards. */
function spansOfElements(operations: readonly Operation[]): Spans {
  const done = operations.filter(({ type }) => type === 'ok');
  const takes = done.filter(({ f }) => f !== 'enqueue');
  const askedNs = new Map(takes.map(({ key, invokeNs }) => [key, invokeNs]));
  const takenNs = new Map(
    takes.toReversed().map(({ key, output, completeNs }) => [JSON.stringify([key, output]), completeNs]),
  );
  return done
    .filter(({ f }) => f === 'enqueue')
    .map(({ key, input, completeNs }) => ({
      writtenNs: completeNs ?? never,
      readNs: askedNs.get(key) ?? -1,
      goneNs: takenNs.get(JSON.stringify([key, input])) ?? never,
    }));
}
