import { errorLine, invariant, OperatingError, shellQuoted, UsageError, VersionUnavailable } from '#foundation';
import { type PlannedTest, traitsOf } from '#harness/plan';
import { NotSimulated, planTests, type TestRequest, type TestRunner } from '#harness/runner';
import type { ImageSource } from '#interfaces';
import { outcomeText } from './finding-report.ts';
import { findingArguments, findingOptions } from './findings.ts';
import { loadSystem } from './load-system.ts';
import type { PublishedBug } from './published-bug.ts';
import { type FindingReport, type Reproduction, reproduceFinding, type Try } from './reproduce-finding.ts';
import { symptomSentence } from './symptom-sentence.ts';

/** A finding that cannot be tried in the environment that was asked for. */
export class FindingUnavailable extends UsageError {}

/**
 * Tries a finding and its control `count` times each. `environment` absent: its own, or else Docker.
 * @throws VersionUnavailable; FindingUnavailable
 */
export async function tryFinding(
  published: PublishedBug,
  {
    environment,
    ...limits
  }: Pick<Reproduction, 'count' | 'secondsMax'> & Readonly<{ environment?: string | undefined }>,
  runner: TestRunner,
): Promise<FindingReport> {
  const finding = {
    ...published,
    options: { ...published.options, ...(environment !== undefined && { environment }) },
  };
  if (environment !== undefined && !traitsOf(environment).hasContainers)
    await refuseOutsideDocker(finding, environment);
  return reproduceFinding(finding.name, {
    ...limits,
    signal: runner.stop,
    say: (attempt, isControl) => runner.say(`${finding.name}, ${attempt}: ${commandText(finding, isControl)}`),
    tryOnce: async (isControl) => {
      const tried = await tryOnce(finding, isControl, runner);
      runner.say(outcomeText(finding, tried));
      return tried;
    },
  });
}

/** The images of a finding and of its control. One that cannot be planned has none. */
export async function findingImages(finding: PublishedBug): Promise<readonly ImageSource[]> {
  const tests = await Promise.all([false, true].map((isControl) => testOf(finding, isControl).catch(() => null)));
  return tests.flatMap((test) => test?.system.possibleImages?.() ?? []);
}

/** @throws FindingUnavailable */
async function refuseOutsideDocker(finding: PublishedBug, environment: string): Promise<void> {
  const { system = '', set = [] } = optionsOf(finding, false);
  const refuse = (reason: string): never => {
    throw new FindingUnavailable(
      `${finding.name} does not work ${traitsOf(environment).where}: ${reason}. Leave out --environment.`,
    );
  };
  if (!(await loadSystem(system)).runsIn(environment)) refuse(`${system} does not run as local programs`);
  const needsVersion = set.some((setting) => setting.startsWith('version='));
  if (needsVersion && !traitsOf(environment).isVirtual) refuse(`it needs the release ${finding.version}`);
}

async function testOf(finding: PublishedBug, isControl: boolean): Promise<PlannedTest> {
  const { system, ...request } = optionsOf(finding, isControl);
  const [test] = planTests(await loadSystem(system), { environment: 'docker', ...request, preset: finding.workload });
  invariant(test !== undefined, 'a finding has a run');
  return test;
}

async function tryOnce(finding: PublishedBug, isControl: boolean, runner: TestRunner): Promise<Try> {
  const startedMs = performance.now();
  const sinceStart = (): number => Math.round((performance.now() - startedMs) / 100) / 10;
  try {
    const test = await testOf(finding, isControl);
    const { judgement, files, results } = await runner.run(test);
    const isSuspect = !isControl && judgement.verdict === 'invalid';
    const symptom = isSuspect ? symptomSentence(finding, results) : null;
    return {
      verdict: judgement.verdict,
      sentence: symptom ?? results.sentence,
      ...(isSuspect && symptom === null && { isOtherFailure: true }),
      seconds: sinceStart(),
      directory: files.directory,
      ...(traitsOf(test.plan.environment).isVirtual && { reproduce: results.reproduce }),
    };
  } catch (error) {
    if (error instanceof NotSimulated) throw new FindingUnavailable(error.message);
    if (!(error instanceof OperatingError) || error instanceof VersionUnavailable) throw error;
    return { verdict: 'failed', sentence: errorLine(error), seconds: sinceStart(), directory: null };
  }
}

/** The options of the finding's command line, by their names in camel case. */
function optionsOf(
  finding: PublishedBug,
  isControl: boolean,
): TestRequest & Readonly<{ system?: string; set?: readonly string[] }> {
  const named = Object.entries(findingOptions(finding, isControl)).map(([name, value]) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    value,
  ]);
  return Object.fromEntries(named) as TestRequest;
}

function commandText(finding: PublishedBug, isControl: boolean): string {
  return ['ballotproof', ...findingArguments(finding, isControl)].map(shellQuoted).join(' ');
}
