import type { Op } from '#checker';
import { errorMessage, InvariantViolation, OperatingError } from '#foundation';
import type { ActiveFault, Cluster, Fault, NotedFault, Recorder, WindowFault } from '#interfaces';
import { faultName } from './fault-plan.ts';
import type { FaultStep } from './fault-schedule.ts';
import { absentFault, withoutStrike } from './muted-fault.ts';
import type { Absence, AddedPurpose, NemesisEvent } from './nemesis-event.ts';

/** The fault of a window, in force. */
export type WindowActive = Pick<ActiveFault, 'probe' | 'heal' | 'repairs' | 'struck'> &
  Readonly<{ fault: WindowFault }>;

/** Injects a fault and records it. `how`: as for the injector. */
export type AddFault = (fault: Fault, how?: How) => Promise<ActiveFault>;

type How = Readonly<{ mayOverlap: boolean }>;
type Added = Extract<NemesisEvent, { phase: 'added' }>;

export type FaultActionsParts = Readonly<{
  /** Default: no steps. */
  schedule?: readonly FaultStep[];
  cluster: Pick<Cluster, 'clock' | 'faults'>;
  recorder: Recorder;
  signal: AbortSignal;
  /** Its result is aborted while the system asks for a time without faults. Faults are then healed, and new ones wait. Absent: it never asks. */
  calm?: (() => AbortSignal) | undefined;
  /** It aborts when the calm will never end (default: each may end). */
  ended?: AbortSignal | undefined;
  /** A step of the final heal. It returns whether it has started any node (default: crashed nodes stay down). */
  restartCrashed?: ((noted: NotedFault) => Promise<boolean>) | undefined;
}>;

const calmEveryMs = 100;

/** Injects, probes and heals faults, and records each action as a `NemesisEvent`. Nothing else calls the injector of a cluster. */
export class FaultActions {
  /** Whether a node has not become ready in a heal. */
  hasLostNode = false;
  readonly #parts: FaultActionsParts;
  /** The latest activation of each different fault that the audit probes, with its window. */
  readonly #audited = new Map<string, Readonly<{ active: WindowActive; window: number }>>();
  readonly #proved = new Set<string>();

  constructor(parts: FaultActionsParts) {
    this.#parts = parts;
  }

  /** Whether a probe has seen an effect of the fault with this name. */
  hasProved(name: string): boolean {
    return this.#proved.has(name);
  }

  /** Injects the fault of a window, or what stands for it if the step is muted. `how`: as for the injector. */
  async inject(window: number, fault: Fault, how?: How): Promise<ActiveFault> {
    const { cluster, schedule, signal } = this.#parts;
    if (fault.kind === 'quiet') return spellInForce(fault);
    if (schedule?.[window]?.isMuted !== true) return cluster.faults.inject(fault, signal, how);
    return 'rules' in fault ? cluster.faults.inject(withoutStrike(fault), signal, how) : absentFault(fault);
  }

  /**
   * Injects a fault that is no step of the schedule. It gets no probe and no audit, so it proves nothing about a kind of fault. `injectedAt` is
   * the line from which it is in force. @throws as the injector
   */
  async add(
    purpose: AddedPurpose,
    fault: Fault,
    how?: How & Readonly<{ absence?: Absence }>,
  ): Promise<ActiveFault & Readonly<{ injectedAt: Op }>> {
    const { cluster, signal } = this.#parts;
    signal.throwIfAborted();
    const { note, noteFailure } = this.#begin(purpose, fault);
    const active = await cluster.faults.inject(fault, signal, how).catch(noteFailure);
    const injectedAt = note('injected', how?.absence && { absence: how.absence });
    const heal = async (healing: AbortSignal): Promise<void> => {
      note('healing');
      await active.heal(healing).catch(noteFailure);
      note('heal');
    };
    return { fault, injectedAt, probe: (probing) => active.probe(probing), heal };
  }

  /** Records the faults that the cluster causes by itself. */
  noted(purpose: AddedPurpose): NotedFault {
    return async (fault, act) => {
      const { note, noteFailure } = this.#begin(purpose, fault);
      await act().catch(noteFailure);
      note('heal');
    };
  }

