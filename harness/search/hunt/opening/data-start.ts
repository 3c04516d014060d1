/** Starts the tested build on the data that the baseline has written. */

import type { RunPlan } from '#harness/plan';
import { readSimulationRecord } from '#harness/stored';
import type { Trial } from '../../lab/laboratory.ts';
import { type BothBuilds, violationsIn } from './both-builds.ts';

/** `reason` continues "not tested, because". `failure`: a run that only the tested build seems to fail. */
export type DataStart = Readonly<{ state: 'kept' | 'lost' | 'untested'; reason?: string; failure?: Trial }>;

export const tooLate: DataStart = untested('the time was too short');

/** `restart` ends all nodes at once, and starts them again. `upgrade` does the same with nodes that begin as the baseline. */
export async function dataStart(
  { upgrade, restart }: Readonly<Record<'upgrade' | 'restart', RunPlan>>,
  builds: BothBuilds,
): Promise<DataStart> {
  const trial = await builds.covered(upgrade);
  if (trial === null) return tooLate;
  const { verdict, sentence } = trial.attempt;
  if (verdict === 'valid' && hasStruck(trial)) return { state: 'kept' };
  if (verdict !== 'invalid') return untested(`its run showed too little: ${sentence.replace(/\.$/, '')}`);
  if (violationsIn(trial).some(({ after }) => after?.length === 0))
    return untested('its run failed while the baseline was still running');
  // On the baseline, this plan is its own restart.
  const old = await builds.baseline(upgrade);
  if (old === null) return { ...tooLate, failure: trial };
  if (old.attempt.verdict !== 'valid') return untested('the baseline does not pass a restart of all its nodes');
  const elsewhere = old.judged && readSimulationRecord(old.judged.files)?.offDisk?.find(({ isState }) => isState);
  if (elsewhere) return untested(`the baseline keeps ${elsewhere.path} outside its data folder`);
  const own = await builds.tested(restart);
  if (own === null || own.attempt.verdict === 'valid') return { state: 'lost', failure: trial };
  const failure = own.attempt.verdict === 'invalid' ? own : trial;
  return { ...untested('this build does not pass its own restart either'), failure };
}

/**
 * Other runs kill no node that has no data folder. If the baseline survives a `kill` of all nodes, it keeps its data elsewhere, and the
 * tested build has to do so too.
 */
export async function startWithoutFolder(kill: RunPlan, builds: BothBuilds): Promise<DataStart> {
  const old = await builds.baseline(kill);
  if (old?.attempt.verdict !== 'valid' || !hasStruck(old)) return untested('the nodes have no data folder');
  const own = await builds.covered(kill);
  return {
    ...untested('the nodes keep their data outside {data}'),
    ...(own?.attempt.verdict === 'invalid' && { failure: own }),
  };
}

export function untested(reason: string): DataStart {
  return { state: 'untested', reason };
}

function hasStruck({ judged }: Trial): boolean {
  return judged?.judgement.facts.windows.some(({ outcome }) => outcome === 'effective') === true;
}
