import { assertNever, waitUntil } from '#foundation';
import type { CallRule, SystemCall } from '#interfaces';
import { CallMatcher } from '#nemesis';
import {
  ERRNO,
  EVENT,
  isStopped,
  passOn,
  RETURN_TRAP,
  Registers,
  type Report,
  resume,
  resumeUntilReturn,
  SIGNAL,
  stoppedCall,
} from '#simulator/tracer';
import type { TracerQuestion, TracerState } from './protocol.ts';
import { TracedProcesses } from './traced-processes.ts';

type Hit = Readonly<{ rule: CallRule; call: SystemCall }>;

const filterTimeoutMs = 10_000;

/** Applies rules to the system calls of one node. It gets every report of the node's threads, and decides how each goes on. */
export class CallTracer {
  readonly #processes = new TracedProcesses();
  /** Threads that wait before their call. */
  readonly #delayed = new Map<number, NodeJS.Timeout>();
  /** Threads whose return halts the node. */
  readonly #returning = new Map<number, Hit>();
  /** Threads that a signal has stopped. */
  readonly #paused = new Set<number>();
  /** Allocating them for each call would cost more than reading them. */
  readonly #registers = new Map<number, Registers>();
  #matcher = new CallMatcher([]);
  #directory = '';
  #isArmed = false;
  #isHalted = false;

  get state(): TracerState {
    return { hits: this.#matcher.hits, isPaused: this.#paused.size > 0 };
  }

  /** Returns when the rules are in force in all processes. */
  async arm({ rules, processes, directory }: Extract<TracerQuestion, { kind: 'arm' }>): Promise<void> {
    this.disarm();
    this.#isHalted = false;
    this.#matcher = new CallMatcher(rules);
    this.#directory = directory;
    this.#processes.attach(
      processes,
      rules.map(({ call }) => call),
    );
    const isReady = await waitUntil(() => this.#processes.areFiltered, { timeoutMs: filterTimeoutMs, everyMs: 5 });
    if (!isReady) throw new Error(`a process did not stop for the filter within ${filterTimeoutMs} ms`);
    this.#isArmed = true;
  }

  disarm(): void {
    this.#isArmed = false;
    this.#returning.clear();
    for (const [tid, timer] of this.#delayed) {
      clearTimeout(timer);
      if (!this.#isHalted) resume(tid);
    }
    this.#delayed.clear();
  }

  take(report: Report): void {
    const { tid } = report;
    this.#processes.take(report);
    this.#paused.delete(tid);
    // The kill may miss processes that left their group. They cannot notice it, because they are halted.
    if (this.#isHalted && report.kind === 'ended' && report.signal === SIGNAL.KILL) this.#processes.killAll();
    if (report.kind === 'ended') return this.#forget(tid);
    if (this.#isHalted) return;
    const returning = report.signal === RETURN_TRAP ? this.#returning.get(tid) : undefined;
    if (returning !== undefined) return this.#halt(returning);
    const hit = this.#isArmed && report.event === EVENT.SECCOMP ? this.#hitAt(tid) : null;
    if (hit !== null) return this.#delay(tid, hit);
    if (report.event === EVENT.STOP && report.signal !== SIGNAL.TRAP) this.#paused.add(tid);
    passOn(report);
  }

  #hitAt(tid: number): Hit | null {
    const call = stoppedCall(tid, this.#registersOf(tid), this.#directory, this.#matcher.tornFiles);
    const rule = call === null ? null : this.#matcher.ruleFor(call);
    return call === null || rule === null ? null : { rule, call };
  }

  #delay(tid: number, hit: Hit): void {
    const { rule, call } = hit;
    if (rule.outcome === 'run') this.#matcher.hit(rule, call);
    if (rule.delayMs === 0) return this.#act(tid, hit);
    const goOn = (): void => {
      this.#delayed.delete(tid);
      if (!this.#isHalted && isStopped(tid)) this.#act(tid, hit);
    };
    this.#delayed.set(tid, setTimeout(goOn, rule.delayMs));
  }

  #act(tid: number, hit: Hit): void {
    const { outcome } = hit.rule;
    switch (outcome) {
      case 'run':
        return resume(tid);
      case 'halt-before':
        return this.#halt(hit);
      case 'halt-after':
        this.#returning.set(tid, hit);
        return resumeUntilReturn(tid);
      case 'EIO':
      case 'ENOSPC':
        this.#registersOf(tid).answer(-ERRNO[outcome]);
        this.#matcher.hit(hit.rule, hit.call);
        return resume(tid);
      default:
        return assertNever(outcome);
    }
  }

  /** The controller kills the node, so that the end is expected, also by a container engine. Until then no thread may answer a client. */
  #halt({ rule, call }: Hit): void {
    this.#isHalted = true;
    this.#processes.interruptAll();
    this.#matcher.hit(rule, call);
  }

  #registersOf(tid: number): Registers {
    const registers = this.#registers.get(tid) ?? new Registers(tid);
    this.#registers.set(tid, registers);
    return registers.load();
  }

  #forget(tid: number): void {
    clearTimeout(this.#delayed.get(tid));
    for (const byThread of [this.#delayed, this.#returning, this.#registers]) byThread.delete(tid);
  }
}
