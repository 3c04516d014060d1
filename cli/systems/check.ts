import { basename } from 'node:path';
import { declaresMembers, type LoadedDefinition, storedSetting, testedDefinition } from '#definitions';
import { counted, exitStatus, NodeLost, shellQuoted, toCopy, UsageError } from '#foundation';
import { environmentNamed } from '#harness/cluster';
import {
  type CheckFinding,
  calmCheckOptions,
  checkDeclarations,
  checkSimulation,
  checkSystem,
  type Declarations,
  TimeTrial,
  TrialRuns,
} from '#harness/doctor';
import { workloadOfRun } from '#harness/judge';
import {
  askedRate,
  clusterOptions,
  type PlannedTest,
  type RunRequest,
  traitsOf,
  usualEnvironment,
} from '#harness/plan';
import { planTests } from '#harness/run';
import type { NodesInRoles } from '#interfaces';
import { exposedNodes } from '#nemesis';
import { loadDefinition, loadSystem, settledKeys } from '#systems';
import { storeDefault } from '../help-texts.ts';
import { lookPlace } from '../look-place.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { CheckFolder } from './check-folder.ts';
import { CheckReport } from './check-report.ts';

/** The options of `systems check` as parsed by commander. */
export type CheckSystemOptions = Readonly<{
  environment?: string;
  workload?: string;
  set?: readonly string[];
  quorums?: string;
  unsafeQuorums?: boolean;
  store: string;
  json?: boolean;
}>;

/** Tries each feature that a run needs and all that the definition declares, and prints the findings. Returns the exit status. */
export async function checkSystemCommand(
  source: string,
  { environment: asked, workload: named, set, store, json = false, ...quorumOptions }: CheckSystemOptions,
): Promise<number> {
  const folder = new CheckFolder(store);
  const settled = await settledKeys(source, { ...lookPlace({ environment: asked, store }), showsKeys: true });
  const loaded = await loadDefinition(source, { settled });
  const name = asked ?? usualEnvironment(testedDefinition(loaded));
  const workload = named ?? Object.keys(loaded.definition.workloads)[0] ?? 'register';
  const rate = checkRate(loaded.definition.load?.rate);
  const planned = async (options: RunRequest): Promise<PlannedTest> => {
    const given = { workload, rate, seed: '1', ...(set !== undefined && { set }), ...quorumOptions };
    const [first] = planTests(await loadSystem(source, settled), { ...given, ...options, environment: name });
    if (first === undefined) throw new UsageError(`${source} cannot be planned.`);
    return first;
  };
  const withoutFaults = await planned(calmCheckOptions);
  const { isVirtual } = traitsOf(name);
  const without = loaded.definition.hunt?.without ?? [];
  const test = isVirtual ? await planned(simulationCheckOptions(withoutFaults.plan, without)) : withoutFaults;
  const { plan, profile } = test;
  const environment = await environmentNamed(plan.environment, ['kill'], isVirtual ? profile : {});
  using runner = terminalRunner(store, { stopping: 'stopping: removing the nodes', isQuiet: true });
  await environment.reach?.(test.system, runner.stop);
  const directory = folder.create();
  using report = new CheckReport(`${profile.title}, workload ${plan.workload}`, { json });
  const tell = (finding: CheckFinding): void => report.add(finding);
  const runs = new TrialRuns(directory, tell, runner);
  const clients = await workloadOfRun(plan, profile);
  const times = new TimeTrial({ test, workload: clients, plan: planned, without });
  // Only an ordinary run has invariant checks, and shows a violation at the start.
  const hasRun = isVirtual
    ? await checkSimulation(test, planned, runs, times)
    : (await runs.run(test)).judgement.facts.final !== null;
  if (!isVirtual && (hasRun || report.count('violation') === 0)) {
    const parts = { workload: clients, environment, times, runId: basename(directory) };
    runner.show?.({ doing: 'trying the clients, and measuring the recovery' });
    try {
      await checkSystem({ test, directory, tell, ...parts }, runner.stop);
    } catch (error) {
      if (!(error instanceof NodeLost)) throw error;
      report.end([{ items: [`UNKNOWN: ${error.message}.`] }], { unknown: error.message });
      return exitStatus.unknown;
    }
  }
  if (hasRun) {
    const declared = declarationsOf(loaded, {
      environment: name,
      workload,
      isOnlyWorkload: named !== undefined,
      set: set ?? [],
    });
    await checkDeclarations(declared, planned, runs);
    runs.tellSum();
    declared.leftOut.forEach(tell);
  }
  const proposal = times.conclude(tell);
  const violations = report.count('violation');
  const problems = report.count('problem');
  const unseen = report.count('unseen');
  if (violations + problems + unseen > 0 || !hasRun) {
    const sums = [
      ...(violations === 0 ? [] : [counted(violations, 'violation')]),
      ...(problems === 0 ? [] : [counted(problems, 'problem')]),
      ...(unseen === 0 ? [] : [`${counted(unseen, 'declaration')} not seen at work`]),
    ];
    report.end(
      [
        proposal,
        { items: [`${sums.join(', ') || 'The first run did not end'}. The files have the logs of the nodes.`] },
        toCopy('Files', directory),
      ],
      { times: times.times, directory },
    );
    return violations + problems > 0 ? exitStatus.invalid : exitStatus.unknown;
  }
  folder.remove(directory);
  const next = [
    'npx ballotproof hunt',
    '--system',
    shellQuoted(source),
    ...(asked === undefined ? [] : ['--environment', plan.environment]),
    ...(set ?? []).map((one) => `--set ${shellQuoted(storedSetting(one, loaded.definition))}`),
    ...(quorumOptions.quorums === undefined ? [] : ['--quorums', shellQuoted(quorumOptions.quorums)]),
    ...(quorumOptions.unsafeQuorums === true ? ['--unsafe-quorums'] : []),
    ...(store === storeDefault ? [] : ['--store', shellQuoted(store)]),
    ...clusterOptions().map(shellQuoted),
  ];
  report.end([proposal, { items: ['No problems.'] }, toCopy('Next', next.join(' '))], { times: times.times });
  return 0;
}

