import type { Operation } from '../history/operation.ts';

/** An event. The process of an unnamed client, the key, the node and the time may be missing. */
type Line = Readonly<Record<string, unknown>>;

/**
 * Formats operations as a standalone history that `check` can read, with the events in their original order. An
 * operation that never returned has no completion line. `index` is the position in the full history, which explanations
 * refer to; readers ignore it.
 */
export function minimalHistory(operations: readonly Operation[]): readonly string[] {
  const events = operations.flatMap(linesOf).toSorted((one, other) => one.position - other.position);
  return events.map(({ line }) => `${JSON.stringify(line)}\n`);
}

function linesOf(operation: Operation): readonly Readonly<{ position: number; line: Line }>[] {
  const { process, f, key, input, output, type, invokeIndex, completeIndex, invokeNs, completeNs, node } = operation;
  const hasTimes = invokeNs !== invokeIndex;
  const line = (event: string, position: number, value: unknown, timeNs: number | null): Line => ({
    index: position,
    ...(process < 0 ? {} : { process }),
    type: event,
    f,
    ...(key === null ? {} : { key }),
    value: value ?? null,
    ...(hasTimes && timeNs !== null ? { time: timeNs } : {}),
    ...(node === null ? {} : { node }),
  });
  const invocation = { position: invokeIndex, line: line('invoke', invokeIndex, input, invokeNs) };
  const { commit } = operation;
  if (completeIndex === null && commit === undefined) return [invocation];
  const position = completeIndex ?? invokeIndex;
  const completion = line(type, position, type === 'ok' ? output : input, completeNs);
  return [invocation, { position, line: { ...completion, commit } }];
}

/**
 * Formats register transactions as session lines, `w(KEY,VALUE,SESSION,TRANSACTION)`. Used for histories without real
 * time, so that no real-time order is invented. Keys and values are integers in this format.
 */
export function minimalSessions(transactions: readonly Operation[]): readonly string[] {
  // Session lines have no room for the order of commits. Completions alone have no real time either.
  if (transactions.some(({ commit }) => commit !== undefined))
    return transactions.map(
      ({ process, type, f, input, output, commit }) =>
        `${JSON.stringify({ process, type, f, value: output ?? input, commit })}\n`,
    );
  const sorted = transactions.toSorted(
    (one, other) => one.process - other.process || one.invokeIndex - other.invokeIndex,
  );
  return sorted.flatMap(({ process, type, input, output }, number) => {
    const accesses: unknown = type === 'ok' && output !== undefined ? output : input;
    const name = type === 'ok' ? number : -1;
    return (Array.isArray(accesses) ? accesses : []).map((access: unknown) => {
      const [f, key, value]: unknown[] = Array.isArray(access) ? access : [];
      return `${f === 'r' ? 'r' : 'w'}(${Number(key)},${Number(value ?? 0)},${process},${name})\n`;
    });
  });
}
