import type { Fault, ProbeResult } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyNode } from './faulty-node.ts';
import { combineObservations, type NodeFaultParts, type NodeObservation } from './node-fault.ts';

const stopped = 'T';
/** The node runs for one tenth of the time. */
const standsMs = 180;
const runsMs = 20;
const looks = 15;
const looksEveryMs = 37;
/** The number of samples that must find the process stopped. */
const stoppedLooksMin = 9;

/**
 * Starves nodes of processor time by stopping and continuing them five times a second. The proof is how often they are
 * found stopped.
 */
export class StarveFault implements PreparedFault {
  readonly fault: Fault;
  readonly #parts: NodeFaultParts;
  readonly #healed = new AbortController();
  #work: Promise<unknown> = Promise.resolve();

  constructor(parts: NodeFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(): Promise<void> {
    this.#work = Promise.all(this.#parts.nodes.map((node) => this.#starve(node)));
    this.#work.catch(() => undefined); // healing reports it
  }

  async probe(): Promise<ProbeResult> {
    return combineObservations(await Promise.all(this.#parts.nodes.map((node) => this.#observe(node))));
  }

  async heal(signal: AbortSignal): Promise<void> {
    const { nodes, readyTimeoutMs } = this.#parts;
    this.#healed.abort();
    await this.#work;
    await Promise.all(nodes.map((node) => node.ready(readyTimeoutMs, signal)));
  }

  async #starve(node: FaultyNode): Promise<void> {
    const { clock } = this.#parts;
    const { signal } = this.#healed;
    const wait = (delayMs: number): Promise<void> => clock.sleep(delayMs, signal).catch(() => undefined); // aborted by the heal
    while (!signal.aborted) {
      await node.signal('SIGSTOP');
      await wait(standsMs);
      await node.signal('SIGCONT');
      await wait(runsMs);
    }
  }

  async #observe(node: FaultyNode): Promise<NodeObservation> {
    const { clock } = this.#parts;
    let stands = 0;
    for (let look = 0; look < looks; look += 1) {
      if ((await node.life())?.state === stopped) stands += 1;
      await clock.sleep(looksEveryMs);
    }
    const isReady = stands > 0 || (await becomesHealthy(node, clock));
    return {
      inForce: stands >= stoppedLooksMin,
      healed: stands === 0 && isReady,
      evidence: `${node.node} was stopped in ${stands} of ${looks} samples`,
    };
  }
}
