import { causesOf, errorLine, hiddenSecrets, OperatingError, SystemClock } from '#foundation';
import { traitsOf } from '#harness/plan';
import { type RunFiles, type RunnerRecord, storeJson } from '#harness/stored';
import type { Clock, FailedStart, RunnerTrouble, RunnerWatch } from '#interfaces';
import type { RunExecution } from '../run-execution.ts';
import { watchStandstills } from './standstills.ts';

type Place = Pick<RunExecution, 'plan' | 'environment' | 'system'>;

/** An error and its clean-up may end this long after the pause that has used up a time limit. */
const errorDelayMs = 30_000;
const gapMsMax = 1000;

/** The engine picks the ports of holders itself, so only another process can have taken one. It tells this only in words. */
export function isTakenPort(error: unknown): boolean {
  const ofEngine = causesOf(error).find((one) => one instanceof Error && 'code' in one && one.code === 'ENGINE_FAILED');
  return /port is already allocated|bind: address already in use/.test(errorLine(ofEngine));
}

/** Collects the trouble of the machine during one run, from its start to its clean-up, and stores it when it is disposed. */
export class RunnerLog implements RunnerWatch, Disposable {
  readonly #ended = new AbortController();
  readonly over: AbortSignal = this.#ended.signal;
  readonly #files: RunFiles;
  readonly #place: Place;
  /** Null: time is simulated, and no trouble of the machine reaches the run. */
  readonly #clock: SystemClock | null;
  readonly #standstills: Disposable | null;
  readonly #troubles: RunnerTrouble[] = [];
  readonly #failedStarts: FailedStart[] = [];
  /** The time at which the history begins; null: the nodes have not started. */
  #zeroMs: number | null = null;
  #outcome: Pick<RunnerRecord, 'endMs' | 'error' | 'hasNodeEnded'> = {};

  constructor(files: RunFiles, place: Place) {
    this.#files = files;
    this.#place = place;
    const { isVirtual } = traitsOf(place.plan.environment);
    this.#clock = isVirtual ? null : new SystemClock();
    this.#standstills = isVirtual ? null : watchStandstills((forMs) => this.note({ kind: 'standstill' }, forMs));
  }

  note(trouble: Omit<RunnerTrouble, 'atMs' | 'forMs'>, forMs?: number): void {
    const atMs = this.#nowMs - (forMs ?? 0);
    // An overload is told in pieces, and only its whole length shows what it explains.
    const goesOn = (one: RunnerTrouble): boolean =>
      one.kind === trouble.kind && one.kind === 'overload' && one.atMs + (one.forMs ?? 0) + gapMsMax >= atMs;
    const at = this.#troubles.findLastIndex(goesOn);
    const fromMs = Math.min(atMs, this.#troubles[at]?.atMs ?? atMs);
    if (at >= 0) this.#troubles[at] = { ...trouble, atMs: fromMs, forMs: Math.round(this.#nowMs - fromMs) };
    else this.#troubles.push({ ...trouble, atMs, ...(forMs !== undefined && { forMs }) });
  }

  noteFailedStart(failure: FailedStart): void {
    this.#failedStarts.push(failure);
  }

  /** `clock`: that of the history. */
  noteStarted(clock: Pick<Clock, 'nowNs'>): void {
    if (this.#clock !== null) this.#zeroMs = this.#nowMs - clock.nowNs() / 1e6;
  }

  /** Later trouble explains nothing that the clients have seen. */
  noteEndOfWork(): void {
    this.#outcome = { endMs: Math.round(this.#nowMs - (this.#zeroMs ?? 0)) };
  }

  /** Whether trouble of the machine explains the error that has ended the run. It never explains a node that has ended by itself. */
  async explains(error: unknown): Promise<boolean> {
    const { plan, environment, system } = this.#place;
    const { hasContainers, isVirtual } = traitsOf(plan.environment);
    const isAway = hasContainers && !isVirtual && (await environment.capabilities()).spoiledBy !== undefined;
    if (isAway || (error instanceof OperatingError && error.spoiledBy !== undefined)) this.note({ kind: 'engine' });
    if (!(error instanceof OperatingError) && isTakenPort(error)) this.note({ kind: 'port' });
    const hasNodeEnded = this.#failedStarts.some((failure) => this.#isOwnExit(failure));
    const isRecent = ({ atMs, forMs = Infinity }: RunnerTrouble): boolean => atMs + forMs + errorDelayMs >= this.#nowMs;
    const isExplained = !hasNodeEnded && this.#troubles.some(isRecent);
    this.#outcome = {
      ...this.#outcome,
      ...(hasNodeEnded && { hasNodeEnded }),
      ...(isExplained && { error: hiddenSecrets(errorLine(error), system.secrets ?? {}) }),
    };
    return isExplained;
  }

  [Symbol.dispose](): void {
    this.#ended.abort();
    this.#standstills?.[Symbol.dispose]();
    if (this.#troubles.length === 0 && this.#outcome.hasNodeEnded !== true) return;
    const zeroMs = this.#zeroMs ?? this.#nowMs;
    const troubles = this.#troubles.map((one) => ({ ...one, atMs: Math.round(one.atMs - zeroMs) }));
    storeJson(this.#files.runner, { version: 1, troubles, ...this.#outcome } satisfies RunnerRecord);
  }

  get #nowMs(): number {
    return (this.#clock?.nowNs() ?? 0) / 1e6;
  }

  /** A server may rightly give up when it loses its network. */
  #isOwnExit({ node, exit }: FailedStart): boolean {
    if (exit === null || exit.startsWith('is no longer watched')) return false;
    return !this.#troubles.some(({ part }) => part === node || part === `${node}-holder`);
  }
}
