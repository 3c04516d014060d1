import { realpathSync } from 'node:fs';
import type { DefinedRunPlan } from '#definitions';
import { orElse, UsageError } from '#foundation';
import { runFiles } from '#harness/run';
import { isSupervised } from '#harness/runner';
import type { ChangedSystem, RepeatableRun } from '#harness/search';
import { plannedSystem, storedSource } from './load-definition.ts';
import { readRun } from './read-run.ts';
import { repeatableDefinedRun } from './repeatable-runs.ts';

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
  const plan = stored.plan as DefinedRunPlan;
  const find = (): string => storedSource(stored.files, plan.system.source);
  const oldSource = given === undefined ? find() : orElse(find, given);
  const source = given ?? oldSource;
  const asked = { environment: plan.environment, set, ...(image !== undefined && { image }) };
  const named = (await plannedSystem(plan, source)).plan(asked, plan.scenario).own.system;
  const fields = {
    name: named.name,
    set: { ...plan.system.set, ...named.set },
    image: named.image ?? plan.system.image,
  };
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
      open: (one) => open({ ...one, system: { ...(one as DefinedRunPlan).system, ...fields } } as DefinedRunPlan),
      changes,
    },
  };
}
