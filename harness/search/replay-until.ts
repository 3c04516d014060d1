import { readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError, visibleText } from '#foundation';
import { beginningDifference, changedInputs } from '../run/run-difference.ts';
import { createRun } from '../run/run-store.ts';
import { readSimulationRecord } from '../run/simulation-record.ts';
import { timeStamp } from '../run/time-stamp.ts';
import { environmentNamed, faultsOfPlan } from '../runner/environment-named.ts';
import { sourceCommit } from '../runner/source-commit.ts';
import { superviseRun } from '../runner/supervise-run.ts';
import type { RepeatableRun, SearchPlace } from './plan-search.ts';
import { type Comparison, comparisonLines, isOfOtherVersion, isWholeSimulation } from './replay-simulation.ts';

/** The output of `replay --until --json`. `isSame`: up to that moment it was the stored run. */
export type StoppedReplay = Comparison & Readonly<{ version: 1; untilMs: number; directory: string; isSame: boolean }>;

/**
 * Repeats a simulated run of a definition up to a time of its history. The new directory in `STORE/moments` has the history so far and the
 * files of the nodes. It has no plan, so no command takes it for a run. Null: interrupted. @throws UsageError
 */
export async function replayUntil(
  { files: stored, plan, open }: RepeatableRun,
  { runner, store, untilMs }: Omit<SearchPlace, 'tries'> & Readonly<{ untilMs: number }>,
): Promise<StoppedReplay | null> {
  const moment = `${untilMs / 1000}s`;
  const record = isWholeSimulation(stored) ? readSimulationRecord(stored) : null;
  if (record === null) {
    throw new UsageError(
      '--until does not work for this run: it was interrupted, so it does not repeat. Leave it out.',
    );
  }
  if (isOfOtherVersion(stored))
    runner.say('another version of Ballotproof made the stored run, so its seed gives another run in this one');
  const tooLate = new UsageError(`--until ${moment}: the run had ended by then; give a time of its history.`);
  if (untilMs >= record.simulatedMs) throw tooLate;
  const test = await open(plan);
  await environmentNamed(plan.environment, faultsOfPlan(plan), test.profile);
  const name = `${timeStamp(new Date())}-${plan.seed}-at-${moment}`;
  const source = test.profile.isBundled === true ? undefined : test.profile.source;
  const run = createRun({ storeDirectory: store, plan, source }, 'moments', name);
  const { files } = run;
  let kept: readonly string[] = [];
  try {
    runner.say(`simulating seed ${plan.seed} again, until ${moment}`);
    const signals = { stop: new AbortController().signal, abandon: runner.stop };
    const { reason } = await superviseRun(run, { ...test, ...signals, observe: () => undefined }, untilMs);
    const difference = beginningDifference(stored, files, plan.nodes);
    if (reason.kind !== 'until' && difference === null) throw tooLate;
    const changed = changedInputs(stored, files, await sourceCommit());
    kept = [files.history, files.nodes].map((path) => basename(path));
    return { version: 1, untilMs, directory: files.directory, isSame: difference === null, difference, changed };
  } catch (error) {
    if (runner.stop.aborted) return null;
    throw error;
  } finally {
    const others = readdirSync(files.directory).filter((entry) => !kept.includes(entry));
    for (const entry of kept.length === 0 ? [''] : others) rmSync(join(files.directory, entry), { recursive: true });
  }
}

export function stoppedReplayText({ untilMs, directory, isSame, ...comparison }: StoppedReplay): string {
  const lines = [
    `Stopped at ${untilMs / 1000} s, without a verdict. ${isSame ? 'Up to then it was the same run.' : 'It is not a repetition: it differs from the stored run.'}`,
    ...comparisonLines(comparison),
    `Files: ${directory}`,
    '  history.jsonl, nodes/NAME/node.log and nodes/NAME/data are as they were at that moment.',
  ];
  return visibleText(`${lines.join('\n')}\n`);
}
