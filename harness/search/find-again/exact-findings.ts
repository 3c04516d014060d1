/** Findings on real nodes get a simulated run, with its explanation and its test file. */
import { existsSync } from 'node:fs';
import { errorLine, orElse } from '#foundation';
import { hasLocalNodes, readExplained, readResults } from '#harness/report';
import { type RunFiles, runFiles } from '#harness/stored';
import { type HuntedSystem, type ReportedFailure, standingOf } from '../hunt/report/hunt-report.ts';
import type { ExactFinding } from '../lab/exact-parts.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { readExactLink } from './exact-run.ts';
import type { FindRequest } from './find-again.ts';
import { localRun } from './local-run.ts';

type Request = FindRequest &
  Readonly<{ deadline: AbortSignal; open: (directory: string) => Promise<RepeatableRun | null> }>;

/** The report of a hunt on real nodes, with the exact runs of its new findings. It never throws, and changes no verdict or fingerprint. */
export async function withExactRuns(report: HuntedSystem, request: Request): Promise<HuntedSystem> {
  const others = [...(report.otherFailures ?? [])];
  const search = async ({ directory, sentence }: ReportedFailure): Promise<Partial<ReportedFailure>> => {
    if (request.runner.stop.aborted || request.deadline.aborted)
      return { whyNoTest: 'the hunt has ended before its search in the simulator. "replay" makes it.' };
    const run = directory === null ? null : await request.open(directory);
    if (!run?.defined || !hasLocalNodes(run.plan) || isLaterViolation(run.files, sentence)) return {};
    const local = await localRun(run, { ...request, confirms: true });
    others.push(...local.otherFailures);
    if (!('run' in local)) return { whyNoTest: local.obstacle ?? `${local.sentence}.` };
    const [exact, explained] = [exactFinding(run.files), readExplained(local.run.files)];
    return {
      exact,
      ...(explained && { explanations: [explained] }),
      ...(exact?.test === undefined
        ? { whyNoTest: 'no steps were confirmed. Try "export --test".' }
        : { test: exact.test }),
    };
  };
  const failures: ReportedFailure[] = [];
  for (const failure of report.failures) {
    const isWanted = standingOf(failure) === 'new' && failure.killedHunt === undefined;
    const more = isWanted ? await search(failure).catch((error: unknown) => ({ whyNoTest: errorLine(error) })) : {};
    failures.push({ ...failure, ...more });
  }
  return { ...report, failures, ...(others.length > 0 && { otherFailures: others }) };
}

/** What a search has stored for a run. `sentence`: that of the finding (default: the first violation of the run). */
export function exactFinding(files: RunFiles, sentence?: string): ExactFinding | undefined {
  const link = readExactLink(files);
  if (link === null || isLaterViolation(files, sentence)) return undefined;
  return { ...link, test: [runFiles(link.directory).test].find(existsSync) };
}

/** The search follows the first violation of a run, and its steps must not be passed off as those of another. */
function isLaterViolation(files: RunFiles, sentence: string | undefined): boolean {
  return orElse(() => readResults(files).symptoms ?? [], []).findIndex((one) => one.sentence === sentence) > 0;
}
