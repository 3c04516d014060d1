import { join } from 'node:path';
import { checkSubject, faultSubject, finalChecker, subjectText, vainSabotage } from '#harness/judge';
import type { PlannedTest } from '#harness/plan';
import type { ReportedRun, TestRunner } from '#harness/run';
import type { CheckFinding } from './check-findings.ts';

/** The ordinary runs of `systems check`. It shows their violations, and what none of them has seen at work. */
export class TrialRuns {
  readonly tell: (finding: CheckFinding) => void;
  readonly #directory: string;
  readonly #runner: TestRunner;
  readonly #proved = new Set<string>();
  /** Why a run has not seen a subject at work. */
  readonly #owed = new Map<string, string>();
  /** The first evidence of each oracle that has held, by its subject. */
  readonly #held = new Map<string, string>();
  readonly #violations = new Set<string>();
  /** For each run that has sabotaged the check of `eventually`, or in which it found a violation: whether it has failed. */
  readonly #checkFailures: boolean[] = [];
  #count = 0;

  /** `directory` gets all runs. */
  constructor(directory: string, tell: TrialRuns['tell'], runner: TestRunner) {
    this.tell = tell;
    this.#directory = directory;
    this.#runner = runner;
  }

  /** A run that proves nothing. Its violation is shown, unless an earlier run had the same. @throws like `runAndReport` */
  async execute(test: PlannedTest): Promise<ReportedRun> {
    const store = join(this.#directory, `run-${++this.#count}`);
    const { workload, nemesis } = test.plan;
    this.#runner.show?.({ doing: `trying the workload ${workload}, faults: ${nemesis}` });
    const run = await this.#runner.run(test, { store, abandon: this.#runner.stop });
    const head = `${run.results.sentence} (workload ${workload}, faults: ${nemesis}`;
    if (run.judgement.verdict === 'invalid' && !this.#violations.has(head)) {
      this.#violations.add(head);
      this.tell({ kind: 'violation', text: `${head})`, page: run.files.report.html });
    }
    return run;
  }

  /** `fault`: the name of one that has to take effect. @throws like `runAndReport` */
  async run(test: PlannedTest, fault?: string): Promise<ReportedRun> {
    const run = await this.execute(test);
    const { findings, proved, facts } = run.judgement;
    for (const subject of proved) this.#proved.add(subject);
    for (const { subject, demand, sentence } of findings)
      if (subject !== undefined && (demand === 'declarations' || subject === faultSubject(fault ?? '')))
        this.#owed.set(subject, sentence);
    // The first verdict is the one on the history.
    for (const { checker, verdict: own, noticesSabotage } of facts.verdicts.slice(1)) {
      if (noticesSabotage !== undefined) this.#checkFailures.push(noticesSabotage);
      if (checker === finalChecker && own.kind === 'invalid') this.#checkFailures.push(true);
      const subject = checkSubject(checker);
      if (own.kind === 'invalid') this.#held.set(subject, '');
      else if (own.kind === 'valid' && !this.#held.has(subject))
        this.#held.set(subject, `${checker}: ${own.evidence[0] ?? 'it held'}`);
    }
    return run;
  }

  /** Reports the oracles that held in all runs, and everything that no run has seen at work. */
  tellSum(): void {
    for (const text of this.#held.values()) if (text !== '') this.tell({ kind: 'ok', text });
    if (this.#checkFailures.length > 0 && !this.#checkFailures.includes(true)) {
      const text = `${finalChecker}: the check has never been seen to fail: ${vainSabotage}. Let it compare the history with the system.`;
      this.tell({ kind: 'problem', text });
    }
    for (const [subject, why] of this.#owed)
      if (!this.#proved.has(subject))
        this.tell({ kind: 'unseen', text: `${subjectText(subject)} was not seen at work: ${why}` });
  }
}
