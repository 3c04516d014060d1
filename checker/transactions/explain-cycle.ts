import { invariant } from '#foundation';
import type { Cycle } from './cycle.ts';
import { type CycleStep, type DataStep, type Dependencies, isDataKind } from './dependency.ts';
import { type AnomalyCase, type ShownTransaction, shownTransaction } from './findings.ts';
import type { TransactionTable } from './transaction-table.ts';

/**
 * Describes a cycle as an anomaly case: its transactions (the first repeated at the end), the evidence for each step,
 * and an explanation in sentences.
 */
export function explainCycle(
  table: TransactionTable,
  { evidence }: Dependencies,
  type: string,
  cycle: Cycle,
): AnomalyCase {
  const { transactions, kinds } = cycle;
  const steps = transactions.map((from, place): CycleStep => {
    const to = transactions[(place + 1) % transactions.length] ?? from;
    const kind = kinds[place] ?? 'realtime';
    if (kind === 'process') return { type: kind, process: table.operations.process[to] ?? 0 };
    if (!isDataKind(kind)) {
      return { type: kind, returned: table.operations.ret[from] ?? 0, invoked: table.operations.call[to] ?? 0 };
    }
    const step = evidence(kind, from, to);
    invariant(step !== undefined, 'each edge has its evidence', { kind, from, to });
    return step;
  });
  const shown = transactions.map((t) => shownTransaction(table, t));
  const reasons = steps.map((step, place) => {
    const [a, b] = [`T${place + 1}`, `T${((place + 1) % steps.length) + 1}`];
    return `${a} < ${b}, because ${reason(step, table.workload, a, b)}`;
  });
  return {
    type,
    cycle: [...shown, shown[0]],
    steps,
    reasons,
    explanation: [...introductions(shown), ...contradiction(reasons)],
  };
}

/** The sentences that call these transactions T1, T2 and so on. */
export function introductions(shown: readonly ShownTransaction[]): readonly string[] {
  return shown.map(
    ({ row, process, value }, place) =>
      `Let T${place + 1} = operation ${row} of process ${process}: ${JSON.stringify(value)}.`,
  );
}

/** The reasons for the steps of a cycle as sentences. */
export function contradiction(reasons: readonly string[]): readonly string[] {
  return reasons.map((step, place) =>
    place === reasons.length - 1 ? `However, ${step}: a contradiction.` : `${step}.`,
  );
}

function reason(step: CycleStep, workload: TransactionTable['workload'], a: string, b: string): string {
  switch (step.type) {
    case 'process':
      return `process ${step.process} executed ${a} before ${b}`;
    case 'realtime':
      return `${a} had completed (position ${step.returned} of the history) before ${b} was invoked (position ${step.invoked})`;
    case 'ww':
    case 'wr':
    case 'rw':
      return workload === 'list-append' ? listReason(step, a, b) : registerReason(step, a, b);
  }
}

function listReason({ type, key, value, nextValue }: DataStep, a: string, b: string): string {
  const list = JSON.stringify(key);
  if (type === 'wr') return `${b} observed ${a}'s append of ${JSON.stringify(value)} to ${list}`;
  if (type === 'ww') {
    return `${b} appended ${JSON.stringify(nextValue)} to ${list} after ${a} had appended ${JSON.stringify(value)}`;
  }
  return value === 'init'
    ? `${a} observed the initial, empty state of ${list}, to which ${b} appended ${JSON.stringify(nextValue)}`
    : `${a} did not observe ${b}'s append of ${JSON.stringify(nextValue)} to ${list}, which follows ${JSON.stringify(value)}`;
}

function registerReason({ type, key, value, nextValue }: DataStep, a: string, b: string): string {
  const register = JSON.stringify(key);
  if (type === 'wr') return `${a} wrote ${register} = ${JSON.stringify(value)}, which ${b} read`;
  const later = `${b} set it to ${JSON.stringify(nextValue)}, which came later in the order of versions`;
  return type === 'ww'
    ? `${a} set ${register} to ${JSON.stringify(value)}, and ${later}`
    : `${a} read ${register} = ${JSON.stringify(value)}, and ${later}`;
}
