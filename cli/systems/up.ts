import { fstatSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { testedDefinition } from '#definitions';
import { exitStatus, UsageError } from '#foundation';
import { environmentNamed, removeAllLeftOvers, startWatchdog } from '#harness/cluster';
import { calmCheckOptions, firstOperations } from '#harness/doctor';
import { type PlannedTest, traitsOf, usualEnvironment } from '#harness/plan';
import { planTests, withStartStages } from '#harness/run';
import { NodeFiles } from '#harness/stored';
import type { Cluster, System } from '#interfaces';
import { loadDefinition, loadSystem, settledKeys } from '#systems';
import { Interrupts } from '../interrupts.ts';
import { lookPlace } from '../look-place.ts';
import { say } from '../print.ts';
import { stageText } from '../progress/run-progress.ts';
import { commandProgress } from '../progress/show-progress.ts';
import type { CheckSystemOptions } from './check.ts';
import { CheckFolder } from './check-folder.ts';

export type UpOptions = Pick<CheckSystemOptions, 'environment' | 'workload' | 'set' | 'store'>;

/** What has gone wrong, by the name of a node or of an operation. */
type Failures = Map<string, string>;

const lookEveryMs = 1000;
const looksPerPipeLine = 10;

/** Starts a cluster, shows how to reach it, and removes it at the first signal. Returns the exit status. */
export async function systemUp(source: string, options: UpOptions): Promise<number> {
  const folder = new CheckFolder(options.store);
  const test = await plannedTest(source, options);
  const { plan, system } = test;
  const environment = await environmentNamed(plan.environment);
  using interrupts = new Interrupts(say, { stopping: 'stopping: removing the nodes' });
  const { stop } = interrupts;
  await removeAllLeftOvers({ store: options.store, environment: plan.environment, say });
  const directory = folder.create();
  const failures: Failures = new Map();
  const shown = withStartStages(tolerant(system, failures), (event) => {
    if (event.kind === 'stage') commandProgress().show({ doing: stageText(event) });
  });
  if (traitsOf(plan.environment).hasContainers) shown.onStage?.('image');
  try {
    await using _watchdog = startWatchdog(directory);
    await using cluster = await environment.start(
      shown,
      { runId: basename(directory), directory, seed: plan.seed },
      stop,
    );
    const signal = AbortSignal.any([stop, cluster.lost ?? stop]);
    for (const node of cluster.nodes) print(await nodeLines(node, { system, cluster, directory, failures }));
    const operations = await firstOperations(test, cluster, signal);
    signal.throwIfAborted();
    const width = Math.max(...operations.map(({ f }) => f.length));
    for (const { f, node, shown: text, isOk } of operations)
      print(`${f.padEnd(width)}  ${isOk ? 'ok    ' : 'failed'}  ${node}  ${text}`);
    for (const failure of failures.values()) print(`A run would stop here: ${failure}`);
    // A cas may well find another value each time.
    for (const { f, isOk } of operations) if (!isOk && f !== 'cas') failures.set(f, 'failed');
    print('The cluster stays up until Ctrl-C.');
    commandProgress().show({ doing: 'the cluster is up' });
    await stayUp(cluster, failures, signal);
    cluster.lost?.throwIfAborted();
  } catch (error) {
    if (!stop.aborted || interrupts.abandon.aborted) throw error;
  }
  if (failures.size === 0) folder.remove(directory);
  else say(`The nodes are removed. Their logs stay in ${directory}`);
  return failures.size === 0 ? 0 : exitStatus.usage;
}

/** @throws UsageError */
async function plannedTest(
  source: string,
  { environment: asked, workload, set, store }: UpOptions,
): Promise<PlannedTest> {
  if (asked !== undefined && (traitsOf(asked).isVirtual || traitsOf(asked).isRemote === true))
    throw new UsageError(`"systems up" needs nodes that your tools can reach; use --environment docker or process.`);
  const settled = await settledKeys(source, lookPlace({ environment: asked, store }));
  const loaded = await loadDefinition(source, { settled });
  const [test] = planTests(await loadSystem(source, settled), {
    ...calmCheckOptions,
    environment: asked ?? usualEnvironment(testedDefinition(loaded)),
    workload: workload ?? Object.keys(loaded.definition.workloads)[0] ?? 'register',
    seed: '1',
    ...(set !== undefined && { set }),
  });
  if (test === undefined) throw new UsageError(`${source} cannot be planned.`);
  return test;
}

/** A node with an open port is worth trying, even if it is not ready or fails its first operations. */
function tolerant(system: System, failures: Failures): System {
  return {
    ...system,
    goesOnAfter: (failure, node) => {
      const isOpen = 'stage' in failure && failure.stage === 'readiness';
      if (isOpen) failures.set(node, failure.message);
      return isOpen;
    },
    prepare: async (at, signal) => {
      if (failures.size > 0) return;
      await system.prepare?.(at, signal).catch((error: unknown) => {
        if (!(error instanceof UsageError)) throw error;
        failures.set('', error.message);
      });
    },
  };
}

async function nodeLines(
  node: string,
  {
    system,
    cluster,
    directory,
    failures,
  }: Readonly<{ system: System; cluster: Cluster; directory: string; failures: Failures }>,
): Promise<string> {
  const { command = null, givenPorts = [] } = system.launch?.(node) ?? {};
  const { host = cluster.addressOf?.(node).client.host, ports = givenPorts.map(({ port }) => port) } =
    (await cluster.listening?.(node)) ?? {};
  const names = new Map(givenPorts.flatMap(({ port, name }) => (name === '' ? [] : [[port, ` (${name})`] as const])));
  const addresses = [...new Set(ports)].map((port) => `${host}:${port}${names.get(port) ?? ''}`);
  const indent = ' '.repeat(node.length);
  return [
    `${node}  ${failures.has(node) ? 'not ready' : 'ready'}  ${addresses.join(', ')}`,
    ...(command === null ? [] : [`${indent}  command: ${command}`]),
    `${indent}  log: ${new NodeFiles(join(directory, 'nodes', node)).log}`,
  ].join('\n');
}

/** Keeps the logs up to date, and reports each exit. */
async function stayUp(cluster: Cluster, failures: Failures, signal: AbortSignal): Promise<void> {
  const output = fstatSync(process.stdout.fd);
  let told = 0;
  for (let look = 1; !signal.aborted; look++) {
    for (const node of cluster.nodes) await cluster.logTail?.(node);
    for (const { node, status, logTail } of cluster.unexpectedExits().slice(told)) {
      told += 1;
      failures.set(node, status);
      print(`${node} ${status}${logTail === '' ? '.' : `. Its log ends with: ${logTail.replaceAll('\n', ' / ')}`}`);
    }
    // Only a write shows that the reader of a pipe has gone.
    if (look % looksPerPipeLine === 0 && (output.isFIFO() || output.isSocket())) print('The cluster is still up.');
    await delay(lookEveryMs, undefined, { signal }).catch(() => undefined);
  }
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
