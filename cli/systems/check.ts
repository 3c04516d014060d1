import { existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { testedDefinition } from '#definitions';
import { NodeLost, shellQuoted, UsageError } from '#foundation';
import { clusterOptions } from '#harness/environments';
import { exitStatus } from '#harness/judge';
import { type PlannedTest, type RunRequest, traitsOf, usualEnvironment } from '#harness/plan';
import { newDirectory, workloadOfRun } from '#harness/run';
import { environmentNamed, timeStamp } from '#harness/runner';
import { type CheckFinding, checkSimulation, checkSystem, simulationCheckOptions } from '#harness/trial';
import { loadDefinition } from '#systems';
import { storeDefault } from '../help-texts.ts';
import { Interrupts } from '../interrupts.ts';
import { say } from '../print.ts';
import { planRuns } from '../run.ts';

/** The options of `systems check` as parsed by commander. */
export type CheckSystemOptions = Readonly<{
  environment?: string;
  workload?: string;
  set?: readonly string[];
  quorums?: string;
  unsafeQuorums?: boolean;
  store: string;
}>;

/** Tries each feature that a run needs once, and prints the findings. Returns the exit status. */
export async function checkSystemCommand(
  source: string,
  { environment: asked, workload: named, set, store, ...quorumOptions }: CheckSystemOptions,
): Promise<number> {
  const loaded = await loadDefinition(source);
  const name = asked ?? usualEnvironment(testedDefinition(loaded));
  const workload = named ?? Object.keys(loaded.definition.workloads)[0] ?? 'register';
  const planned = async (options: RunRequest): Promise<PlannedTest> => {
    const given = { system: source, workload, ...(set !== undefined && { set }), ...quorumOptions };
    const [first] = await planRuns(undefined, { ...given, ...options, environment: name, store, testCount: '1' });
    if (first === undefined) throw new UsageError(`${source} cannot be planned.`);
    return first;
  };
  const withoutFaults = await planned({ nemesis: 'none' });
  const { isVirtual } = traitsOf(name);
  const test = isVirtual ? await planned(simulationCheckOptions(withoutFaults.plan.nodes.length)) : withoutFaults;
  const { plan, profile } = test;
  const environment = await environmentNamed(plan.environment, ['kill'], isVirtual ? profile : {});
  using interrupts = new Interrupts(say, { stopping: 'stopping: removing the nodes' });
  await environment.reach?.(test.system, interrupts.stop);
  const checks = resolve(store, 'checks');
  const created = [checks, resolve(store)].filter((folder) => !existsSync(folder));
  const directory = checkDirectory(checks);
  process.stdout.write(`${profile.title}, workload ${plan.workload}\n`);
  let problems = 0;
  const tell = ({ kind, text }: CheckFinding): void => {
    if (kind === 'problem') problems += 1;
    process.stdout.write(`  ${(kind === 'problem' ? 'PROBLEM' : kind).padEnd(7)}  ${text}\n`);
  };
  if (isVirtual) {
    await checkSimulation({ test, directory, tell }, interrupts.stop);
  } else {
    const parts = { workload: await workloadOfRun(plan, profile), environment, runId: basename(directory) };
    try {
      await checkSystem({ test, directory, tell, ...parts }, interrupts.stop);
    } catch (error) {
      if (!(error instanceof NodeLost)) throw error;
      process.stdout.write(`UNKNOWN: ${error.message}.\n`);
      return exitStatus.unknown;
    }
  }
  if (problems > 0) {
    process.stdout.write(
      `${problems === 1 ? 'One problem' : `${problems} problems`}. The logs of the nodes are in ${directory}\n`,
    );
    return 1;
  }
  rmSync(directory, { recursive: true, force: true });
  for (const folder of created) if (readdirSync(folder).length === 0) rmdirSync(folder);
  const next = [
    'npx ballotproof run',
    plan.workload,
    '--system',
    shellQuoted(source),
    ...(asked === undefined ? [] : ['--environment', plan.environment]),
    ...(set ?? []).map((one) => `--set ${shellQuoted(one)}`),
    ...(quorumOptions.quorums === undefined ? [] : ['--quorums', shellQuoted(quorumOptions.quorums)]),
    ...(quorumOptions.unsafeQuorums === true ? ['--unsafe-quorums'] : []),
    ...(store === storeDefault ? [] : ['--store', shellQuoted(store)]),
    ...clusterOptions().map(shellQuoted),
  ];
  process.stdout.write(`No problems. Next: ${next.join(' ')}\n`);
  return 0;
}

/** Its name is also the id of the containers, so it differs from those in other stores. @throws UsageError */
function checkDirectory(checks: string): string {
  try {
    return newDirectory(checks, `${timeStamp(new Date())}-${process.pid}`);
  } catch (error) {
    throw new UsageError(`cannot create a folder in ${checks}; choose another --store.`, { cause: error });
  }
}