  #begin(purpose: AddedPurpose, fault: Fault) {
    const first = { phase: 'added', stage: 'inject', purpose, fault } as const;
    const { index: begun } = this.record(fault.kind, first);
    const note = (stage: Added['stage'], more?: Pick<Added, 'absence' | 'error'>): Op =>
      this.record(fault.kind, { ...first, stage, begun, ...more });
    const noteFailure = (error: unknown): never => {
      note('failed', { error: errorMessage(error) });
      throw error;
    };
    return { note, noteFailure };
  }

  /** Undoes every fault that is in force. @throws as the injector */
  undoAll(signal: AbortSignal = this.#parts.signal): Promise<void> {
    return this.#parts.cluster.faults.healAll(signal, this.noted('renewal'));
  }

  /** Adds a fault to the audit. A probe that sees an effect does that too. */
  audit(window: number, active: WindowActive, fault: WindowFault = active.fault): void {
    this.#audited.set(JSON.stringify(fault), { active, window });
  }

  /** `outdated` aborts when the heal begins, if the caller does not wait for the probe. Then the result is dropped. */
  async probe(
    window: number,
    active: WindowActive,
    when: 'injected' | 'before-heal',
    outdated?: AbortSignal,
  ): Promise<void> {
    const { fault } = active;
    const seen = await this.attempt(window, 'probe', fault, () => active.probe(this.#parts.signal));
    if (seen === null || outdated?.aborted === true) return;
    const { effective, evidence, clocks, isIdle, struck, place } = seen;
    if (effective && isIdle !== true && fault.kind !== 'quiet') this.#proved.add(faultName(fault));
    if (outdated !== undefined && effective && fault.kind !== 'quiet') this.audit(window, active);
    const reported = {
      ...(clocks !== undefined && { clocks }),
      ...(isIdle === true && { isIdle }),
      ...(struck !== undefined && place !== undefined && { struck, place }),
    };
    this.record(fault.kind, { phase: 'probe', window, when, fault, effective, evidence, ...reported });
  }

  async heal(window: number, active: WindowActive): Promise<void> {
    const { fault } = active;
    this.record(fault.kind, { phase: 'healing', window, fault });
    const healed = await this.attempt(window, 'heal', fault, async () => {
      await active.heal(this.#parts.signal);
      return true;
    });
    const repairs = active.repairs?.() ?? [];
    if (repairs.length > 0) this.record(fault.kind, { phase: 'repair', window, fault, repairs });
    if (healed) this.record(fault.kind, { phase: 'heal', window, fault });
  }

  /** Also runs after an abort. The injector has its own deadlines. `settle` runs before the audit, which reports what it leaves open. */
  async healAndAudit(settle?: () => Promise<void>): Promise<void> {
    const restart = async (): Promise<boolean> =>
      (await this.#parts.restartCrashed?.(this.noted('after-crash'))) === true;
    const unaborted = new AbortController().signal;
    try {
      await this.undoAll(unaborted).then(restart, async (error: unknown) => {
        // The heal may have waited for a node that has crashed.
        if (error instanceof InvariantViolation || !(await restart())) throw error;
        await this.undoAll(unaborted);
      });
      this.record('heal-all', { phase: 'heal-all' });
    } catch (error) {
      this.record('heal-all', { phase: 'heal-all', ...failureOf(error) });
    }
    if (settle !== undefined) await settle().catch(() => undefined);
    for (const { active, window } of this.#audited.values()) {
      const { fault } = active;
      const seen = await this.attempt(window, 'audit', fault, () => active.probe(unaborted));
      if (seen === null) continue;
      const { healed, evidence, isUnready = false } = seen;
      this.record(fault.kind, { phase: 'audit', window, fault, healed, evidence, ...(!healed && { isUnready }) });
    }
  }

  /** Runs `act`, and records its failure in the history. null: it failed. Aborts and programming errors are thrown. */
  async attempt<T>(
    window: number,
    step: 'inject' | 'probe' | 'heal' | 'audit',
    fault: WindowFault,
    act: () => Promise<T>,
  ): Promise<T | null> {
    try {
      return await act();
    } catch (error) {
      if (error instanceof InvariantViolation) throw error;
      if (this.#parts.signal.aborted && step !== 'audit') throw error;
      const failure = failureOf(error);
      this.hasLostNode ||= step === 'heal' && failure.isUnready;
      this.record(fault.kind, { phase: 'failed', window, step, fault, ...failure });
      return null;
    }
  }

  /** It returns early if the schedule has `ended`. */
  async sleepUntil(timeNs: number): Promise<void> {
    const { cluster, signal, ended } = this.#parts;
    signal.throwIfAborted();
    const delayMs = (timeNs - cluster.clock.nowNs()) / 1e6;
    if (delayMs <= 0) return;
    if (ended === undefined) await cluster.clock.sleep(delayMs, signal);
    else await cluster.clock.sleep(delayMs, AbortSignal.any([signal, ended])).catch(() => signal.throwIfAborted());
  }

  /** Like `sleepUntil`, for a fault in force: a calm ends it early. */
  async holdUntil(timeNs: number): Promise<void> {
    const { cluster, signal, calm } = this.#parts;
    if (calm === undefined) return this.sleepUntil(timeNs);
    const delayMs = Math.max(0, (timeNs - cluster.clock.nowNs()) / 1e6);
    await cluster.clock.sleep(delayMs, AbortSignal.any([signal, calm()])).catch(() => signal.throwIfAborted());
  }

  get hasEnded(): boolean {
    return this.#parts.ended?.aborted === true;
  }

  get isCalm(): boolean {
    return this.#parts.calm?.().aborted === true;
  }

  /** Waits for the end of a calm. False: it lasts beyond `timeNs`. */
  async outlastCalm(timeNs: number): Promise<boolean> {
    const { cluster, signal } = this.#parts;
    while (this.isCalm && !this.hasEnded && cluster.clock.nowNs() < timeNs)
      await cluster.clock.sleep(calmEveryMs, signal);
    return !this.isCalm;
  }

  record(f: string, event: NemesisEvent): Op {
    const isMuted = 'window' in event && this.#parts.schedule?.[event.window]?.isMuted === true;
    const value: NemesisEvent = isMuted ? { phase: 'muted', event } : event;
    return this.#parts.recorder.record({ process: 'nemesis', type: 'info', f: isMuted ? 'muted' : f, value });
  }
}

/** The clients follow the history, so the record of a quiet spell is all that it takes. */
function spellInForce(fault: Fault): ActiveFault {
  const seen = { effective: true, healed: true, evidence: 'the clients were told to hold back' };
  return { fault, probe: async () => seen, heal: async () => undefined };
}

function failureOf(error: unknown): Readonly<{ error: string; isUnready: boolean }> {
  return { error: errorMessage(error), isUnready: error instanceof OperatingError && error.code === 'NODE_NOT_READY' };
}
