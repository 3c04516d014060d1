import { mkdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { orElse } from '#foundation';
import { storeCopy } from '#harness/stored';
import type { System } from '#interfaces';
import { outsidePath, type SimulationEnd, type SimulationRequest } from '#simulator';
import { onceTimeoutMs } from '../once/finish-once.ts';
import { onceKey } from '../once/once-key.ts';
import { type OnceResult, OnceResults, stampOf } from '../once/once-results.ts';
import { onceVariable } from './control-once.ts';
import { runSupervisor, type SupervisorWatch } from './run-supervisor.ts';

/** `planFile`: the controller finds its system with it. */
type Run = Readonly<{ system: System; planFile: string }>;

type Result = OnceResult & Readonly<{ directory: string; end: SimulationEnd }>;

class FailedStep extends Error {
  readonly end: SimulationEnd;

  constructor(end: SimulationEnd) {
    super();
    this.end = end;
  }
}

const results = new OnceResults<Result>();

/**
 * Runs a simulation whose nodes begin with the results of `once`. Each step has a simulation of its own with a fixed seed, so a replay gets
 * the same bytes again. The files that it has read count as inputs of the run. If it fails, its end and its messages are those of the run.
 */
export async function superviseWithOnce(
  request: SimulationRequest,
  watch: SupervisorWatch,
  run: Run,
): Promise<SimulationEnd> {
  const firstData: Record<string, string> = {};
  const ends: SimulationEnd[] = [];
  const withInputs = (end: SimulationEnd): SimulationEnd => ({
    ...end,
    files: [...new Set([...ends, end].flatMap(({ files }) => files))].toSorted(),
    seen: [...new Set([...ends, end].flatMap(({ seen = [] }) => seen))],
    nodeFiles: [...new Set([...ends, end].flatMap(({ nodeFiles = [] }) => nodeFiles))],
    ...(end.serverFiles !== undefined && {
      serverFiles: {
        ...end.serverFiles,
        withHelpers: [...end.serverFiles.withHelpers, ...ends.flatMap(({ nodeFiles = [] }) => nodeFiles)],
      },
    }),
    ...(ends.some(({ listings }) => listings !== undefined) && {
      listings: Object.fromEntries([...ends, end].flatMap(({ listings = {} }) => Object.entries(listings))),
    }),
    ...(ends.some(({ fileTimes }) => fileTimes !== undefined) && {
      fileTimes: Object.fromEntries([...ends, end].flatMap(({ fileTimes = {} }) => Object.entries(fileTimes))),
    }),
  });
  for (const [key, nodes] of Map.groupBy(run.system.nodes, (node) => onceKey(run.system, node))) {
    const [first] = nodes;
    if (key === null || first === undefined) continue;
    const own = stepRequest(request, first, run.system);
    try {
      const { directory, end } = await results.get(JSON.stringify([key, own]), (folder) =>
        simulateStep({ ...own, directory: folder }, watch, run),
      );
      ends.push(end);
      for (const node of nodes) firstData[node] = join(directory, 'nodes', first);
    } catch (error) {
      if (error instanceof FailedStep) return withInputs(error.end);
      throw error;
    }
  }
  return withInputs(await runSupervisor({ ...request, firstData }, watch));
}

/** It has nothing that differs between the runs of a hunt. */
function stepRequest(request: SimulationRequest, node: string, system: System): Omit<SimulationRequest, 'directory'> {
  const { networks, memoryBytes = {}, earlierFiles = {}, controller } = request;
  const { logBytes, clockStepNs, folders, shown, sources, prepared, trace, secrets } = request;
  const ofNode = <Value>(all: Readonly<Record<string, Value>>): Record<string, Value> =>
    Object.fromEntries(Object.entries(all).filter(([name]) => name === node));
  const variables = Object.entries(controller.env).filter(([name]) => !/^BALLOTPROOF_(?:WARNED|UPGRADE)$/.test(name));
  return {
    seed: 1,
    // No time in its result may lie in the future of the run.
    epochSeconds: request.epochSeconds - Math.ceil(onceTimeoutMs(system) / 1000),
    nodes: [node],
    ...(networks !== undefined && { networks: ofNode(networks) }),
    memoryBytes: ofNode(memoryBytes),
    controller: {
      file: controller.file,
      args: controller.args.map((word) => word.replace(/^(--random-seed)=.*/, '$1=1')),
      env: { ...Object.fromEntries(variables), [onceVariable]: node },
    },
    fileTimes: request.fileTimes,
    packsData: true,
    listsSeen: true,
    untilNs: null,
    logBytes,
    clockStepNs,
    folders,
    shown,
    sources,
    prepared,
    trace,
    secrets,
    earlierFiles,
  };
}

/** @throws FailedStep */
async function simulateStep(request: SimulationRequest, watch: SupervisorWatch, { planFile }: Run): Promise<Result> {
  const { directory, folders } = request;
  const planCopy = join(directory, basename(planFile));
  mkdirSync(join(directory, 'nodes'));
  storeCopy(planFile, planCopy);
  const failures: unknown[] = [];
  const abandon = AbortSignal.any([watch.stop, watch.abandon]);
  const end = await runSupervisor(request, {
    ...watch,
    abandon,
    onMessage: (message) => failures.push(message),
    staysWarm: () => failures.length === 0,
  });
  abandon.throwIfAborted();
  for (const failure of failures) watch.onMessage(failure);
  const { reason, files, seen = [] } = end;
  if (failures.length > 0 || !(reason.kind === 'exited' && 'code' in reason.exit && reason.exit.code === 0))
    throw new FailedStep(end);
  const beganMs = statSync(planCopy).ctimeMs;
  const inputs = new Map<string, string>();
  for (const inside of new Set([...files, ...seen])) {
    const path = outsidePath(inside, folders);
    const status = orElse(() => statSync(path), null);
    if (status?.isFile() === true && status.ctimeMs > beganMs) inputs.set(path, 'it has changed during the step');
    else if (status?.isDirectory() !== true || files.includes(inside)) inputs.set(path, stampOf(path));
  }
  return { directory, end, inputs };
}
