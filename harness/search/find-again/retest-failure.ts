/** `retest` of a stored run takes the best evidence that there is: the old program in the simulator, a test file, or a rate on real nodes. */

import { counted, errorLine, UsageError } from '#foundation';
import { simulatedWith, YamlValue } from '#harness/plan';
import { readSimulationRecord } from '#harness/stored';
import { Laboratory } from '../lab/laboratory.ts';
import { neededPasses } from '../lab/needed-passes.ts';
import { readRealTries } from '../lab/real-tries.ts';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import { outcomeOf, tallyOf } from '../lab/tally.ts';
import { otherArchitecture } from '../replay/other-architecture.ts';
import { earlierProgram } from '../retest/earlier-program.ts';
import { type BegunRetest, type ChangedSystem, type RetestContext, type Retested, retest } from '../retest/retest.ts';
import { testFileSchema } from '../test-files/test-file.ts';
import { exactRuns, readExactLink } from './exact-run.ts';
import { cannotSimulate, findAgain, type Searched } from './find-again.ts';
import { makeExact, testFileOf } from './make-exact.ts';
import { retestByRate } from './retest-by-rate.ts';

/** `changed`: the new program for the plans of `run`, or of a simulated run that stands for it. */
export type RetestedSystems = Readonly<{ run: RepeatableRun; changed: (run: RepeatableRun) => ChangedSystem }>;

/** `test`: the failure has not come back so far, and this test file has to pass so many `runs`. */
export type RetestedFailure = Retested | Readonly<{ test: string; runs: number }>;

/** The search is short if the runs of a test file follow. */
const triesBeforeTest = 6;
const triesInDoubt = 15;

/** @throws UsageError */
export async function retestFailure(systems: RetestedSystems, place: RetestContext): Promise<RetestedFailure> {
  const { run } = systems;
  const changed = systems.changed(run);
  const wanted = await storedFailure(run.files);
  if (wanted === null) throw new UsageError(`nothing to retest: ${run.files.directory} did not fail.`);
  const context = {
    ...place,
    wanted,
    deadline: AbortSignal.timeout(Math.ceil(Math.min(place.timeLimitMs, 2 ** 31 - 1))),
  };
  const simulated = await inSimulator(systems, context).catch((error: unknown) => {
    if (run.isSupervised || !cannotSimulate(error)) throw error;
    place.runner.say(`not retested in the simulator: ${errorLine(error)}`);
    return null;
  });
  if (simulated !== null && ('test' in simulated || simulated.outcome !== 'not-back' || run.isSupervised))
    return (await besideStandIn(systems, simulated, context)) ?? simulated;
  const real = await retestByRate(run, changed, context);
  if (simulated === null) return real;
  const otherFailures = [simulated, real].flatMap((one) => one.otherFailures ?? []);
  const plan = `${real.plan}, after ${counted(simulated.now.tries, 'simulation')} without the failure`;
  return { ...real, plan, ...(otherFailures.length > 0 && { otherFailures }) };
}

/** Null: only real nodes have shown the failure. */
async function inSimulator({ run, changed }: RetestedSystems, context: BegunRetest): Promise<RetestedFailure | null> {
  const { runner, seeds } = context;
  const compared = (old: RepeatableRun): Promise<Retested> =>
    retest(old, changed(old), { ...context, isStandIn: old !== run });
  const exact = exactRuns(run);
  const whyNot = new Set<string>();
  for (const one of exact)
    if (await hasOldProgram(one, one === run ? null : context, (line) => whyNot.add(line))) return compared(one);
  for (const line of whyNot) runner.say(line);
  const [from = run] = exact;
  const now = changed(from);
  if (!from.isSupervised && !now.isNamed && readRealTries(run.files).some(({ same }) => same > 0)) return null;
  const file = testFileOf(run);
  const rate = file === null ? undefined : YamlValue.read(file).parsed(testFileSchema).failed;
  const test = file !== null && rate ? { test: file, runs: neededPasses(rate) } : null;
  const request = { ...context, tries: seeds ?? (test === null ? undefined : triesBeforeTest), confirms: false };
  runner.say(`looking for the failure in the simulator, with the ${now.isNamed ? 'unchanged' : 'local'} build`);
  // A local build that has the failure is the old program from now on.
  const local = await makeExact(asBuilt(from, from), request);
  if (local.obstacle !== null) throw new UsageError(local.obstacle);
  if (now.isNamed && local.found !== null) return compared(local.found.run);
  const searched = now.isNamed && from.isSupervised ? await findAgain(asBuilt(from, now), request) : local;
  const result = searchResult(searched, now, context, !now.isNamed || from.isSupervised);
  return result.verdict === 'invalid' || test === null || runner.stop.aborted ? result : test;
}

