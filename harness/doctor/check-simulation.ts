import { readHistory } from '#checker';
import { invariant, visibleText } from '#foundation';
import { NotSimulated } from '#harness/cluster';
import { isEffective, type RunFacts, type WindowFacts } from '#harness/judge';
import type { PlannedTest } from '#harness/plan';
import { type RunDifference, runDifference } from '#harness/search';
import type { PlanTrial } from './check-declarations.ts';
import {
  answersFinding,
  type CheckFinding,
  finalCheckProblems,
  isProblem,
  operationFindings,
  restartFindings,
} from './check-findings.ts';
import type { TimeTrial } from './time-trial.ts';
import type { TrialRuns } from './trial-runs.ts';

/**
 * Simulates a short test with faults twice, and compares the runs. Reports each finding immediately. False: the
 * nodes cannot be simulated, or did not get through the run.
 * @throws like `runAndReport`
 */
export async function checkSimulation(
  test: PlannedTest,
  plan: PlanTrial,
  runs: TrialRuns,
  times: TimeTrial,
): Promise<boolean> {
  const { tell } = runs;
  try {
    const first = await runs.run(test);
    const { facts } = first.judgement;
    invariant(facts.simulation !== undefined, 'a simulated run of a definition has a record');
    if (facts.final === null) return false;
    const { calls, packets } = facts.simulation;
    tell({
      kind: 'ok',
      text: `simulation: seed ${test.plan.seed} ran to its end (${calls} system calls and ${packets} packets)`,
    });
    const { ops } = await readHistory(first.files.history);
    const calm = ops.filter(({ timeNs }) => timeNs / 1e6 < (facts.windows[0]?.injectedMs ?? Number.POSITIVE_INFINITY));
    const ofOperations = operationFindings(calm.filter(({ process }) => process !== 'nemesis'));
    ofOperations.forEach(tell);
    answersFinding(facts).forEach(tell);
    faultFindings(facts).forEach(tell);
    finalCheckProblems(facts).forEach(tell);
    const second = await runs.execute(test);
    tell(repeatFinding(runDifference(first.files, second.files, test.plan.nodes)));
    const hasIdleCut = facts.windows.some(({ kind, outcome }) => kind === 'partition' && outcome === 'idle');
    if (hasIdleCut && needsSeveralNodes(test)) tell(await trafficFinding(test, plan, runs));
    if (![...ofOperations, ...faultFindings(facts)].some(isProblem)) await times.inSimulation(runs, ops);
    return true;
  } catch (error) {
    if (!(error instanceof NotSimulated)) throw error;
    tell({ kind: 'problem', text: `simulation: ${error.message}` });
    return false;
  }
}

/** Whether the definition says that no node can take a write alone. */
function needsSeveralNodes({ plan, system }: PlannedTest): boolean {
  return plan.nodes.every((_, place) => !system.quorums.isClassic(1 << place));
}

/** One partition may have cut links that nobody needs. So each node is cut off in turn, until that stops some traffic. */
async function trafficFinding(test: PlannedTest, plan: PlanTrial, runs: TrialRuns): Promise<CheckFinding> {
  for (const node of test.plan.nodes.slice(0, -1)) {
    const cut = await plan({ nemesis: `partition:isolate@${node}`, nemesisInterval: '4', timeLimit: '4' });
    const { windows } = (await runs.execute(cut)).judgement.facts;
    if (windows.some(isEffective)) return { kind: 'ok', text: `partition: cutting off ${node} took effect` };
  }
  const text =
    'partition: the nodes never talked to each other, although the definition says that a write needs several of them. Give each node the addresses of the others, such as {peers} or {nodes}.';
  return { kind: 'problem', text };
}

function faultFindings({ windows, notHealed, unexpectedExits, restarts }: RunFacts): readonly CheckFinding[] {
  const ended = [...new Set(unexpectedExits.map(({ node }) => node))];
  return [
    ...windows.map(windowFinding),
    ...restartFindings(restarts),
    ...notHealed.map((why): CheckFinding => ({ kind: 'problem', text: `recovery: ${why}` })),
    ...ended.map((node): CheckFinding => ({ kind: 'problem', text: `nodes: ${node} ended by itself; see its log` })),
  ];
}

function windowFinding({ kind, text, outcome, evidence }: WindowFacts): CheckFinding {
  if (outcome === 'effective') return { kind: 'ok', text: `${kind}: "${text}" took effect` };
  const isHarmless = outcome === 'idle' || outcome === 'no-target';
  return { kind: isHarmless ? 'skipped' : 'problem', text: `${kind}: "${text}": ${evidence}` };
}

function repeatFinding(difference: RunDifference | null): CheckFinding {
  if (difference === null)
    return { kind: 'ok', text: 'repeat: a second run had the same system calls, packets, history and logs' };
  const [one, other] = [difference.one, difference.other].map((record) => record ?? 'it has ended');
  const advice =
    difference.suspect ??
    'A program depends on something that is not simulated, such as rdrand or a file that changes.';
  const text = `repeat: the runs differ at ${difference.place}. First run: ${one}. Second run: ${other}. ${advice}`;
  return { kind: 'problem', text: visibleText(text) };
}
