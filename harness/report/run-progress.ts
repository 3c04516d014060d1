import { describeFault } from '#nemesis';
import { nemesisEvent } from '../judge/fault-windows.ts';
import { leaderText } from '../run/leader-spans.ts';
import type { RunEvent, RunPhase } from '../run/run-event.ts';

/** Summarizes the events of a run in a progress line. */
export class RunProgress {
  #phase: RunPhase = 'start';
  #ok = 0;
  #fail = 0;
  #info = 0;
  #fault: string | null = null;
  /** Null until a node has led: some systems do not report leaders. */
  #leader: string | null = null;

  get phase(): RunPhase {
    return this.#phase;
  }

  take(event: RunEvent): void {
    switch (event.kind) {
      case 'opened':
        return;
      case 'phase':
        this.#phase = event.phase;
        return;
      case 'op':
        this.#takeOp(event.op);
        return;
      case 'status':
        this.#leader = leaderText(event.reports) ?? (this.#leader === null ? null : 'nobody');
    }
  }

  /** Operations so far, the current fault and the leader. */
  line(): string {
    const ops = `ok ${this.#ok}, fail ${this.#fail}, info ${this.#info}`;
    return `${ops}; fault: ${this.#fault ?? 'none'}${this.#leader === null ? '' : `; leader: ${this.#leader}`}`;
  }

  #takeOp(op: Extract<RunEvent, { kind: 'op' }>['op']): void {
    if (op.type === 'ok') this.#ok += 1;
    if (op.type === 'fail') this.#fail += 1;
    const event = nemesisEvent(op);
    if (event === null && op.type === 'info') this.#info += 1;
    if (event?.phase === 'inject') this.#fault = describeFault(event.fault).text;
    if (event?.phase === 'heal' || event?.phase === 'heal-all') this.#fault = null;
  }
}
