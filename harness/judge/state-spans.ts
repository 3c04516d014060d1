import type { Operation } from '#checker';
import { itemsOf } from '#foundation';
import { keysRead, keysWritten, onlyObject, type Workload } from '#workloads';

/** The life of some state of a key. */
export type StateSpan = Readonly<{
  key: string;
  /** From this time on, it was acknowledged, and no write began that could replace it. */
  writtenNs: number;
  /** The last answer to a write that may have replaced it. Infinite: an operation without an answer may have taken it out. */
  settledNs: number;
  /** The start of the last read that could show its loss. */
  readNs: number;
  /** When it was taken out of its queue. */
  goneNs: number;
}>;

const never = Number.POSITIVE_INFINITY;

/** The state that was written and then read. `operations`: those of the workload that have not failed, in the order of their starts. */
export function stateSpans(operations: readonly Operation[], part: Workload): readonly StateSpan[] {
  if (part.shownWrites === undefined)
    return part.kept?.kind === 'queued' ? spansOfElements(operations) : spansOfKeys(operations, part);
  const shown = part.shownWrites(operations.filter(({ type }) => type === 'ok'));
  return [...Map.groupBy(shown, ({ key, write }) => `${key} ${write.invokeIndex}`).values()].flatMap((ofWrite) =>
    ofWrite.slice(-1).map(({ key, write, read }) => {
      return { key, writtenNs: endNs(write), settledNs: endNs(write), readNs: read.invokeNs, goneNs: never };
    }),
  );
}

function spansOfKeys(operations: readonly Operation[], part: Workload): readonly StateSpan[] {
  const { kind, staysVisible = kind === 'growing', needsFinalRead = false } = part.kept ?? {};
  const byKey = (keysOf: (operation: Operation) => readonly string[]) =>
    Map.groupBy(
      operations.flatMap((operation) => keysOf(operation).map((key) => ({ key, operation }))),
      ({ key }) => key,
    );
  const writes = byKey(({ f, key, input }) => keysWritten(part, { f, key, value: input }));
  const reads = byKey(({ f, key, output, type, final }) =>
    type === 'ok' && (final || !needsFinalRead) ? keysRead(part, { f, key, value: output }) : [],
  );
  return [...writes].flatMap(([key, ofKey]) => {
    const [own = [], shown = []] = [ofKey, reads.get(key)].map((all) => all?.map(({ operation }) => operation));
    if (!staysVisible) return spansOfValues(key, own, shown);
    const writtenNs = own.reduce((first, write) => Math.min(first, acknowledgedNs(write)), never);
    return { key, writtenNs, settledNs: writtenNs, readNs: shown.at(-1)?.invokeNs ?? -1, goneNs: never };
  });
}

/** A read of a key that can be overwritten shows only what the writes have left that began before its end. */
function spansOfValues(key: string, writes: readonly Operation[], reads: readonly Operation[]): readonly StateSpan[] {
  const spans: StateSpan[] = [];
  let [next, firstNs, lastNs, settledNs] = [0, never, 0, 0];
  for (const read of reads.toSorted((one, other) => endNs(one) - endNs(other))) {
    for (let write = writes[next]; write !== undefined && write.invokeNs <= endNs(read); write = writes[++next]) {
      // A transaction reads before it writes.
      if (write === read && (writes[next + 1]?.invokeNs ?? never) > endNs(read)) break;
      firstNs = Math.min(firstNs, acknowledgedNs(write));
      lastNs = write.invokeNs;
      if (write.type === 'ok') settledNs = Math.max(settledNs, endNs(write));
    }
    spans.push({ key, writtenNs: Math.max(firstNs, lastNs), settledNs, readNs: read.invokeNs, goneNs: never });
  }
  return spans;
}

/** An element lives until it comes out, and each request for its queue could show its loss. */
function spansOfElements(operations: readonly Operation[]): readonly StateSpan[] {
  const takes = operations.filter(({ f }) => f !== 'enqueue');
  const answered = takes.filter(({ type }) => type === 'ok');
  const askedNs = new Map(answered.map(({ key, invokeNs }) => [key, invokeNs]));
  const doubtful = new Set(takes.flatMap(({ key, type }) => (type === 'info' ? [key] : [])));
  const takenNs = new Map(
    answered
      .toReversed()
      .flatMap((take) =>
        (take.f === 'drain' ? itemsOf(take.output) : [take.output]).map(
          (element) => [JSON.stringify([take.key, element]), endNs(take)] as const,
        ),
      ),
  );
  return operations
    .filter(({ f, type }) => f === 'enqueue' && type === 'ok')
    .map((enqueue) => {
      const { key, input } = enqueue;
      const goneNs = takenNs.get(JSON.stringify([key, input])) ?? never;
      return {
        key: String(key ?? onlyObject),
        writtenNs: endNs(enqueue),
        settledNs: goneNs === never && doubtful.has(key) ? never : endNs(enqueue),
        readNs: askedNs.get(key) ?? -1,
        goneNs,
      };
    });
}

function acknowledgedNs(write: Operation): number {
  return write.type === 'ok' ? endNs(write) : never;
}

function endNs({ completeNs }: Operation): number {
  return completeNs ?? never;
}
