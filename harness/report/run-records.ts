import type { Op } from '#checker';
import { abridged } from '#foundation';
import type { Judgement } from '#harness/judge';
import { loggedNodes, traitsOf } from '#harness/plan';
import { nodeFiles, type RunFiles, type RunObservations, readObservations, readOps } from '#harness/stored';
import { blamedIn } from './cause/moment.ts';
import { type LogEvent, logEvents } from './page/log-events.ts';
import { type PageCrash, type PageData, pageData } from './page/page-data.ts';
import type { PageFailure } from './page/page-failure.ts';
import { type PageLogs, pageLogs } from './page/page-logs.ts';

type Judged = Pick<Judgement, 'plan' | 'facts'>;

/** What a report reads from the files of a run. */
export type RunRecords = Readonly<{
  ops: readonly Op[];
  observations: RunObservations | null;
  blamed: ReadonlySet<number>;
  data: PageData;
  logs: PageLogs | null;
}>;

export async function runRecords(files: RunFiles, judgement: Judged): Promise<RunRecords> {
  const read = {
    ops: await readOps(files),
    observations: readObservations(files),
    blamed: blamedOperations(judgement),
  };
  const data = dataOf(read, judgement, null);
  return { ...read, data, logs: logsOf(files, judgement, { ...read, data }, []) };
}

/** The data and the logs of a page that opens at a failure. The cause needs the logs, so this is a second step. */
export function recordsAt(
  failure: PageFailure | null,
  records: RunRecords,
  { files, judgement, sentence }: Readonly<{ files: RunFiles; judgement: Judged; sentence: string }>,
): Pick<RunRecords, 'data' | 'logs'> {
  if (failure === null) return records;
  const blamed = new Set(failure.blamed.map(({ invokeIndex }) => invokeIndex));
  const data = dataOf({ ...records, blamed }, judgement, failure.view);
  const { atMs } = failure.view;
  const { logs } = records;
  if (logs === null || failure.kind === 'explained') return { data, logs };
  const crash = logs.events.find((one) => one.kind === 'crash' && Math.abs(one.atMs - atMs) < 1);
  if (crash !== undefined) return { data, logs: { ...logs, openAtMs: crash.atMs } };
  // Of a long log, the page must have the lines around this time.
  const event: LogEvent = { kind: 'violation', atMs, text: `The failure: ${abridged(sentence)}` };
  const around = logsOf(files, judgement, records, [event]);
  return { data, logs: around && { ...around, openAtMs: atMs } };
}

function dataOf(
  { ops, observations, blamed }: Omit<RunRecords, 'data' | 'logs'>,
  { plan, facts }: Judged,
  failure: PageData['failure'],
): PageData {
  const nodes = loggedNodes(plan);
  const leaders = observations?.leaders ?? [];
  return pageData(ops, { nodes, windows: facts.windows, blamed, leaders, crashes: crashesOf(facts, nodes), failure });
}

function crashesOf(
  { unexpectedExits, loggedCrashes = [] }: Judged['facts'],
  nodes: readonly string[],
): readonly PageCrash[] {
  const all = [
    ...unexpectedExits
      .filter(({ isStuck }) => isStuck !== true)
      .map(({ node, atNs, status }) => ({
        node,
        atMs: atNs === undefined ? null : atNs / 1e6,
        text: `ended by itself (${status})`,
      })),
    ...loggedCrashes.map(({ node, atMs, line }) => ({ node, atMs, text: `logged a crash in line ${line}` })),
  ];
  return all.flatMap(({ node, atMs, text }) =>
    atMs === null || !nodes.includes(node) ? [] : { node: nodes.indexOf(node), atMs: Math.max(0, atMs), text },
  );
}

function logsOf(
  files: RunFiles,
  { plan, facts }: Judged,
  { ops, observations, data }: Omit<RunRecords, 'logs'>,
  further: readonly LogEvent[],
): PageLogs | null {
  return pageLogs(nodeFiles(files, loggedNodes(plan), observations), {
    events: [...logEvents(ops, data, observations?.leaders ?? []), ...further],
    exits: facts.unexpectedExits,
    isVirtual: traitsOf(plan.environment).isVirtual,
  });
}

/** The positions of the invocations in the violation that the page explains, and zooms to. */
export function blamedOperations({ facts }: Pick<Judgement, 'facts'>): ReadonlySet<number> {
  const [first] = facts.verdicts.flatMap(({ verdict }) => verdict.explanations ?? []);
  return new Set(first === undefined ? [] : blamedIn(first).map(({ invokeIndex }) => invokeIndex));
}
