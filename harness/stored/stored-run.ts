import { OperatingError, readJson } from '#foundation';
import { planOfStored, type RunPlan } from '#harness/plan';
import { upgradePlan } from '#upgrade';
import type { RunLoss, RunnerRecord, RunObservations } from './run-observations.ts';
import type { RunFiles } from './run-store.ts';

/**
 * Reads the plan of a stored run. Only the version is validated, because the harness wrote the file. Its system migrates its own
 * fields of older plans.
 * @throws OperatingError RUN_UNREADABLE
 */
export function readPlan({ plan, directory }: RunFiles): RunPlan {
  const value = readJson(plan);
  if (value === undefined)
    throw new OperatingError('RUN_UNREADABLE', `${directory} is not a run: it has no plan.json.`);
  assertVersion1(value, plan);
  return planOfStored(upgradePlan(value));
}

/**
 * The observations of a stored run; null: there is no such file, because the controller was killed before it wrote one.
 * @throws OperatingError RUN_UNREADABLE
 */
export function readObservations({ observations }: RunFiles): RunObservations | null {
  const value = readJson(observations);
  if (value === undefined) return null;
  assertVersion1(value, observations);
  return value as RunObservations;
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
  const version = typeof value === 'object' && value !== null && 'version' in value ? value.version : undefined;
  if (version === 1) return;
  const found = version === undefined ? 'has no version' : `has version ${JSON.stringify(version)}`;
  throw new OperatingError('RUN_UNREADABLE', `${path} ${found}; this ballotproof reads version 1.`);
}
