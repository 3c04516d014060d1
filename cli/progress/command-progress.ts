import type { VerdictKind } from '#checker';
import { counted, oneLine, screenSize, spanText, withShortNames } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { JobProgress } from '#harness/run';
import type { RunProgress } from './run-progress.ts';

type ShownRun = Readonly<{ plan: Pick<RunPlan, 'environment' | 'timeLimitMs' | 'seed'>; progress: RunProgress }>;

/** What a command is doing, and what it has so far. It only makes the words; `showProgress` prints them. */
export class CommandProgress {
  readonly #name: string;
  readonly #nowMs: () => number;
  readonly #startMs: number;
  readonly #running = new Set<ShownRun>();
  readonly #verdicts: VerdictKind[] = [];
  #endMs: number | null = null;
  #doing: string | null = null;
  #details: readonly string[] = [];
  /** The last fault of the runs that have ended. */
  #endedFault: readonly string[] = [];
  #results: readonly string[] | null = null;

  /** `name`: of the command. */
  constructor(name: string, nowMs: () => number) {
    this.#name = name;
    this.#nowMs = nowMs;
    this.#startMs = nowMs();
  }

  show({ doing, details, timeLimitMs, results }: JobProgress): void {
    this.#details = details ?? (doing === undefined ? this.#details : []);
    this.#doing = doing?.trim() ?? this.#doing;
    this.#results = results ?? this.#results;
    if (timeLimitMs !== undefined) this.#endMs = timeLimitMs === null ? null : this.#nowMs() + timeLimitMs;
  }

  /** Shows a run until the result is called. Null: it was given up. */
  begin(run: ShownRun): (verdict: VerdictKind | null) => void {
    this.#running.add(run);
    return (verdict) => {
      this.#running.delete(run);
      const [fault] = run.progress.faultParts;
      if (fault !== undefined) this.#endedFault = [fault.replace(/^fault/, 'last fault')];
      if (verdict !== null) this.#verdicts.push(verdict);
    };
  }

  /** The command with its times, its results, and as much about the present step as fits. */
  line(columns: number = screenSize.columns): string {
    const known = [this.#title, ...(this.#results ?? this.#tally)];
    const [first = '', ...details] = this.#present;
    let line = withShortNames([...known, first].filter((part) => part !== '').join(' | '));
    for (const detail of details) if (`${line} | ${detail}`.length <= columns) line += ` | ${detail}`;
    return oneLine(line, columns);
  }

  /** The parts for the line of a parent, which has its own times. */
  get partsForParent(): readonly string[] {
    const runs = [...this.#running];
    const faults = runs.map(({ progress }) => progress.faultParts).find((parts) => parts.length > 0);
    const stages = runs.slice(0, 1).map(({ plan, progress }) => progress.stage(plan));
    return [...(faults ?? this.#endedFault), ...(this.#results ?? this.#tally), ...stages, ...this.#step];
  }

  get #step(): readonly string[] {
    return this.#doing === null ? [] : [this.#doing, ...this.#details];
  }

  get #title(): string {
    const nowMs = this.#nowMs();
    const left = this.#endMs === null ? [] : [nowMs < this.#endMs ? `${spanText(this.#endMs - nowMs)} left` : 'ending'];
    return `${this.#name}: ${[`${spanText(nowMs - this.#startMs)} so far`, ...left].join(', ')}`;
  }

  get #tally(): readonly string[] {
    const counts = [...Map.groupBy(this.#verdicts, (verdict) => verdict)].map(([one, all]) => `${all.length} ${one}`);
    return counts.length === 0 ? [] : [`${counted(this.#verdicts.length, 'run')}: ${counts.join(', ')}`];
  }

  /** The most telling comes first. */
  get #present(): readonly string[] {
    const doing = this.#step;
    const [run, ...others] = this.#running;
    if (run === undefined) return doing;
    if (others.length > 0) return [...doing, `${others.length + 1} runs under way`];
    const { plan, progress } = run;
    const figures = progress.phase === 'start' ? progress.startParts() : progress.nextParts();
    const stage = progress.stage(plan);
    const isFirst = this.#verdicts.length === 0 && this.#results === null;
    return [...doing, isFirst ? stage : `seed ${plan.seed}: ${stage}`, ...figures];
  }
}
