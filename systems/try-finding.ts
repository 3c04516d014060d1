import { errorLine, OperatingError, shellQuoted, UsageError, VersionUnavailable } from '#foundation';
import { verdictSentence } from '#harness/report';
import { planTests, type TestRequest, type TestRunner } from '#harness/runner';
import { findingArguments, findingOptions, type PublishedBug } from './findings.ts';
import { loadSystem } from './load-system.ts';
import { type FindingReport, type Reproduction, reproduceFinding, type Try } from './reproduce-finding.ts';

/** Tries a published finding and its control `count` times each, in Docker. @throws VersionUnavailable */
export function tryFinding(
  finding: PublishedBug,
  limits: Pick<Reproduction, 'count' | 'secondsMax'>,
  runner: TestRunner,
): Promise<FindingReport> {
  return reproduceFinding(finding.name, {
    ...limits,
    signal: runner.stop,
    say: (attempt, isControl) => runner.say(`${finding.name}, ${attempt}: ${commandText(finding, isControl)}`),
    tryOnce: async (isControl) => {
      const tried = await tryOnce(finding, isControl, runner);
      runner.say(`${tried.verdict}: ${tried.sentence}`);
      return tried;
    },
  });
}

async function tryOnce(finding: PublishedBug, isControl: boolean, runner: TestRunner): Promise<Try> {
  const startedMs = performance.now();
  const sinceStart = (): number => Math.round((performance.now() - startedMs) / 100) / 10;
  try {
    const { system, ...request } = optionsOf(finding, isControl);
    const [test] = planTests(await loadSystem(system), { environment: 'docker', ...request, preset: finding.workload });
    if (test === undefined) throw new UsageError(`${finding.name} has no run.`);
    const { judgement, files } = await runner.run(test);
    const { verdict } = judgement;
    return { verdict, sentence: verdictSentence(judgement), seconds: sinceStart(), directory: files.directory };
  } catch (error) {
    if (!(error instanceof OperatingError) || error instanceof VersionUnavailable) throw error;
    return { verdict: 'failed', sentence: errorLine(error), seconds: sinceStart(), directory: null };
  }
}

/** The options of the finding's command line, by their names in camel case. */
function optionsOf(finding: PublishedBug, isControl: boolean): TestRequest & Readonly<{ system?: string }> {
  const named = Object.entries(findingOptions(finding, isControl)).map(([name, value]) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    value,
  ]);
  return Object.fromEntries(named) as TestRequest;
}

function commandText(finding: PublishedBug, isControl: boolean): string {
  return ['ballotproof', ...findingArguments(finding, isControl)].map(shellQuoted).join(' ');
}
