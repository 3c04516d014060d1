import { assertNever } from '#foundation';
import type { Fault, ProbeResult } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyNode } from './faulty-node.ts';
import { afterFault, combineObservations, type NodeFaultParts } from './node-fault.ts';
import { waitOnClock } from './wait-on-clock.ts';

type RestartFaultParts = NodeFaultParts<Extract<Fault, { kind: 'restart' }>>;

/** The pauses between the kills of a storm, used in rotation. */
const stormPausesMs = [60, 250, 120, 400];
/**
 * How long a starting node runs before it is killed again, used in rotation. The values range from its first instructions
 * to its first messages.
 */
const earlyPausesMs = [30, 300, 90, 600, 160, 450];
const rollingPauseMs = 200;
const swizzlePauseMs = 150;
const proofTimeoutMs = 5_000;

/**
 * Repeatedly kills and starts nodes until it is healed. Kills since the previous probe are the proof. With `swizzle`, nodes
 * stop one by one, and start in the opposite order when the fault is healed.
 */
export class RestartFault implements PreparedFault {
  readonly fault: RestartFaultParts['fault'];
  readonly #parts: RestartFaultParts;
  readonly #healed = new AbortController();
  /** Starts that are not awaited. They fail when the node is killed again. */
  readonly #starts: Promise<unknown>[] = [];
  #victims: readonly FaultyNode[] = [];
  #kills = 0;
  #provedKills = 0;
  #work: Promise<unknown> = Promise.resolve();

  constructor(parts: RestartFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(signal: AbortSignal): Promise<void> {
    const lives = await Promise.all(this.#parts.nodes.map((node) => node.life()));
    this.#victims = this.#parts.nodes.filter((node, place) => lives[place] !== null || node.comesBack === true);
    if (this.fault.variant === 'swizzle') {
      for (const node of this.#victims) {
        await this.#kill(node);
        await this.#parts.clock.sleep(swizzlePauseMs, signal);
      }
    } else if (this.#victims.length > 0) {
      this.#work = this.#killAgain();
      this.#work.catch(() => undefined); // healing reports it
    }
  }

  async probe(): Promise<ProbeResult> {
    const names = this.#victims.map(({ node }) => node).join(', ');
    if (this.#healed.signal.aborted) return this.#probeHealed();
    if (this.fault.variant === 'swizzle') {
      const lives = await Promise.all(this.#victims.map((node) => node.life()));
      return combineObservations(
        this.#victims.map(({ node }, place) => {
          const isDown = lives[place] === null;
          return { inForce: isDown, healed: !isDown, evidence: `${node} ${isDown ? 'is down' : 'runs'}` };
        }),
      );
    }
    const isNewKill = (): boolean => this.#kills > this.#provedKills;
    const isKilling = await waitOnClock(this.#parts.clock, isNewKill, { timeoutMs: proofTimeoutMs });
    this.#provedKills = this.#kills;
    const evidence = `${this.#kills} kills of ${names || 'no node'} so far`;
    return { effective: isKilling, healed: false, evidence };
  }

  async heal(signal: AbortSignal): Promise<void> {
    const { clock, readyTimeoutMs } = this.#parts;
    this.#healed.abort();
    await this.#work;
    await Promise.allSettled(this.#starts);
    const starts: Promise<void>[] = [];
    for (const [place, node] of this.#victims.toReversed().entries()) {
      if (this.fault.variant === 'swizzle' && place > 0) await clock.sleep(swizzlePauseMs, signal);
      starts.push(node.start(readyTimeoutMs, signal));
    }
    await Promise.allSettled(starts);
    await Promise.all(starts);
  }

  async #killAgain(): Promise<void> {
    const { clock, readyTimeoutMs } = this.#parts;
    const { signal } = this.#healed;
    const rest = (pauseMs: number | undefined): Promise<void> =>
      clock.sleep(pauseMs ?? 0, signal).catch(() => undefined); // aborted by the heal
    for (let turn = 0; !signal.aborted; turn += 1) {
      const node = this.#victims[turn % this.#victims.length];
      if (node === undefined) return;
      switch (this.fault.variant) {
        case 'rolling':
          await this.#kill(node);
          await node.start(readyTimeoutMs, new AbortController().signal);
          await rest(rollingPauseMs);
          break;
        case 'storm':
          await this.#kill(node);
          this.#start(node);
          await rest(stormPausesMs[turn % stormPausesMs.length]);
          break;
        case 'early':
          await Promise.all(this.#victims.map((victim) => this.#kill(victim)));
          for (const victim of this.#victims) this.#start(victim);
          await rest(earlyPausesMs[turn % earlyPausesMs.length]);
          break;
        case 'swizzle':
          return; // it kills each node once
        default:
          assertNever(this.fault.variant);
      }
    }
  }

  async #kill(node: FaultyNode): Promise<void> {
    await node.kill();
    if ((await node.life()) === null) this.#kills += 1;
  }

  #start(node: FaultyNode): void {
    const start = node.start(this.#parts.readyTimeoutMs, new AbortController().signal);
    start.catch(() => undefined);
    this.#starts.push(start);
  }

  async #probeHealed(): Promise<ProbeResult> {
    const { clock } = this.#parts;
    const seen = await Promise.all(
      this.#victims.map(async (node) => {
        const isReady = await becomesHealthy(node, clock);
        return afterFault(node.node, isReady);
      }),
    );
    return combineObservations(seen);
  }
}
