import { OperatingError } from '#foundation';
import type { Clock, Fault, ProbeResult } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyNode } from './faulty-node.ts';
import { type FileTable, type FileTables, machineFileTables } from './file-table.ts';
import { combineObservations, type NodeFaultParts, type NodeObservation } from './node-fault.ts';

/** Closed files and connections free descriptors, so the limit is adjusted again at this interval. */
const refillEveryMs = 100;
/** A probe may come between a close and the next adjustment. So it adjusts the limit itself, up to so many times. */
const probeRefillsMax = 3;

/**
 * Exhausts the file descriptors of nodes, so that they cannot open files, or accept or make connections. The proof is the
 * table in the kernel.
 */
export class FullFileTable implements PreparedFault {
  readonly fault: Fault;
  readonly #parts: NodeFaultParts;
  readonly #healed = new AbortController();
  /** The limits before the fault, by process. */
  readonly #before = new Map<number, Readonly<{ tables: FileTables; limit: number }>>();
  #work: Promise<unknown> = Promise.resolve();

  constructor(parts: NodeFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(): Promise<void> {
    for (const node of this.#parts.nodes) {
      node.expectEnd?.(this.fault, true);
      const pid = await pidOf(node);
      const tables = node.fileTables ?? machineFileTables;
      const table = pid === null ? null : await tables.of(pid);
      if (pid !== null && table !== null) this.#before.set(pid, { tables, limit: table.limit });
    }
    await this.#refill();
    this.#finishBeforeHeal(this.#refillAgain(this.#parts.clock));
  }

  async probe(): Promise<ProbeResult> {
    for (let refills = 0; ; refills += 1) {
      const seen = combineObservations(await Promise.all(this.#parts.nodes.map((node) => this.#observe(node))));
      if (seen.effective || refills === probeRefillsMax || this.#healed.signal.aborted) return seen;
      const refill = this.#refill();
      this.#finishBeforeHeal(refill);
      await refill;
    }
  }

  /** Restarts any node that exited for lack of descriptors. */
  async heal(signal: AbortSignal): Promise<void> {
    const { nodes, readyTimeoutMs } = this.#parts;
    this.#healed.abort();
    await this.#work;
    for (const [pid, { tables, limit }] of this.#before)
      if ((await tables.of(pid)) !== null) await tables.limit(pid, limit);
    const recovery = { fault: this.fault, from: 'it could open no files', timeoutMs: readyTimeoutMs };
    await Promise.all(nodes.map((node) => node.recover(recovery, signal)));
  }

  /** An adjustment that ended after the heal would leave the limit in place. */
  #finishBeforeHeal(work: Promise<void>): void {
    this.#work = Promise.all([this.#work, work]);
    this.#work.catch(() => undefined); // healing reports it
  }

  async #refillAgain(clock: Clock): Promise<void> {
    const { signal } = this.#healed;
    while (!signal.aborted) {
      await this.#refill();
      await clock.sleep(refillEveryMs, signal).catch(() => undefined); // aborted by the heal
    }
  }

  async #refill(): Promise<void> {
    for (const [pid, { tables }] of this.#before) {
      const table = await tables.of(pid);
      if (table !== null && table.nextFree < table.limit) await tables.limit(pid, table.nextFree);
    }
  }

  async #observe(node: FaultyNode): Promise<NodeObservation> {
    const pid = await pidOf(node);
    const table = pid === null ? null : await (node.fileTables ?? machineFileTables).of(pid);
    if (pid === null || table === null) {
      return {
        inForce: this.#before.size > 0,
        healed: this.#healed.signal.aborted && node.comesBack === true,
        evidence: `${node.node} has exited`,
      };
    }
    const isFull = isFullTable(table);
    const isReady = !isFull && (await node.isHealthy());
    const evidence = `${node.node} may open ${isFull ? 'no more files' : `up to ${table.limit} files`}`;
    return { inForce: isFull, healed: isReady, evidence };
  }
}

/** A connection that closed a moment ago may have left a gap. */
function isFullTable({ limit, nextFree }: FileTable): boolean {
  return limit <= nextFree + 2;
}

async function pidOf(node: FaultyNode): Promise<number | null> {
  if (node.pid !== undefined) return node.pid();
  throw new OperatingError('NODE_OUT_OF_REACH', `the process of ${node.node} is not on this machine.`);
}
