import {
  type Evidence,
  evidenceOfPromises,
  faultSubject,
  hinderedIn,
  noEvidence,
  together,
  type WantedProof,
} from '#harness/judge';
import type { HuntedPlan } from '../runs/hunt-runs.ts';

/** Sums how often the runs of a hunt have put each promise at stake. Pure. */
export class HuntPromises {
  #sum: Evidence = noEvidence;
  /** For each promise, the fault that a run has lacked for it. */
  readonly #lacks = new Map<string, string>();

  add({ promises = [], evidence = noEvidence }: Pick<HuntedPlan, 'promises' | 'evidence'>): void {
    const { passed, failed } = evidence.runs;
    const spoiled = promises.flatMap((one) => (failed > 0 && 'stake' in one ? one.subject : []));
    const own = evidenceOfPromises(promises, passed > 0);
    const wanted = own.wanted.map((one) => (spoiled.includes(one.subject) ? { ...one, isHindered: true } : one));
    this.#sum = together([this.#sum, { ...own, wanted }]);
    for (const one of promises) if ('lacks' in one && one.lacks !== undefined) this.#lacks.set(one.subject, one.lacks);
  }

  /** The faults without which a promise has not been at stake yet. */
  get lackedFaults(): readonly string[] {
    return [...this.#lacks].flatMap(([subject, fault]) => (Object.hasOwn(this.#sum.shown, subject) ? [] : fault));
  }

  /**
   * The sum. A run advises to name the fault that it has lacked, but a hunt draws its faults. So such a promise gets the reason that its fault
   * has in `ofFaults`. Without one, the user has chosen the faults, and the advice holds.
   */
  evidence(ofFaults: readonly WantedProof[], others: Evidence): Evidence {
    const hindered = hinderedIn(others);
    const wanted = this.#sum.wanted.map((proof) => {
      const lacked = faultSubject(this.#lacks.get(proof.subject) ?? '');
      const { why = proof.why } = ofFaults.find(({ subject }) => subject === lacked) ?? {};
      const isHindered = hindered.includes(lacked) && !Object.hasOwn(others.shown, lacked);
      return { ...proof, why, ...(isHindered && { isHindered }) };
    });
    return { ...this.#sum, wanted };
  }
}
