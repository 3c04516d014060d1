/**
 * Nodes that are stuck in a loop of messages make each simulated second dear, and a verdict needs minutes of those. One such bug of the
 * baseline would take all the time of a hunt. So the faults of a run that takes far too long are ended, and it is judged so far. If
 * that shows no violation and the baseline takes as long, the run is given up.
 */
import { evidenceOfVerdict, fingerprintOfSentence } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { laterSeed } from '../lab/later-seed.ts';
import type { Baseline } from '../triage/baseline.ts';
import type { HuntedPlan, PlanAttempt } from './runs/hunt-runs.ts';
import { asOldTrouble } from './runs/old-trouble.ts';

type OverlongParts = Readonly<{
  baseline: Pick<Baseline, 'trial' | 'discard'>;
  timeLimitMs: number;
  isOver: () => boolean;
}>;

/** A short run is overlong after this share of the time limit, and so many times the longest run that has passed. Drawn runs vary more. */
const limit = { share: 1 / 12, factor: 3, drawnFactor: 2 } as const;
/** The change may shift the timing, so the baseline also gets other seeds. */
const otherSeeds = 2;

export class OverlongRuns {
  /** Whether a run without a violation has been overlong. A loop of messages costs less with slow links, so the later runs should have those. */
  hasSeenOne = false;
  readonly #parts: OverlongParts;
  #longestMs = 0;
  #hasShortRun = false;

  constructor(parts: OverlongParts) {
    this.#parts = parts;
  }

  learn({
    verdict,
    tookMs,
    one,
  }: Pick<HuntedPlan, 'verdict' | 'tookMs'> & Readonly<{ one: Pick<HuntedPlan['one'], 'cases'> }>): void {
    if (verdict !== 'valid') return;
    this.#longestMs = Math.max(this.#longestMs, tookMs);
    this.#hasShortRun ||= one.cases !== undefined;
  }

  /** Makes a run. `run` has to give null if its signal has aborted, unless it has a violation. If only the tested build takes so long, it runs again to its end. */
  async run(
    plan: RunPlan,
    { unwanted, isShort }: Readonly<{ unwanted: AbortSignal; isShort: boolean }>,
    run: (givenUp?: AbortSignal) => Promise<PlanAttempt | null>,
  ): Promise<PlanAttempt | null> {
    const { baseline, timeLimitMs, isOver } = this.#parts;
    if (!this.#hasShortRun) return run();
    const shortMs = Math.max(limit.share * timeLimitMs, limit.factor * this.#longestMs);
    const tookMs = Math.ceil(Math.min(2 ** 31 - 1, shortMs * (isShort ? 1 : limit.drawnFactor)));
    const givenUp = AbortSignal.timeout(tookMs);
    const ended = await run(givenUp);
    if (ended !== null || !givenUp.aborted) return ended;
    this.hasSeenOne = true;
    const others = Array.from({ length: otherSeeds }, (_, turn) => ({
      ...plan,
      seed: laterSeed(plan, turn),
      isEdited: true,
    }));
    for (const own of [plan, ...others]) {
      const late = AbortSignal.timeout(tookMs);
      const trial = await baseline.trial(own, {}, AbortSignal.any([unwanted, late]));
      baseline.discard(trial);
      if (isOver() || unwanted.aborted) return null;
      if (trial !== null) continue;
      const attempt = unended('a run was given up, because it took far longer than the others on both builds', tookMs);
      return { ...attempt, evidence: asOldTrouble(evidenceOfVerdict(attempt)) };
    }
    const whole = await run();
    if (whole !== null || unwanted.aborted) return whole;
    const attempt = unended('a run took far longer than on the baseline, and the time ended before it did', tookMs);
    return { ...attempt, evidence: evidenceOfVerdict(attempt, { isComplaint: true }) };
  }
}

function unended(sentence: string, tookMs: number): PlanAttempt {
  const kind = fingerprintOfSentence(sentence);
  return { verdict: 'unknown', sentence, kind, fingerprint: null, directory: null, tookMs, reached: [], injected: [] };
}
