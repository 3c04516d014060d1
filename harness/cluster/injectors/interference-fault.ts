import { counted, invariant } from '#foundation';
import type { Clock, Interference, InterferenceEffect, Interferences, ProbeResult } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import { waitOnClock } from './wait-on-clock.ts';

/** How long a probe waits for the first hit. */
const hitTimeoutMs = 500;

const held = { noun: 'connection', deed: 'held', miss: 'the nodes sent nothing over these links' } as const;
const words: Readonly<Record<Interference['variant'], Readonly<{ noun: string; deed: string; miss: string }>>> = {
  hold: held,
  'hold-one': held,
  overtake: held,
  reset: { ...held, deed: 'reset' },
  lose: { ...held, deed: 'reset' },
  sync: { noun: 'sync', deed: 'stalled', miss: 'the nodes made no sync' },
  calls: { noun: 'system call', deed: 'stalled', miss: 'the nodes made no system call' },
  code: {
    noun: 'thread',
    deed: 'held',
    miss: 'no thread reached a place at which it can be held',
  },
};

/** Held or reset connections, and stalled threads. The proof is a connection or a thread of the nodes that was hit; without one, it is idle. */
export class InterferenceFault implements PreparedFault {
  readonly fault: Interference;
  readonly #interferences: Interferences;
  readonly #clock: Clock;
  #number = -1;
  #isHealed = false;

  constructor(fault: Interference, interferences: Interferences | undefined, clock: Clock) {
    invariant(interferences !== undefined, 'only a simulation has this fault', { kind: fault.kind });
    this.fault = fault;
    this.#interferences = interferences;
    this.#clock = clock;
  }

  async begin(): Promise<void> {
    this.#number = this.#interferences.begin(this.fault);
  }

  async probe(signal: AbortSignal): Promise<ProbeResult> {
    const effect = (): InterferenceEffect => this.#interferences.effect(this.#number);
    await waitOnClock(this.#clock, () => this.#isHealed || effect().hits > 0, { timeoutMs: hitTimeoutMs, signal });
    const { hits, first, left } = effect();
    const { noun, deed, miss } = words[this.fault.variant];
    if (left === 0) return { effective: false, healed: true, evidence: `no ${noun} is ${deed}` };
    if (this.#isHealed) return { effective: false, healed: false, evidence: `${noun}s are still ${deed}` };
    if (first === null) return { effective: true, isIdle: true, healed: false, evidence: miss };
    // The node chose the names of its functions, and they end up in a terminal.
    const evidence = `${deed} ${counted(hits, noun)}, first ${first.replaceAll(/\p{Cc}/gu, '?')}`;
    return { effective: true, healed: false, evidence };
  }

  async heal(): Promise<void> {
    this.#isHealed = true;
    this.#interferences.end(this.#number);
  }
}
