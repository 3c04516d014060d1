import { join } from 'node:path';
import { type Op, readHistory } from '#checker';
import { invariant, visibleText } from '#foundation';
import type { RunFacts, WindowFacts } from '../judge/run-facts.ts';
import type { RunRequest } from '../plan/run-options.ts';
import type { PlannedTest } from '../plan/tested-system.ts';
import { judgeHistory } from '../run/judge-history.ts';
import { type RunDifference, runDifference } from '../run/run-difference.ts';
import { workloadOfRun } from '../run/workloads.ts';
import { type ReportedRun, runAndReport } from '../runner/run-and-report.ts';
import { NotSimulated } from '../runner/supervise-run.ts';
import { type CheckFinding, operationFindings } from './check-findings.ts';

/** `test` has the options of `simulationCheckOptions`. `directory` gets both runs. */
export type SimulationCheck = Readonly<{ test: PlannedTest; directory: string; tell(finding: CheckFinding): void }>;

const judgeMs = 30_000;

/** A short run with a kill and, if there are links to cut, a partition. */
export function simulationCheckOptions(nodeCount: number): RunRequest {
  const faults = nodeCount > 1 ? ['kill', 'partition'] : ['kill'];
  return { nemesis: faults.join(','), nemesisInterval: String(8 / faults.length), timeLimit: '8', rate: '40' };
}

/** Simulates one seed of a definition twice, and compares the runs. Reports each finding immediately. @throws like `runAndReport` */
export async function checkSimulation({ test, directory, tell }: SimulationCheck, signal: AbortSignal): Promise<void> {
  const run = (name: string): Promise<ReportedRun> =>
    runAndReport(test, { store: join(directory, name), stop: new AbortController().signal, abandon: signal });
  try {
    const first = await run('first');
    const { facts, verdict } = first.judgement;
    invariant(facts.simulation !== undefined, 'a simulated run of a definition has a record');
    const { calls, packets } = facts.simulation;
    const did = `${calls} system calls and ${packets} packets`;
    tell({ kind: 'ok', text: `simulation: seed ${test.plan.seed} ran to its end (${did}); its verdict is ${verdict}` });
    const { ops } = await readHistory(first.files.history);
    const calm = ops.filter(({ timeNs }) => timeNs / 1e6 < (facts.windows[0]?.injectedMs ?? Number.POSITIVE_INFINITY));
    const ofClients = calm.filter(({ process }) => process !== 'nemesis');
    operationFindings(ofClients).forEach(tell);
    tell(await answersFinding(test, ofClients, signal));
    faultFindings(facts).forEach(tell);
    const second = await run('second');
    tell(repeatFinding(runDifference(first.files, second.files, test.plan.nodes)));
  } catch (error) {
    if (!(error instanceof NotSimulated)) throw error;
    tell({ kind: 'problem', text: `simulation: ${error.message}` });
  }
}

/** A violation under faults may be a bug of the system. One before them is more often a mistake in the definition. */
async function answersFinding(
  { plan, profile }: PlannedTest,
  ops: readonly Op[],
  signal: AbortSignal,
): Promise<CheckFinding> {
  const workload = await workloadOfRun(plan, profile);
  const verdict = await judgeHistory(ops, workload, { timeLimitMs: judgeMs, signal, explain: true });
  if (verdict.kind === 'valid') return { kind: 'ok', text: 'answers: those before the first fault are consistent' };
  const why = (verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence).slice(0, 3).join(' ');
  if (verdict.kind === 'unknown')
    return { kind: 'skipped', text: `answers: those before the first fault cannot be checked alone: ${why}` };
  const text = `answers: they contradict each other before the first fault. The system returns stale data, or the definition misreads the answers: ${why}`;
  return { kind: 'problem', text };
}

function faultFindings({ windows, notHealed, unexpectedExits }: RunFacts): readonly CheckFinding[] {
  const ended = [...new Set(unexpectedExits.map(({ node }) => node))];
  return [
    ...windows.map(windowFinding),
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
  const advice = 'A program depends on something that is not simulated, such as rdrand or a file that changes.';
  const text = `repeat: the runs differ at ${difference.place}. First run: ${one}. Second run: ${other}. ${advice}`;
  return { kind: 'problem', text: visibleText(text) };
}
