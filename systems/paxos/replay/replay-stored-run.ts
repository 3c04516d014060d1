import { readHistory } from '#checker';
import { UsageError } from '#foundation';
import { exitStatus } from '#harness/judge';
import { nodeFiles, type RunFiles, readObservations, runFiles } from '#harness/run';
import { type DiagramOptions, parseDiagramOptions } from '../diagram/diagram-options.ts';
import { drawDiagram } from '../diagram/draw-diagram.ts';
import { realRunEvents } from '../diagram/real-run-events.ts';
import type { PaxosRunPlan } from '../plan/paxos-run-plan.ts';
import { readPaxosPlan } from '../plan/stored-paxos-plan.ts';
import { replayRun, replayText } from './index.ts';
import { replaySimulatedRun } from './simulated/replay-simulated-run.ts';

export type StoredReplayOptions = DiagramOptions & Readonly<{ json?: boolean }>;

/**
 * Repeats a stored run. A run of the simulator is repeated as a whole. For processes and containers, each node gets its
 * recorded inputs again; exit status 0 if every node did the same, otherwise 2. @throws UsageError
 */
export async function replayStoredRun(directory: string, options: StoredReplayOptions): Promise<number> {
  const before = runFiles(directory);
  const plan = readPaxosPlan(before);
  const isJson = options.json === true;
  if (plan.environment === 'sim') {
    return replaySimulatedRun({ before, plan }, parseDiagramOptions(options, plan.nodes), isJson);
  }
  const drawn = await drawInstance(before, plan, options);
  const replay = replayRun(before, plan);
  process.stdout.write(isJson ? `${JSON.stringify(replay)}\n` : `${drawn.join('')}${replayText(replay)}`);
  return replay.isSame ? exitStatus.valid : exitStatus.unknown;
}

/** The messages of an instance, if the options ask for one. Other parts of a run of real nodes have no diagram. @throws UsageError */
async function drawInstance(
  files: RunFiles,
  plan: PaxosRunPlan,
  options: StoredReplayOptions,
): Promise<readonly string[]> {
  const { until, around, svg, all } = options;
  const asked = Object.entries({ until, all, around, svg }).find(([, value]) => value !== undefined)?.[0];
  if (asked === undefined) return [];
  const request = parseDiagramOptions(options, plan.nodes);
  if (request.around?.kind !== 'instance' || until !== undefined || all !== undefined) {
    throw new UsageError(
      `--${asked} works only for runs of the simulator; ${files.directory} ran on real nodes, which have diagrams of single instances: --around 3. Use "shrink" to turn an invalid run into a scenario.`,
    );
  }
  const { instance } = request.around;
  const { ops } = await readHistory(files.history);
  const { events } = realRunEvents(plan, nodeFiles(files, plan.nodes, readObservations(files)), { instance, ops });
  const title = `${plan.scenario}, instance ${instance}`;
  return drawDiagram(events, request, { names: plan.nodes, title }).map((line) => `${line}\n`);
}
