/** Takes the findings of a hunt to the other world. One from real nodes gets a simulated run, and the steps of a simulated one are tried on real nodes. */
import { existsSync } from 'node:fs';
import { errorLine } from '#foundation';
import { asksForVirtualTime, traitsOf } from '#harness/plan';
import { hasLocalNodes, readExplained } from '#harness/report';
import { type RunFiles, runFiles } from '#harness/stored';
import { type HuntedSystem, type ReportedFailure, standingOf } from '../hunt/report/hunt-report.ts';
import type { ExactFinding } from '../lab/exact-parts.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { readShortPlan } from '../lab/short-plan.ts';
import { SideFailures } from '../lab/side-failures.ts';
import { readExactLink } from './exact-run.ts';
import type { FindRequest } from './find-again.ts';
import { isLaterViolation } from './later-violation.ts';
import { localRun } from './local-run.ts';
import { notTried, triedSteps } from './on-real-nodes.ts';

/** `explains` false: it makes no run. `simulates` false: it leaves the findings of real nodes alone. */
type Request = FindRequest &
  Readonly<Record<'explains' | 'simulates', boolean>> &
  Readonly<{ deadline: AbortSignal; open: (directory: string) => Promise<RepeatableRun | null> }>;

/** The report, with what the other world shows of its new findings. It never throws, and changes no verdict or fingerprint. */
export async function withOtherWorld(report: HuntedSystem, request: Request): Promise<HuntedSystem> {
  const others = new SideFailures(report.otherFailures);
  const real = report.environments?.find(hasLocalNodes)?.environment;
  const simulate = async ({ directory, sentence, violations }: ReportedFailure): Promise<Partial<ReportedFailure>> => {
    if (!request.explains || !request.simulates) return {};
    if (request.runner.stop.aborted || request.deadline.aborted)
      return { whyWholeTest: 'the hunt has ended before its search in the simulator. "replay" makes it.' };
    const run = directory === null ? null : await request.open(directory);
    if (!run?.defined || !hasLocalNodes(run.plan) || isLaterViolation(run.files, sentence)) return {};
    const local = await localRun(run, { ...request, confirms: true });
    for (const other of local.otherFailures) others.add(other);
    if (!('run' in local)) return { whyWholeTest: local.obstacle ?? `${local.sentence}.` };
    const [exact, explained] = [exactFinding(run.files), readExplained(local.run.files)];
    const [own, ...alsoSeen] = violations;
    // A doubtful run may have another bug, whose rate must not go into the entry of this one.
    const fails = exact?.isDoubtful === true ? undefined : explained?.fails;
    return {
      exact,
      ...(fails !== undefined && { violations: [{ ...own, fails }, ...alsoSeen] }),
      ...(explained && { explanations: [explained] }),
      ...(exact?.test === undefined
        ? { whyWholeTest: 'no steps were confirmed. Try "export --test".' }
        : { test: exact.test, whyWholeTest: undefined }),
    };
  };
  const tryIn = async (environment: string, { directory, sentence }: ReportedFailure): Promise<string> => {
    const run = request.explains && directory !== null ? await request.open(directory) : null;
    const plan = run && !isLaterViolation(run.files, sentence) ? readShortPlan(run.files, run.plan) : null;
    if (run !== null && plan !== null) return triedSteps(run, plan, { ...request, environment, others });
    return `Only the simulator has shown it, and it has no steps to try ${traitsOf(environment).where}. "replay --environment ${environment}" tries its whole run.`;
  };
  const search = async (failure: ReportedFailure): Promise<Partial<ReportedFailure>> => {
    if (!asksForVirtualTime(failure))
      return simulate(failure).catch((error: unknown) => ({ whyWholeTest: errorLine(error) }));
    if (real === undefined) return {};
    const seen = failure.later.find(({ environment }) => environment === real);
    if (seen !== undefined)
      return { onRealNodes: `Run ${seen.run} has failed in the same way ${traitsOf(real).where}.` };
    return { onRealNodes: await tryIn(real, failure).catch((error: unknown) => notTried(real, errorLine(error))) };
  };
  const failures: ReportedFailure[] = [];
  for (const failure of report.failures) {
    const isWanted = standingOf(failure) === 'new' && failure.killedHunt === undefined;
    failures.push({ ...failure, ...(isWanted && (await search(failure))) });
  }
  return { ...report, failures, ...(others.all.length > 0 && { otherFailures: others.all }) };
}

/** What a search has stored for a run. `sentence`: that of the finding (default: the first violation of the run). */
export function exactFinding(files: RunFiles, sentence?: string): ExactFinding | undefined {
  const link = readExactLink(files);
  if (link === null || isLaterViolation(files, sentence)) return undefined;
  return { ...link, test: [runFiles(link.directory).test].find(existsSync) };
}
