import { seededRng } from '#foundation';
import { FileRecorder, type RunExecution, startCluster } from '#harness/run';
import {
  assertionRecords,
  exitText,
  type RunObservations,
  relativeTo,
  type StoredRun,
  storeJson,
} from '#harness/stored';
import type { Cluster, FaultInjector, RunningService, SeenSetUp, UnexpectedExit } from '#interfaces';
import { performFaults } from '#nemesis';
import { CommandRuns } from '../commands/command-runs.ts';
import { runTemplate } from './run-template.ts';
import { runWithoutTemplate } from './run-without-template.ts';
import { hasFailed, isSuccess, SetUpServices } from './set-up-services.ts';
import { ignoredFiles, isDriver, type TestCommand } from './test-commands.ts';

const readyTimeoutMs = 20_000;

/** The work of the simulated controller for a set-up. It is that of any run, with test commands in place of clients. */
export async function testSetUp(run: StoredRun, execution: RunExecution): Promise<void> {
  const { plan, stop: signal, observe } = execution;
  const { directory } = run.files;
  const { secrets } = execution.system;
  using services = new SetUpServices(plan.nodes, secrets);
  observe({ kind: 'phase', phase: 'start' });
  await using started = await startSetUp(run, execution, services);
  const cluster = withJobs(started, services);
  const { clock } = cluster;
  using recorder = new FileRecorder(run.files.history, clock, (op) => observe({ kind: 'op', op }), true, secrets);

  observe({ kind: 'phase', phase: 'workload' });
  const rng = seededRng(plan.seed).fork('commands');
  const runs = new CommandRuns<TestCommand>({
    recorder,
    directory,
    variablesOf: (command, number) =>
      services.output.open(command.service.directory, number, { isDriver: isDriver(command) }),
  });
  const surroundings = { cluster, recorder, signal, calm: services.stopFaults.calm, readyTimeoutMs, isVirtual: true };
  const over = new AbortController();
  const serving = services.stopFaults.serve(clock, over.signal);
  const test = { plan, performFaults: () => performFaults(plan, surroundings), clock, signal };
  let progress: Pick<SeenSetUp, 'secondHalf' | 'withoutCommands'>;
  try {
    if (services.commands.length === 0) progress = { withoutCommands: await runWithoutTemplate(services, test) };
    else {
      await runTemplate(services.commands, {
        ...test,
        runs,
        rng,
        endFirstHalf: (halfNs) => services.output.endFirstHalf(halfNs),
      });
      progress = { secondHalf: services.output.secondHalf() };
    }
  } finally {
    over.abort();
    await serving;
  }

  // The stop of the nodes is no part of the test, so what it does to other services does not count.
  observe({ kind: 'phase', phase: 'collect' });
  const spared = services.all.filter(({ name }) => !plan.nodes.includes(name));
  const unexpectedExits = [
    ...cluster.unexpectedExits(),
    ...(await Promise.all(spared.map((one) => crashOf(one, services)))).flat(),
  ];
  const ended = services.all.filter((one) => one.end !== null && services.exitsOf(one).some(isSuccess));
  const deviations = started.deviations?.() ?? [];
  const stopNotes = started.stopNotes?.() ?? [];
  storeJson(run.files.observations, {
    version: 1,
    isInterrupted: signal.aborted,
    steps: null,
    final: { wanted: 0, waitedMs: 0 },
    notReady: null,
    digests: null,
    alarms: [],
    records: assertionRecords(services.output.collect()),
    setUp: {
      commands: services.commands.map(({ service, template, name }) => ({ service: service.name, template, name })),
      ignored: ignoredFiles(services.all),
      ended: ended.map(({ name }) => name),
      overdue: runs.overdue,
      ...progress,
    },
    unexpectedExits,
    ...(deviations.length > 0 && { mishaps: deviations }),
    ...(stopNotes.length > 0 && { stopNotes }),
    recorderLagP99Ms: 0,
    hostClockMovedMs: 0,
    collected: relativeTo(directory, await started.collect(execution.abandon)),
  } satisfies RunObservations);
}

/** Resolves when the set-up is complete. A node is ready whenever it runs. @throws UsageError */
export function startSetUp(run: StoredRun, execution: RunExecution, services: SetUpServices): Promise<Cluster> {
  const isReady = async ({ node }: Readonly<{ node: string }>): Promise<boolean> =>
    services.all.find(({ name }) => name === node)?.life()?.isPaused === false;
  return startCluster(run, { ...execution, system: { ...execution.system, services, isReady } }, execution.stop);
}

/** A node that exits with status 0 is a job that has done its work. That is no crash, and later faults leave it out. */
function withJobs(cluster: Cluster, services: SetUpServices): Cluster {
  const isDone = (node: string): boolean =>
    services.all.some((one) => one.name === node && one.end !== null && !hasFailed(one));
  const faults: FaultInjector = {
    healAll: (signal, noted) => cluster.faults.healAll(signal, noted),
    inject: async (fault, signal, how) => {
      if (!('nodes' in fault) || !fault.nodes.some(isDone)) return cluster.faults.inject(fault, signal, how);
      const nodes = fault.nodes.filter((node) => !isDone(node));
      if (nodes.length > 0) return cluster.faults.inject({ ...fault, nodes }, signal, how);
      const idle = { effective: true, healed: true, isIdle: true, evidence: `${fault.nodes.join(', ')} had ended` };
      return { fault, probe: async () => idle, heal: async () => undefined };
    },
  };
  const { nodes, roles, clock, listen } = cluster;
  return {
    nodes,
    roles,
    clock,
    ...(listen !== undefined && { listen }),
    faults: services.stopFaults.watching(faults),
    connect: (node) => cluster.connect(node),
    status: async () => null,
    digest: async () => null,
    ready: (timeoutMs, signal) => cluster.ready(timeoutMs, signal),
    unexpectedExits: () => cluster.unexpectedExits().filter(({ exit }) => exit === undefined || !isSuccess(exit)),
    collect: (signal) => cluster.collect(signal),
    [Symbol.asyncDispose]: async () => undefined,
  };
}

async function crashOf(service: RunningService, services: SetUpServices): Promise<Omit<UnexpectedExit, 'atNs'>[]> {
  const exit = services.exitsOf(service).find((one) => !isSuccess(one));
  return exit === undefined
    ? []
    : [{ node: service.name, exit, status: exitText(exit), logTail: await service.logTail() }];
}
