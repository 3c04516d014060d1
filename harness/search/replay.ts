import type { VerdictKind } from '#checker';
import { hasResults } from '#harness/report';
import type { TestRunner } from '#harness/run';
import { type RepeatableRun, storedFailure } from './lab/repeatable-run.ts';
import { otherArchitecture } from './replay/other-architecture.ts';
import { messageLines, replayMessages } from './replay/replay-messages.ts';
import { replayedPlanText, replayPlan } from './replay/replay-plan.ts';
import { replayedSimulationText, replaySimulation } from './replay/replay-simulation.ts';
import { findAgain, foundAgainText, usualFindingTries } from './retest/find-again.ts';

type Request = Readonly<{
  runner: TestRunner;
  store: string;
  tries: number | undefined;
  messages: boolean | undefined;
  aroundMs: number | undefined;
}>;
type Replay = Readonly<{ result: Readonly<{ verdict: VerdictKind }>; text: () => string }>;

/** Repeats a stored run, by default once. A simulated failure from another architecture cannot repeat, so this searches for it. */
export async function replay(run: RepeatableRun, { messages, aroundMs, tries, ...place }: Request): Promise<Replay> {
  const architecture = otherArchitecture(run.files);
  const isSearch = architecture !== null && hasResults(run.files) && (await storedFailure(run.files)) !== null;
  const context = { ...place, tries: tries ?? (isSearch ? usualFindingTries : 1) };
  if (messages === true) {
    const result = await replayMessages(run, context, aroundMs);
    return { result, text: () => replayedSimulationText(result, result.messages && messageLines(result.messages)) };
  }
  if (isSearch) {
    const result = await findAgain(run, architecture, context);
    return { result, text: () => foundAgainText(result) };
  }
  if (run.isSupervised) {
    const result = await replaySimulation(run, context);
    return { result, text: () => replayedSimulationText(result) };
  }
  const result = await replayPlan(run, context);
  return { result, text: () => replayedPlanText(result) };
}
