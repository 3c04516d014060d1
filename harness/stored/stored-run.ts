import { statSync } from 'node:fs';
import { type Op, readHistory } from '#checker';
import { OperatingError, readJson, saveMemory } from '#foundation';
import { planOfStored, type RunPlan } from '#harness/plan';
import { upgradeHistory, upgradeObservations, upgradePlan } from '#upgrade';
import type { RunLoss, RunnerRecord, RunObservations } from './run-observations.ts';
import type { RunFiles } from './run-store.ts';

/** A line of a history has about 120 bytes, and the judge needs about three times as much memory for it. */
const historyBytesMin = { large: 24 * 2 ** 20, huge: 64 * 2 ** 20 } as const;

/** Why a replay is not compared with its stored run, as a part of a sentence. */
export const otherVersionText =
  'another version of Ballotproof made the stored run, and its seed gives another run in this one';

/** Reads the plan of a stored run. Only the version is validated, because the harness wrote the file. @throws OperatingError RUN_UNREADABLE */
export function readPlan(files: RunFiles): RunPlan {
  return planOfStored(upgradePlan(planAsStored(files)));
}

/** The content of `plan.json`, which also tells how the other files of the run are to be read. @throws OperatingError RUN_UNREADABLE */
export function planAsStored({ plan, directory }: RunFiles): object {
  const value = readJson(plan);
  if (value === undefined)
    throw new OperatingError('RUN_UNREADABLE', `${directory} is not a run: it has no plan.json.`);
  assertVersion(value, plan, 2);
  return value;
}

/** The history of a stored run, for its judge. @throws OperatingError RUN_UNREADABLE, or HistoryError when it is malformed */
export async function readOps(files: RunFiles): Promise<readonly Op[]> {
  const sizeBytes = statSync(files.history, { throwIfNoEntry: false })?.size ?? 0;
  if (sizeBytes >= historyBytesMin.large) saveMemory(sizeBytes >= historyBytesMin.huge ? 'huge' : 'large');
  return upgradeHistory((await readHistory(files.history)).ops, planAsStored(files));
}

/**
 * The observations of a stored run; null: there is no such file, because the controller was killed before it wrote one.
 * @throws OperatingError RUN_UNREADABLE
 */
export function readObservations(files: RunFiles): RunObservations | null {
  const value = readJson(files.observations);
  if (value === undefined) return null;
  assertVersion1(value, files.observations);
  return upgradeObservations(value, readJson(files.plan) ?? {});
}

/** How the run has lost a node; null: it has not. @throws OperatingError RUN_UNREADABLE */
export function readLoss({ loss }: RunFiles): string | null {
  const value = readJson(loss);
  if (value === undefined) return null;
  assertVersion1(value, loss);
  return (value as RunLoss).sentence;
}

/** Null: there was nothing to record. @throws OperatingError RUN_UNREADABLE */
export function readRunnerRecord({ runner }: RunFiles): RunnerRecord | null {
  const value = readJson(runner);
  if (value === undefined) return null;
  assertVersion1(value, runner);
  return value as RunnerRecord;
}

/** @throws OperatingError RUN_UNREADABLE */
export function assertVersion1(value: unknown, path: string): asserts value is Readonly<{ version: 1 }> {
  assertVersion(value, path, 1);
}

function assertVersion(value: unknown, path: string, newest: number): asserts value is object {
  const version = typeof value === 'object' && value !== null && 'version' in value ? value.version : undefined;
  if (Number.isInteger(version) && Number(version) >= 1 && Number(version) <= newest) return;
  const found = version === undefined ? 'has no version' : `has version ${JSON.stringify(version)}`;
  throw new OperatingError('RUN_UNREADABLE', `${path} ${found}; this ballotproof reads version ${newest}.`);
}
