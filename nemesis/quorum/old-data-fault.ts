import { invariant } from '#foundation';
import type { Cluster, FaultStage, ProbeResult, QuorumFault } from '#interfaces';
import { hitNodes } from '../allowed-faults.ts';
import type { AddFault } from '../fault-actions.ts';
import type { SceneClients } from '../scenes/scene-stage.ts';
import { StagedFault } from '../staged-fault.ts';

export type OldDataParts = Readonly<{
  /** It has the stages of `oldDataStages`. */
  fault: QuorumFault;
  cluster: Cluster;
  clients: SceneClients;
  inject: AddFault;
  onStage: (name: string) => void;
  signal: AbortSignal;
}>;

/** A quorum may have to start and to elect a leader on a busy machine. */
const serveMsMax = 60_000;
const answerMsMax = 10_000;
const lookEveryMs = 20;
const retryMs = 200;
/** The last messages of the killed nodes arrive within this time, and find nobody. */
const drainMs = 500;
/** Without registers, the workload chooses the operations. So many of them include reads and writes. */
const drawnOperations = 30;

/** Performs `quorum:old-data`. With registers, its proof is a read that misses an acknowledged write. Otherwise the checker has to find one. */
export class OldDataFault {
  readonly fault: QuorumFault;
  /** Whether a read has missed the write. The clients then stay held, and the heal waits for no node. */
  hasLostWrite = false;
  readonly #parts: OldDataParts;
  readonly #staged: StagedFault;
  #hasRegisters = false;
  /** Null: it is not in force. */
  #seen: Pick<ProbeResult, 'effective' | 'evidence'> | null = null;

  constructor(parts: OldDataParts) {
    this.fault = parts.fault;
    this.#parts = parts;
    this.#staged = new StagedFault({ clock: parts.cluster.clock, inject: parts.inject });
  }

  async begin(): Promise<void> {
    const { clients } = this.#parts;
    this.#hasRegisters = clients.begin() !== null;
    try {
      this.#seen = await this.#loseWrite();
    } finally {
      if (!this.hasLostWrite) clients.end();
    }
  }

  async probe(signal: AbortSignal): Promise<ProbeResult> {
    return this.#seen === null ? this.#staged.probe(signal) : { ...this.#seen, healed: false };
  }

  async heal(signal: AbortSignal): Promise<void> {
    this.#seen = null;
    await this.#staged.heal(signal);
    if (!this.hasLostWrite) await this.#parts.cluster.ready(serveMsMax, signal);
  }

  async #loseWrite(): Promise<Pick<ProbeResult, 'effective' | 'evidence'>> {
    const { cluster, clients, signal } = this.#parts;
    const [copying, writing, restoring, reading] = this.fault.stages;
    invariant(!!copying && !!writing && !!restoring && !!reading, 'the fault has four stages');
    const saveData = cluster.saveData?.bind(cluster);
    invariant(saveData !== undefined, 'the plan has checked that the data can be copied');
    const shared = copying.faults.flatMap(hitNodes);
    const at = ({ clientsAt = [] }: FaultStage): string => clientsAt.join(', ');
    const unserved = (f: string, stage: FaultStage) => ({
      effective: false,
      evidence: `${at(stage)} served no ${f} within ${serveMsMax / 1000} s`,
    });

    // With an older value, the last read is wrong even for a checker that excuses a missing key.
    if (!(await this.#serve('write', copying))) return unserved('write', copying);
    await this.#staged.enter(copying, signal);
    const restorers: (() => Promise<void>)[] = [];
    for (const node of shared) restorers.push(await saveData(node));

    await this.#enter(writing);
    if (!(await this.#serve('write', writing))) return unserved('write', writing);

    await this.#enter(restoring);
    const kills = await this.#staged.probe(signal);
    if (!kills.effective) return { effective: false, evidence: kills.evidence };
    for (const restore of restorers) await restore();
    await cluster.clock.sleep(drainMs, signal);

    await this.#enter(reading);
    if (!(await this.#serve('read', reading))) return unserved('read', reading);
    this.hasLostWrite = clients.isViolated();
    const result = this.hasLostWrite ? 'missed it' : this.#hasRegisters ? 'still had it' : 'served clients';
    return {
      effective: this.hasLostWrite || !this.#hasRegisters,
      evidence: `${at(writing)} took a write; ${shared.join(', ') || 'no node'} got older data; ${at(reading)} ${result}`,
    };
  }

  #enter(stage: FaultStage): Promise<void> {
    this.#parts.onStage(stage.name);
    return this.#staged.enter(stage, this.#parts.signal);
  }

  /** Sends the request to the nodes of the stage in turn. Returns whether it has succeeded in time. */
  async #serve(f: 'read' | 'write', { clientsAt: nodes = [] }: FaultStage): Promise<boolean> {
    const { cluster, clients, signal } = this.#parts;
    const { clock } = cluster;
    const endNs = clock.nowNs() + serveMsMax * 1e6;
    let missing = this.#hasRegisters ? 1 : drawnOperations;
    for (let failures = 0; missing > 0 && clock.nowNs() < endNs; ) {
      const request = clients.send(nodes[failures % nodes.length] ?? '', f);
      const givenUpNs = clock.nowNs() + answerMsMax * 1e6;
      while (request.outcome === 'open' && clock.nowNs() < givenUpNs) await clock.sleep(lookEveryMs, signal);
      if (request.outcome === 'ok') missing -= 1;
      else {
        failures += 1;
        await clock.sleep(retryMs, signal);
      }
    }
    return missing === 0;
  }
}
