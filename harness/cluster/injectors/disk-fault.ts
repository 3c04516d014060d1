import { setTimeout as delay } from 'node:timers/promises';
import { invariant } from '#foundation';
import type { Fault, ProbeResult } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyDisk } from './disk/node-disk.ts';
import { diskReach, fullReach, withinReach } from './disk-reach.ts';
import type { FaultyNode } from './faulty-node.ts';
import { combineObservations, type NodeFaultParts, type NodeObservation } from './node-fault.ts';

type DiskTrouble = 'full' | 'slow' | 'failing';

const slowMs = 100;
const triesMax = 8;
/** The pause between probe writes, so that they sample different moments of an intermittently slow disk. */
const tryEveryMs = 40;

const troubles: Readonly<
  Record<DiskTrouble, Readonly<{ begin(disk: FaultyDisk): Promise<void>; end(disk: FaultyDisk): Promise<void> }>>
> = {
  full: { begin: (disk) => disk.fill(), end: (disk) => disk.empty() },
  slow: { begin: (disk) => disk.slowDown(), end: (disk) => disk.speedUp() },
  failing: { begin: (disk) => disk.breakDown(), end: (disk) => disk.repair() },
};

/**
 * Makes the disks of nodes full, slow or broken. The proof is a test write. Nodes may exit because of the fault, and are
 * restarted when it is healed.
 */
export class DiskFault implements PreparedFault {
  readonly fault: Fault;
  readonly #trouble: DiskTrouble;
  readonly #nodes: readonly Readonly<{ node: FaultyNode; disk: FaultyDisk }>[];
  readonly #readyTimeoutMs: number;
  #isHealed = false;
  #reach = fullReach;

  constructor(parts: NodeFaultParts & Readonly<{ trouble: DiskTrouble }>) {
    this.fault = parts.fault;
    this.#trouble = parts.trouble;
    this.#readyTimeoutMs = parts.readyTimeoutMs;
    this.#nodes = parts.nodes.map((node) => {
      invariant(node.disk !== undefined && node.disk !== null, 'a disk fault targets nodes with a disk', {
        node: node.node,
      });
      return { node, disk: node.disk };
    });
  }

  async begin(): Promise<void> {
    this.#reach = await diskReach(this.#nodes.map(({ node }) => node));
    for (const { node } of this.#nodes) node.expectEnd?.(this.fault, true);
    await Promise.all(this.#nodes.map(({ disk }) => troubles[this.#trouble].begin(disk)));
  }

  async probe(): Promise<ProbeResult> {
    const seen = await Promise.all(this.#nodes.map(({ node, disk }) => this.#observe(node, disk)));
    return withinReach(combineObservations(seen), this.#reach);
  }

  async heal(signal: AbortSignal): Promise<void> {
    this.#isHealed = true;
    // the disk must be unused during repair
    if (this.#trouble === 'failing') await Promise.all(this.#nodes.map(({ node }) => node.kill()));
    await Promise.all(this.#nodes.map(({ disk }) => troubles[this.#trouble].end(disk)));
    const recovery = { fault: this.fault, from: `its disk was ${this.#trouble}`, timeoutMs: this.#readyTimeoutMs };
    await Promise.all(this.#nodes.map(({ node }) => node.recover(recovery, signal)));
  }

  async #observe(node: FaultyNode, disk: FaultyDisk): Promise<NodeObservation> {
    const seen = await diskState(disk, this.#isHealed);
    const inForce = { full: 'full', slow: 'slow', failing: 'broken' }[this.#trouble] === seen;
    return {
      inForce,
      healed: seen === 'fine' && (await node.isHealthy()),
      evidence: `the disk of ${node.node} is ${seen}`,
    };
  }
}

/**
 * Classifies a disk by a few test writes. An intermittently slow disk has several slow writes. A healed disk needs only one
 * fast write, because the machine may be busy.
 */
async function diskState(disk: FaultyDisk, isHealed: boolean): Promise<'fine' | 'slow' | 'full' | 'broken'> {
  let slow = 0;
  for (let tries = 1; tries <= triesMax; tries += 1) {
    const outcome = await disk.tryWrite();
    if (typeof outcome !== 'number') return outcome;
    if (outcome >= slowMs) slow += 1;
    if (isHealed && slow < tries) return 'fine';
    if (slow >= 2 && !isHealed) return 'slow';
    await delay(tryEveryMs);
  }
  return isHealed ? 'slow' : 'fine';
}
