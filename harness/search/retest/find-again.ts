/** A failure from another architecture cannot be repeated, because another binary makes another run. So `replay` looks for it. */

import { architectureText, counted, oneScreen } from '#foundation';
import type { Told } from '#harness/judge';
import { type RunPlan, simulatedWith, withPortableHolds } from '#harness/plan';
import { codePart, failureWords, readResults, removeRun } from '#harness/report';
import { runFiles } from '#harness/stored';
import type { Place } from '#interfaces';
import { otherFailuresParts, runParts, shortLine, verdictParts } from '../lab/answer-parts.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { laterSeed } from '../lab/later-seed.ts';
import type { SearchContext } from '../lab/plan-search.ts';
import { readPlaces } from '../lab/reached-places.ts';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import { placeKey } from '../lab/retest-demands.ts';
import type { Attempt } from '../lab/search.ts';
import { servedAttempt } from '../lab/served-attempt.ts';
import { readShortPlan } from '../lab/short-plan.ts';
import { type SideFailure, SideFailures } from '../lab/side-failures.ts';
import { attemptText, outcomeOf, type Tally, tallyOf } from '../lab/tally.ts';
import {
  type Comparison,
  comparisonLines,
  type ReplayedSimulation,
  replaySimulation,
} from '../replay/replay-simulation.ts';
import { hasPlaces, withLocalPlaces } from './local-places.ts';
import { type NamedPlan, planBeforeShrinking, retestPlans } from './retest-plans.ts';

/** The output of `replay --json` for a failing run from another architecture. Its comparison is that of two runs of `found`. */
export type FoundAgain = ReplayedSimulation &
  Readonly<{
    /** That of the stored run. */
    architecture: string;
    storedSentence: string;
    storedExitWords?: Told['exitWords'];
    /** The local run with the same failure; null: there is none. `plan`: in words. `repeats` null: its second run was interrupted. */
    found: Readonly<{
      sentence: string;
      exitWords?: Told['exitWords'];
      directory: string;
      plan: string;
      seed: number;
      repeats: boolean | null;
    }> | null;
    /** The first run of each other kind of failure. Absent: none. */
    otherFailures?: readonly SideFailure[];
  }>;

export const usualFindingTries = 20;
/** The explained steps are short and fail often, so they get this many runs before the other plans get any. */
const firstOfExplained = 4;
const whyAside = 'It came up in the search for the stored failure, and may be another bug.';

/** Runs the explained steps and the plans of `retest` under several seeds, until one has the failure of `run`. @throws UsageError */
export async function findAgain(run: RepeatableRun, architecture: string, place: SearchContext): Promise<FoundAgain> {
  const { runner, store, tries } = place;
  const [there, here] = [architectureText(architecture), architectureText(process.arch)];
  const say = (line: string): void => runner.say(shortLine(line));
  say(`the stored run was made on ${there}, and this machine is ${here}. Another binary makes another run.`);
  say(`looking for the same failure with the local build for ${here}, in up to ${counted(tries, 'run')}`);
  const wanted = await storedFailure(run.files);
  using lab = new Laboratory({ runner, store });
  const attempts: Attempt[] = [];
  const aside = new SideFailures();
  const local: Place[] = [];
  const met = new Set<string>();
  const stored = readPlaces(run.files).map((reached) => reached.place);
  let found: Readonly<{ name: string; plan: RunPlan; directory: string } & Told> | null = null;
  for (const { name, plan: planned, turn } of seededPlans(run, tries)) {
    const plan = withLocalPlaces(planned, { stored, local, hasStruck: (one) => met.has(placeKey(one)) }, turn);
    runner.show?.({ doing: `run ${attempts.length + 1} of up to ${tries}: ${name}` });
    const open = async () => simulatedWith(await run.open(plan), { listsPlaces: hasPlaces(plan) && 'calls' });
    const trial = await lab.run(plan, open, { mustStart: attempts.length === 0 });
    const ended = await servedAttempt(trial);
    if (trial === null || ended === null) break;
    const { sentence, exitWords, directory } = ended;
    const files = trial.judged?.files ?? null;
    const isSame = files !== null && outcomeOf(ended, wanted) === 'same';
    const kept = isSame || aside.addOthers(ended, [], whyAside) ? directory : null;
    attempts.push({ ...trial.attempt, directory: kept });
    say(`${name}, seed ${plan.seed}: ${attemptText(ended, wanted)}`);
    local.push(...(files === null ? [] : readPlaces(files).map((reached) => reached.place)));
    for (const key of ended.met ?? []) met.add(key);
    lab.settle(directory, kept !== null);
    if (isSame) found = { name, plan, directory: files.directory, sentence, exitWords };
    if (isSame) break;
  }
  const tally = tallyOf(attempts, wanted);
  const { repeats, ...comparison } =
    found === null ? { repeats: null, difference: null, changed: [] } : await secondRun(run, found, place);
  const original = readResults(run.files);
  return {
    version: 1,
    verdict: tally.same + tally.other > 0 ? 'invalid' : 'unknown',
    sentence: `not a repetition: the stored run was made on ${there}, and ${outcomeText(tally, runner.stop.aborted)}`,
    tally,
    runs: attempts,
    isSame: false,
    ...comparison,
    architecture,
    storedSentence: original.sentence,
    storedExitWords: original.exitWords,
    found: found && {
      sentence: found.sentence,
      exitWords: found.exitWords,
      directory: found.directory,
      plan: found.name,
      seed: found.plan.seed,
      repeats,
    },
    ...(aside.all.length > 0 && { otherFailures: aside.all }),
  };
}

