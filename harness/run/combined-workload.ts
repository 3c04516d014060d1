import { type HistoryVerdict, type Op, strongestVerdict } from '#checker';
import { reserve } from '#workloads';
import { type HistoryLimits, judgeHistory } from './judge-history.ts';
import type { RunWorkload } from './workloads.ts';

/**
 * Several workloads on one cluster, by name. The clients are divided among them, and each is judged by its own checker on the operations
 * of its clients. `concurrency`: the number of clients.
 */
export function combinedWorkload(parts: ReadonlyMap<string, RunWorkload>, concurrency: number): RunWorkload {
  const names = [...parts.keys()];
  const workloads = [...parts.values()];
  /** A process that replaces another belongs to the same workload. */
  const placeOf = (process: number): number => (process % concurrency) % workloads.length;
  const opsOf = (ops: readonly Op[], place: number): readonly Op[] =>
    ops.filter(({ process }) => process !== 'nemesis' && placeOf(process) === place);
  /** Keys are prefixed with the index of their workload: `1/r0`. */
  const keysOf = (keys: readonly string[], place: number): readonly string[] =>
    keys.filter((key) => key.startsWith(`${place}/`)).map((key) => key.slice(key.indexOf('/') + 1));
  return {
    ops: (plan) =>
      reserve(
        workloads.map(({ ops }) => ops(plan)),
        placeOf,
      ),
    finalReads: (keys, nodes) =>
      reserve(
        workloads.map(({ finalReads }, place) => finalReads(keysOf(keys, place), nodes)),
        placeOf,
      ),
    finalReadCount: (keys, nodes) =>
      workloads.reduce((sum, { finalReadCount }, place) => sum + finalReadCount(keysOf(keys, place), nodes), 0),
    hasReads: workloads.some(({ hasReads }) => hasReads),
    keysOf: (op) => {
      if (op.process === 'nemesis') return [];
      const place = placeOf(op.process);
      return workloads[place]?.keysOf(op).map((key) => `${place}/${key}`) ?? [];
    },
    checker: 'workloads',
    question: async (ops, limits) => {
      const verdicts: [name: string, verdict: HistoryVerdict][] = [];
      for (const [place, { question }] of workloads.entries()) {
        verdicts.push([names[place] ?? '', await verdictOf(question, opsOf(ops, place), limits)]);
      }
      return combinedVerdict(verdicts);
    },
    plantings: Object.fromEntries(
      workloads.flatMap(({ plantings }, place) =>
        Object.entries(plantings).map(([violation, plant]) => [
          `${violation} (${names[place]})`,
          (ops, choose) => plant(opsOf(ops, place), choose),
        ]),
      ),
    ),
  };
}

async function verdictOf(
  question: RunWorkload['question'],
  ops: readonly Op[],
  limits: HistoryLimits,
): Promise<HistoryVerdict> {
  if (ops.length === 0) return { kind: 'unknown', model: '', reasons: ['its clients performed no operations'] };
  return judgeHistory(ops, { question }, limits);
}

/** The strongest verdict, with the sentences of the workloads that have it. */
function combinedVerdict(verdicts: readonly (readonly [name: string, verdict: HistoryVerdict])[]): HistoryVerdict {
  const kind = strongestVerdict(verdicts.map(([, verdict]) => verdict.kind));
  const having = verdicts.filter(([, verdict]) => verdict.kind === kind);
  const sentences = having.flatMap(([name, verdict]) =>
    (verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence).map((sentence) => `${name}: ${sentence}`),
  );
  const model = verdicts.map(([, verdict]) => verdict.model).join(', ');
  const explanations = having.flatMap(([, verdict]) => verdict.explanations ?? []);
  const rest = { model, ...(explanations.length > 0 && { explanations }) };
  return kind === 'unknown' ? { kind, reasons: sentences, ...rest } : { kind, evidence: sentences, ...rest };
}
