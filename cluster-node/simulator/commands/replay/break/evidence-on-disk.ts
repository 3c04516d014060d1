import { readFileSync } from 'node:fs';
import type { JournalClaims } from '#checker';
import { jsonOrNull } from '#foundation';
import type { Evidence } from '../../../counterexample/index.ts';

/** The files of a finished run. `trace`: the path of the trace; null if there is none. */
export type RunRemains = Readonly<{
  journals: readonly JournalClaims[];
  traces: readonly Readonly<{ node: string; trace: string | null }>[];
}>;

/** The votes in the journals of a run, and the picks between two possible values in its traces. */
export function evidenceOnDisk({ journals, traces }: RunRemains): Evidence {
  return {
    votes: journals.flatMap(({ node, records }) =>
      [...records].flatMap((record) => {
        if (record.kind !== 'vote') return [];
        const { instance, round, value } = record;
        return [{ node, instance, round, value }];
      }),
    ),
    brokenPicks: traces.flatMap(({ node, trace }) => (trace === null ? [] : brokenPicksIn(node, trace))),
  };
}

function brokenPicksIn(node: string, path: string): Evidence['brokenPicks'] {
  return readFileSync(path, 'utf8')
    .split('\n')
    .flatMap((line) => (line.includes('"broken"') ? brokenPick(node, line) : []));
}

/** The lines are trusted, because nodes wrote them. Only the last one may be torn, and is then ignored. */
function brokenPick(node: string, line: string): Evidence['brokenPicks'] {
  const { kind, instance, reports, case: pickCase } = (jsonOrNull(line) ?? {}) as Record<string, unknown>;
  if (kind !== 'pick' || pickCase !== 'broken' || !Array.isArray(reports)) return [];
  const reporters = (reports as readonly Readonly<{ from: string }>[]).map(({ from }) => from);
  return [{ node, instance: Number(instance), reporters }];
}