export function foundAgainText({ verdict, sentence, storedSentence, found, ...more }: FoundAgain): string {
  const stored = {
    label: 'Stored',
    items: [failureWords({ sentence: storedSentence, exitWords: more.storedExitWords }).what],
  };
  const head = [...verdictParts(verdict, { head: sentence }), stored];
  const others = otherFailuresParts(more.otherFailures);
  if (found === null) {
    const remedy = 'That does not show that the failure is gone. Raise --tries, or use "hunt".';
    return oneScreen([[...head, ...others, { label: 'To do', items: [remedy] }]]);
  }
  const failure = failureWords(found);
  const how = `The local run has ${found.plan}, and seed ${found.seed}. ${repetitionText(found.repeats)}`;
  return oneScreen([
    [...head, { label: 'Local', items: [failure.what] }, codePart(failure)],
    [{ items: [how] }, { items: comparisonLines(more), itemsMin: 3 }, ...others],
    runParts(found.directory),
  ]);
}

/** Each plan has its own seed first, because a similar program often makes a similar run. `turn` counts the runs of that plan. */
function seededPlans(
  { files, plan }: RepeatableRun,
  count: number,
): readonly (NamedPlan & Readonly<{ turn: number }>)[] {
  const short = readShortPlan(files, plan);
  const explained = short === null ? [] : [{ name: 'the explained steps', plan: withPortableHolds(short) }];
  const round = retestPlans(plan, planBeforeShrinking(files)).flatMap((named) => [named, ...explained]);
  const times = (length: number, plans: readonly NamedPlan[]) => Array.from({ length }, () => plans).flat();
  const order = [...times(firstOfExplained, explained), ...times(count, round)].slice(0, count);
  return order.map((named, at) => {
    const turn = order.slice(0, at).filter((earlier) => earlier === named).length;
    return { ...named, turn, ...(turn > 0 && { plan: { ...named.plan, seed: laterSeed(named.plan, at) } }) };
  });
}

/** Replays the run that was found, as its user will. */
async function secondRun(
  run: RepeatableRun,
  { plan, directory }: Readonly<{ plan: RunPlan; directory: string }>,
  place: SearchContext,
): Promise<Comparison & Readonly<{ repeats: boolean | null }>> {
  const open = async (one: RunPlan) => simulatedWith(await run.open(one), { repeats: directory });
  const local = { ...run, files: runFiles(directory), plan, open };
  const { runs, isSame, difference, changed } = await replaySimulation(local, { ...place, tries: 1 });
  for (const again of runs) removeRun(again.directory, place.runner.say);
  return { repeats: runs.length === 0 ? null : isSame, difference, changed: isSame ? [] : changed };
}

function outcomeText({ tries, same, other, unknown }: Tally, isInterrupted: boolean): string {
  const build = `the local build for ${architectureText(process.arch)}`;
  if (same > 0) return `${build} fails in the same way`;
  const notes = [
    ...(other === 0 ? [] : [`${other} failed in another way`]),
    ...(unknown === 0 ? [] : [`${unknown} ended unknown`]),
    ...(isInterrupted ? ['interrupted'] : []),
  ];
  return [`its failure did not come back in ${counted(tries, 'run')} of ${build}`, ...notes].join('; ');
}

function repetitionText(repeats: boolean | null): string {
  if (repeats === null) return 'An interrupt has stopped its second run.';
  return repeats
    ? 'It repeats exactly, so give it to "replay", "shrink" and "retest".'
    : 'It does not repeat: a second run of it differed.';
}