/** `workload`: the one that is tried anyway. `isOnlyWorkload`: the user has named it. */
type Asked = Readonly<{ environment: string; workload: string; isOnlyWorkload: boolean; set: readonly string[] }>;

/** What `systems check` tries of a definition, and a finding for each declaration that it leaves out. */
function declarationsOf(
  loaded: LoadedDefinition,
  { environment, workload, isOnlyWorkload, set }: Asked,
): Declarations & Readonly<{ leftOut: readonly CheckFinding[] }> {
  const { upgrade, versions, quorums, changeQuorums, deduplicates = false, hunt, settings } = loaded.definition;
  const offer = testedDefinition(loaded).plan({ environment, workload, set }, 'register');
  const isSet = (key: string): boolean => set.some((one) => one.startsWith(`${key}=`)) || Boolean(settings?.[key]);
  const workloads = isOnlyWorkload ? [] : offer.workloads.filter((name) => name !== workload);
  const faults = new Set([
    ...Object.keys({ ...offer.actions, ...offer.customFaults }),
    ...(declaresMembers(loaded.definition) ? ['remove-member', 'replace-member'] : []),
    ...(upgrade !== undefined || (versions !== undefined && isSet('upgrade')) ? ['upgrade'] : []),
    // Without "quorums", only the options of a run can say what changes.
    ...(changeQuorums === undefined || quorums === undefined ? [] : ['quorum-change']),
  ]);
  const isWanted = (name: string): boolean => hunt?.without?.includes(name) !== true;
  const leftOut = [
    ...[...workloads, ...faults].flatMap((name) => (isWanted(name) ? [] : `${name}: "hunt.without" names it`)),
    ...(versions === undefined || isSet('version') ? [] : ['versions: name one with --set version=NUMBER']),
  ];
  return {
    workloads: workloads.filter(isWanted),
    faults: [...faults].filter(isWanted),
    deduplicates,
    leftOut: leftOut.map((text) => ({ kind: 'skipped', text })),
  };
}

const rateMax = 40;

/** The rate of the runs. It follows `load.rate` of the definition, up to a limit that keeps the check short. */
function checkRate(declared: string = 'max'): string {
  const rate = askedRate(declared);
  return String(rate === 'max' ? rateMax : Math.min(rate, rateMax));
}

/** A short run with a kill and, if there are links to cut, a partition. `without`: faults that the system need not survive. */
function simulationCheckOptions(cluster: NodesInRoles, without: readonly string[]): RunRequest {
  const faults = (cluster.nodes.length > 1 ? ['kill', 'partition'] : ['kill']).filter(
    (kind) => !without.includes(kind) && exposedNodes(cluster, { kind }).length > 0,
  );
  const nemesisInterval = String(8 / Math.max(1, faults.length));
  return { nemesis: faults.join(',') || 'none', nemesisInterval, timeLimit: '8' };
}
