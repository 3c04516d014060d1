import type { Op } from '#checker';
import type { Judgement } from '#harness/judge';
import { loggedNodes, traitsOf } from '#harness/plan';
import { nodeFiles, type RunFiles, type RunObservations, readObservations, readOps } from '#harness/stored';
import { blamedIn } from './cause/moment.ts';
import { logEvents } from './page/log-events.ts';
import { type PageData, pageData } from './page/page-data.ts';
import { type PageLogs, pageLogs } from './page/page-logs.ts';

/** What a report reads from the files of a run. */
export type RunRecords = Readonly<{
  ops: readonly Op[];
  observations: RunObservations | null;
  blamed: ReadonlySet<number>;
  data: PageData;
  logs: PageLogs | null;
}>;

export async function runRecords(
  files: RunFiles,
  { plan, facts }: Pick<Judgement, 'plan' | 'facts'>,
): Promise<RunRecords> {
  const blamed = blamedOperations({ facts });
  const ops = await readOps(files);
  const observations = readObservations(files);
  const leaders = observations?.leaders ?? [];
  const data = pageData(ops, { nodes: loggedNodes(plan), windows: facts.windows, blamed, leaders });
  const logs = pageLogs(nodeFiles(files, loggedNodes(plan), observations), {
    events: logEvents(ops, data, leaders),
    exits: facts.unexpectedExits,
    isVirtual: traitsOf(plan.environment).isVirtual,
  });
  return { ops, observations, blamed, data, logs };
}

/** The positions of the invocations in the violation that the page explains, and zooms to. */
export function blamedOperations({ facts }: Pick<Judgement, 'facts'>): ReadonlySet<number> {
  const [first] = facts.verdicts.flatMap(({ verdict }) => verdict.explanations ?? []);
  return new Set(first === undefined ? [] : blamedIn(first).map(({ invokeIndex }) => invokeIndex));
}
