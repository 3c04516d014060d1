/** Asks the baseline about all that would make a hunt `unknown` without being a violation. What it has too is only named. */

import { faultSubject } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { readPlan, runFiles } from '#harness/stored';
import type { Baseline } from '../triage/baseline.ts';
import { troubleIn } from '../triage/observed.ts';
import { isNew, type Triaged } from '../triage/suspect.ts';
import type { Triage } from '../triage/triage.ts';
import type { HuntProofs } from './report/hunt-proofs.ts';
import type { HuntedPlan } from './runs/hunt-runs.ts';
import { asOldTrouble } from './runs/old-trouble.ts';

type OldTroubleParts = Readonly<{
  baseline: Pick<Baseline, 'trial' | 'discard'>;
  triage: Pick<Triage, 'isOldTrouble'>;
  proofs: HuntProofs;
}>;

/** A fault may miss by chance, so the baseline gets up to so many of the runs in which it has. */
const idleRunsMax = 3;

export class OldTrouble {
  readonly #parts: OldTroubleParts;
  /** By the name of a fault, the first plans in which it took no effect. */
  readonly #idleIn = new Map<string, readonly RunPlan[]>();

  constructor(parts: OldTroubleParts) {
    this.#parts = parts;
  }

  /** The run, without a complaint or a doubt that the baseline shares. Its violations have their standings. */
  async sorted(run: HuntedPlan): Promise<HuntedPlan> {
    const { triage, proofs } = this.#parts;
    const { directory, evidence, proved, injected = [] } = run;
    const violations: readonly Triaged[] = run.violations ?? [];
    if (directory === null || evidence === undefined || proved === undefined || violations.some(isNew)) return run;
    // An added run owes no proof.
    if (run.one.isAdded === true && evidence.complaint === null) return run;
    for (const name of new Set(injected)) {
      const plans = this.#idleIn.get(name) ?? [];
      if (run.verdict === 'valid' && !proved.includes(faultSubject(name)) && plans.length < idleRunsMax)
        this.#idleIn.set(name, [...plans, readPlan(runFiles(directory))]);
    }
    const trouble = troubleIn(evidence);
    if (trouble === null || !proofs.isHeldUpBy(evidence)) return run;
    const isOld = await triage.isOldTrouble(directory, trouble);
    return isOld ? { ...run, evidence: asOldTrouble(evidence) } : run;
  }

  /** Tries the faults of the definition that never took effect. Call it after the last run. */
  async finish(): Promise<void> {
    const { proofs } = this.#parts;
    for (const name of proofs.failing) if (await this.#isIdleToo(name)) proofs.addIdleOnBaseline(name);
  }

  async #isIdleToo(name: string): Promise<boolean> {
    const { baseline } = this.#parts;
    const plans = this.#idleIn.get(name) ?? [];
    for (const plan of plans) {
      const trial = await baseline.trial(plan);
      baseline.discard(trial);
      const windows = trial?.judged?.judgement.facts.windows.filter(({ names }) => names.includes(name)) ?? [];
      if (windows.length === 0 || trial?.attempt.verdict !== 'valid') return false;
      if (windows.some(({ outcome }) => outcome === 'effective')) return false;
    }
    return plans.length > 0;
  }
}