/** The fix may have cured only a bug that was taken for the stored one. So the stored faults get their own search. Null: `soFar` holds. */
async function besideStandIn(
  { run, changed }: RetestedSystems,
  soFar: RetestedFailure,
  context: BegunRetest,
): Promise<Retested | null> {
  if (readExactLink(run.files)?.isDoubtful !== true || !('test' in soFar || soFar.verdict === 'valid')) return null;
  const now = changed(exactRuns(run)[0] ?? run);
  context.runner.say('the stored failure may have another cause; trying its faults on the new program');
  const request = { ...context, tries: triesInDoubt, confirms: false };
  const searched = await (now.isNamed ? findAgain : makeExact)(asBuilt(run, now), request);
  const result = searchResult(searched, now, context, true);
  if (result.verdict === 'invalid') return result;
  const sentence = 'the retest has ended before the other faults of the stored run were tried';
  return result.isCutShort ? { ...result, sentence, remedy: 'Raise --time-limit.' } : null;
}

function asBuilt(run: RepeatableRun, { open }: Pick<RepeatableRun, 'open'>): RepeatableRun {
  return { ...run, open: async (plan) => simulatedWith(await open(plan), { hasNewImages: true }) };
}

/** Not all can be restored, such as a Compose file. With `trying`, the restored program therefore has to fail again. */
async function hasOldProgram(
  { files, plan, open }: RepeatableRun,
  trying: BegunRetest | null,
  say: (line: string) => void,
): Promise<boolean> {
  const record = readSimulationRecord(files);
  if (record === null || otherArchitecture(files) !== null) return false;
  const { profile } = await open(plan);
  try {
    const earlierFiles = await earlierProgram(files, record, profile);
    if (trying === null) return true;
    using lab = new Laboratory(trying);
    const trial = await lab.run(plan, async (one) => simulatedWith(await open(one), { earlierFiles }), {
      hasPages: false,
    });
    if (trial === null || outcomeOf(trial.attempt, await storedFailure(files)) === 'same') return true;
    say('the old program cannot be restored: its copy does not repeat the failure');
    return false;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    say(errorLine(error));
    return false;
  }
}

/** A search can refute a fix, but never prove one. It does not tell known bugs from new ones, so with a list it only names other failures. */
function searchResult(
  { found, attempts, others }: Searched,
  { changes, known }: ChangedSystem,
  { wanted, deadline, runner }: BegunRetest,
  isOfNew: boolean,
): Retested {
  const shown = found?.attempt ?? (isOfNew && known.length === 0 ? others[0] : undefined);
  const runs = counted(attempts.length, 'simulation');
  const otherFailures = others.filter((one) => one !== shown);
  const result = {
    version: 1,
    before: tallyOf([], wanted),
    now: tallyOf(attempts, wanted),
    changed: changes,
    plan: found?.name ?? null,
    isCutShort: shown === undefined && (deadline.aborted || runner.stop.aborted),
    kept: shown?.directory
      ? { sentence: shown.sentence, exitWords: shown.exitWords, directory: shown.directory }
      : null,
    findings: [],
    ...(otherFailures.length > 0 && { otherFailures }),
  } as const;
  if (found !== null)
    return { ...result, verdict: 'invalid', outcome: 'still-fails', sentence: `it still fails, after ${runs}` };
  if (shown !== undefined)
    return {
      ...result,
      verdict: 'invalid',
      outcome: 'fails-otherwise',
      sentence: 'the new program fails in another way',
    };
  return {
    ...result,
    verdict: 'unknown',
    outcome: 'not-back',
    reasonId: 'tooRare',
    sentence: `the failure did not come back in ${runs}, but the old program is not here to rule out luck`,
    remedy: 'Build the old program, give this run to "replay" once, and apply the fix again.',
  };
}
