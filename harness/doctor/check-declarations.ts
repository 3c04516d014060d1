import { readHistory } from '#checker';
import { UsageError } from '#foundation';
import { faultSubject } from '#harness/judge';
import { type PlannedTest, type RunRequest } from '#harness/plan';
import type { ReportedRun } from '#harness/run';
import { answersFinding, type CheckFinding, operationFindings } from './check-findings.ts';
import type { TrialRuns } from './trial-runs.ts';

/** What a definition declares besides its first workload and its oracles. `faults`: names for `--nemesis`. */
export type Declarations = Readonly<{ workloads: readonly string[]; faults: readonly string[]; deduplicates: boolean }>;

/** Plans a run with the options of the user and these. @throws UsageError */
export type PlanTrial = (options: RunRequest) => Promise<PlannedTest>;

type Trial = Readonly<{
  name: string;
  options: RunRequest;
  findings(run: ReportedRun): Promise<readonly CheckFinding[]>;
}>;

/** A short run without faults. */
export const calmCheckOptions: RunRequest = { nemesis: 'none', timeLimit: '3' };

/** Tries each declaration in a short run of its own, so that a failure names its cause. */
export async function checkDeclarations(
  { workloads, faults, deduplicates }: Declarations,
  plan: PlanTrial,
  runs: TrialRuns,
): Promise<void> {
  const trials = [
    ...workloads.map((workload) => clientTrial(`workload ${workload}`, { workload })),
    ...(deduplicates ? [clientTrial('deduplicates', { resend: '30' })] : []),
    ...faults.map(faultTrial),
  ];
  for (const { name, options, findings } of trials) {
    let test: PlannedTest | null = null;
    try {
      test = await plan(options);
      const run = await runs.run(test, name);
      for (const { kind, text } of await findings(run)) runs.tell({ kind, text: `${name}: ${text}` });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      // A plan is refused if the environment or the settings do not allow it.
      runs.tell({ kind: test === null ? 'skipped' : 'problem', text: `${name}: ${error.message}` });
    }
  }
}

function clientTrial(name: string, options: RunRequest): Trial {
  return {
    name,
    options: { ...calmCheckOptions, ...options },
    findings: async ({ files, judgement }) => {
      const { ops } = await readHistory(files.history);
      const odd = operationFindings(ops.filter(({ process }) => process !== 'nemesis')).filter(
        ({ kind }) => kind !== 'ok',
      );
      return [...odd, ...answersFinding(judgement.facts)];
    },
  };
}

function faultTrial(name: string): Trial {
  // Two rolling restarts have to fit into the window of a change of quorums.
  const seconds = name === 'quorum-change' ? '30' : '10';
  return {
    name,
    options: { ...calmCheckOptions, nemesis: name, nemesisInterval: seconds, timeLimit: seconds },
    findings: async ({ judgement: { proved, facts } }) => {
      const problems = facts.notHealed.map((why): CheckFinding => ({ kind: 'problem', text: `not healed: ${why}` }));
      const evidence = facts.windows.find(({ outcome }) => outcome === 'effective')?.evidence;
      return proved.includes(faultSubject(name))
        ? [{ kind: 'ok', text: evidence ?? 'it took effect' }, ...problems]
        : problems;
    },
  };
}
