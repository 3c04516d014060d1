import { realpathSync } from 'node:fs';
import type { DefinedRunPlan } from '#definitions';
import { orElse, UsageError } from '#foundation';
import { isSupervised } from '#harness/cluster';
import { knownBugs } from '#harness/nightly';
import { partialResults } from '#harness/report';
import { type ChangedSystem, failedAssertions, type RepeatableRun, refuseOtherArchitecture } from '#harness/search';
import { type RunFiles, runFiles } from '#harness/stored';
import { plannedSystem, storedSource } from './load-definition.ts';
import { readRun } from './read-run.ts';
import { repeatableDefinedRun } from './repeatable-runs.ts';
import { retestedPlan, type StoredFailure } from './retested-plan.ts';

/** The options that name a new program. `set`: `key=value` each. */
export type SystemChange = Readonly<{ system?: string; set?: readonly string[]; image?: string }>;

/** A stored simulated run of a definition, and its system after a change. @throws UsageError; OperatingError RUN_UNREADABLE */
export async function retestedSystems(
  directory: string,
  { system: given, set = [], image }: SystemChange,
): Promise<Readonly<{ run: RepeatableRun; changed: ChangedSystem }>> {
  const stored = readRun(runFiles(realpathSync(directory))); // a link such as `latest` may move
  if (!isSupervised(stored))
    throw new UsageError(
      `retest needs a run of a definition with --environment sim, and ${directory} is none. Use "replay" or "hunt".`,
    );
  refuseOtherArchitecture(stored.files, 'retest');
  const plan = stored.plan as DefinedRunPlan;
  const find = (): string => storedSource(stored.files, plan.system.source);
  const oldSource = given === undefined ? find() : orElse(find, given);
  const source = given ?? oldSource;
  const asked = { environment: plan.environment, set, ...(image !== undefined && { image }) };
  const system = await plannedSystem(plan, source);
  const { own, consistency, delivery } = system.plan(asked, plan.scenario);
  const named = own.system;
  const now = { system: named, consistency, delivery };
  const failure = storedFailure(stored.files);
  const repeatable = (from: string): RepeatableRun => repeatableDefinedRun({ ...stored, plan }, from);
  const { open } = repeatable(source);
  const changes = [
    ...Object.entries(named.set).flatMap(([key, value]) =>
      plan.system.set[key] === value ? [] : `--set ${key}=${value}`,
    ),
    ...(named.name === plan.system.name ? [] : [`--system ${source}`]),
  ];
  return {
    run: repeatable(oldSource),
    changed: {
      open: (one) => open(retestedPlan(one as DefinedRunPlan, now, failure)),
      changes,
      known: knownBugs(system),
    },
  };
}

function storedFailure(files: RunFiles): StoredFailure {
  const { alarms = [], verdicts = [] } = partialResults(files).facts ?? {};
  return {
    alarms,
    assertions: failedAssertions(files),
    isOfHistory: verdicts[0]?.verdict.kind === 'invalid',
  };
}
