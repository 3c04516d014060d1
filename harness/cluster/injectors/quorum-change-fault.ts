import { isDeepStrictEqual } from 'node:util';
import type { BasicFault, Clock, ProbeResult, QuorumSystem, QuorumsFault } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import type { QuorumChanger } from './quorum-changer.ts';

export type QuorumChangeFaultParts = Readonly<{
  fault: QuorumsFault;
  changer: QuorumChanger;
  clock: Clock;
  /** Prepares the short fault at the beginning of a change. */
  prepare: (during: BasicFault) => PreparedFault;
}>;

/** Longer than most election timeouts. */
const duringMs = 700;
/** How long a window waits for a change. After that the change continues in the background. */
const patienceMs = 5_000;
const finalPatienceMs = 20_000;
const lookAgainMs = 50;

/**
 * Changes the quorums of the running cluster. The proof is a node that leads with the new quorums and decides something. Healing changes
 * them back.
 */
export class QuorumChangeFault implements PreparedFault {
  readonly fault: QuorumsFault;
  readonly #parts: QuorumChangeFaultParts;
  #during: PreparedFault | null = null;
  #isHealing = false;

  constructor(parts: QuorumChangeFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  begin(signal: AbortSignal): Promise<void> {
    return this.#changeTo(this.fault.to, signal);
  }

  async heal(signal: AbortSignal): Promise<void> {
    this.#isHealing = true;
    await this.#endDuring(signal);
    await this.#changeTo(this.fault.from, signal);
  }

  async healForGood(signal: AbortSignal): Promise<void> {
    this.#isHealing = true;
    await this.#endDuring(signal);
    await this.#parts.changer.finish(this.fault.from, finalPatienceMs, signal);
  }

  probe(signal: AbortSignal): Promise<ProbeResult> {
    return this.#isHealing ? this.#probeHealed(signal) : this.#probeEffect(signal);
  }

  async #changeTo(system: QuorumSystem, signal: AbortSignal): Promise<void> {
    const { changer, clock, prepare } = this.#parts;
    if (this.fault.during === null) changer.begin(system);
    else {
      this.#during = prepare(this.fault.during);
      await this.#during.begin(signal);
      changer.begin(system);
      await clock.sleep(duringMs, signal);
      await this.#endDuring(signal);
    }
    await changer.isDone(patienceMs, signal);
  }

  async #endDuring(signal: AbortSignal): Promise<void> {
    await this.#during?.heal(signal);
    this.#during = null;
  }

  /** Waits for a decision of the node that leads with the new quorums. */
  async #probeEffect(signal: AbortSignal): Promise<ProbeResult> {
    const { changer, clock } = this.#parts;
    const untilNs = clock.nowNs() + patienceMs * 1e6;
    let before = await changer.look();
    for (;;) {
      await clock.sleep(lookAgainMs, signal);
      const seen = await changer.look();
      const isNew = isDeepStrictEqual(seen.latest?.system, this.fault.to);
      const isSameLeader = before.leader !== null && before.leader.node === seen.leader?.node;
      const isSameSetting = before.latest?.number === seen.latest?.number;
      const decided =
        isNew && isSameLeader && isSameSetting
          ? (seen.leader?.known.decisions ?? 0) - (before.leader?.known.decisions ?? 0)
          : 0;
      if (decided > 0) {
        const evidence = `${seen.leader?.node.node} leads with the quorums ${this.fault.text} and just decided ${decided} instances`;
        return { effective: true, healed: false, evidence };
      }
      if (clock.nowNs() >= untilNs) {
        const missing = isNew ? 'nothing was decided with them' : 'the cluster uses different ones';
        return {
          effective: false,
          healed: !isNew,
          evidence: `the quorums should be ${this.fault.text}, but ${missing}`,
        };
      }
      if (!isSameLeader || !isSameSetting || decided < 0) before = seen;
    }
  }

  async #probeHealed(signal: AbortSignal): Promise<ProbeResult> {
    const healed = await this.#parts.changer.finish(this.fault.from, finalPatienceMs, signal);
    const evidence = healed ? 'the original quorums are restored' : 'the quorums were not changed back';
    return { effective: false, healed, evidence };
  }
}
