import type { VerdictKind } from '#checker';
import { counted, spanText } from '#foundation';
import { type RunPlan, traitsOf } from '#harness/plan';
import type { RunProgress } from '#harness/report';
import type { JobProgress } from '#harness/runner';

type ShownRun = Readonly<{ plan: Pick<RunPlan, 'environment' | 'timeLimitMs' | 'seed'>; progress: RunProgress }>;

/** A block has to fit a small terminal. */
const runsShownMax = 4;

/** What a command is doing, and what it has so far. It only makes the words; `showProgress` prints them. */
export class CommandProgress {
  readonly #name: string;
  readonly #nowMs: () => number;
  readonly #startMs: number;
  readonly #running = new Set<ShownRun>();
  readonly #verdicts: VerdictKind[] = [];
  #virtualMs = 0;
  #endMs: number | null = null;
  #doing: string | null = null;
  #results: readonly string[] | null = null;

  /** `name`: of the command. */
  constructor(name: string, nowMs: () => number) {
    this.#name = name;
    this.#nowMs = nowMs;
    this.#startMs = nowMs();
  }

  show({ doing, timeLimitMs, results }: JobProgress): void {
    this.#doing = doing?.trim() ?? this.#doing;
    this.#results = results ?? this.#results;
    if (timeLimitMs !== undefined) this.#endMs = timeLimitMs === null ? null : this.#nowMs() + timeLimitMs;
  }

  /** Shows a run until the result is called. Null: it was given up. */
  begin(run: ShownRun): (verdict: VerdictKind | null) => void {
    this.#running.add(run);
    return (verdict) => {
      this.#running.delete(run);
      if (verdict !== null) this.#verdicts.push(verdict);
      this.#virtualMs += virtualMsOf(run);
    };
  }

  /** The command with its times. */
  get title(): string {
    const nowMs = this.#nowMs();
    const virtualMs = [...this.#running].reduce((sum, run) => sum + virtualMsOf(run), this.#virtualMs);
    const left = this.#endMs === null ? [] : [nowMs < this.#endMs ? `${spanText(this.#endMs - nowMs)} left` : 'ending'];
    const virtual = this.#virtualMs > 0 ? [`${spanText(virtualMs)} of virtual time`] : [];
    return `${this.#name}: ${[`${spanText(nowMs - this.#startMs)} so far`, ...left, ...virtual].join(', ')}`;
  }

  /** What is running now, and then the results. */
  get lines(): readonly string[] {
    const runs = [...this.#running].map(({ plan, progress }) => {
      const figures = progress.phase === 'start' ? '' : `; ${progress.line()}`;
      return `seed ${plan.seed}: ${progress.stage(plan)}${figures}`;
    });
    const more = runs.length - runsShownMax;
    const count = (verdict: VerdictKind): string =>
      `${this.#verdicts.filter((one) => one === verdict).length} ${verdict}`;
    const tally = `${counted(this.#verdicts.length, 'run')}: ${count('valid')}, ${count('unknown')}, ${count('invalid')}`;
    return [
      ...runs.slice(0, runsShownMax),
      ...(more > 0 ? [`and ${counted(more, 'more run')}`] : []),
      ...(this.#doing === null ? [] : [this.#doing]),
      ...(this.#results ?? (this.#verdicts.length === 0 ? [] : [tally])),
    ];
  }
}

function virtualMsOf({ plan, progress }: ShownRun): number {
  return traitsOf(plan.environment).isVirtual ? progress.timeMs : 0;
}
