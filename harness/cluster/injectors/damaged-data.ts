import { invariant, OperatingError } from '#foundation';
import type { Fault, ProbeResult } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { cutShort, type Damage, flipBit, type Inflict, tearWrite } from './damage.ts';
import type { WatchedByte } from './disk/watch-read.ts';
import type { FaultyNode } from './faulty-node.ts';
import type { NodeFaultParts } from './node-fault.ts';

type DataTrouble = 'flipped' | 'short' | 'torn';

/** `isMet`: whether the node has read the damage, or has failed to start on it. */
type Hit = { readonly damage: Damage; readonly byte: WatchedByte; isMet: boolean };

const inflict: Readonly<Record<DataTrouble, Inflict>> = { flipped: flipBit, short: cutShort, torn: tearWrite };

/** If a node does not read a damaged file, such as a log for people, another file is tried. */
const filesMax = 3;

/**
 * Kills nodes, damages their data, and starts them again. The proof is that a node reads the damage; otherwise the window is idle. A node has
 * to start after a torn write. On other damage it may stop with an error, and healing repairs that damage.
 */
export class DamagedData implements PreparedFault {
  readonly fault: Fault;
  readonly #repairs: string[] = [];
  readonly #parts: NodeFaultParts & Readonly<{ trouble: DataTrouble }>;
  /** The nodes that ran when the fault began. Others are not started, so that their own failure stays visible. */
  readonly #victims = new Map<FaultyNode, Hit[]>();
  #isHealing = false;

  constructor(parts: NodeFaultParts & Readonly<{ trouble: DataTrouble }>) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(signal: AbortSignal): Promise<void> {
    const damaging = this.#parts.nodes.map((node) => this.#damage(node, signal));
    await Promise.allSettled(damaging);
    await Promise.all(damaging);
  }

  async probe(): Promise<ProbeResult> {
    const { nodes, clock } = this.#parts;
    const evidence = (await Promise.all(nodes.map((node) => this.#observe(node)))).join('; ');
    if (this.#isHealing) {
      const areReady = await Promise.all([...this.#victims.keys()].map((node) => becomesHealthy(node, clock)));
      return { effective: false, healed: areReady.every(Boolean), evidence };
    }
    const isMet = [...this.#victims.values()].flat().some((hit) => hit.isMet);
    return { effective: true, healed: false, evidence, ...(!isMet && { isIdle: true }) };
  }

  async heal(signal: AbortSignal): Promise<void> {
    this.#isHealing = true;
    await Promise.all([...this.#victims].map(([node, hits]) => this.#restore(node, hits, signal)));
  }

  repairs(): readonly string[] {
    return this.#repairs;
  }

  async #damage(node: FaultyNode, signal: AbortSignal): Promise<void> {
    const { trouble, clock } = this.#parts;
    const { dataDirectory: directory, disk } = node;
    invariant(typeof directory === 'string' && disk !== null && disk !== undefined, 'damaged data is within reach', {
      node: node.node,
    });
    if ((await node.life()) === null) return;
    const hits: Hit[] = [];
    this.#victims.set(node, hits);
    // A node may begin a new file at each start, with another number or time in its name.
    const kindOf = (path: string): string => path.replaceAll(/\d+/g, '0');
    const isSpared = (path: string): boolean =>
      path !== (node.journal ?? path) || hits.some(({ damage }) => kindOf(damage.path) === kindOf(path));
    while (hits.length < filesMax) {
      const damage = await inflict[trouble]({ node, directory, isSpared, clock }, signal);
      const hit = damage === null ? null : { damage, byte: await disk.watchRead(damage.path, damage.at), isMet: false };
      if (hit !== null) hits.push(hit);
      if (damage?.repair !== undefined) node.expectEnd?.(this.fault, true);
      const isReady = await this.#start(node, signal).then(() => true, notReady);
      if (hit !== null) hit.isMet = (await node.life()) === null || (await hit.byte.wasRead());
      if (hit === null || hit.isMet || !isReady) return;
    }
  }

  async #restore(node: FaultyNode, hits: readonly Hit[], signal: AbortSignal): Promise<void> {
    for (const { byte } of hits) await byte.close?.();
    const repairs = hits.flatMap(({ damage }) => damage.repair?.bind(damage) ?? []);
    // A node that has noticed the damage may refuse to work until it is restarted.
    const isRunning = repairs.length === 0 || ((await node.life()) !== null && (await node.isHealthy()));
    if (!isRunning) await node.kill();
    for (const repair of repairs) {
      const what = await repair(isRunning);
      if (what !== null) this.#repairs.push(`${what} on ${node.node}`);
    }
    await this.#start(node, signal);
    node.expectEnd?.(this.fault, false);
  }

  #start(node: FaultyNode, signal: AbortSignal): Promise<void> {
    const { fault, trouble, readyTimeoutMs: timeoutMs } = this.#parts;
    return trouble === 'torn'
      ? node.recover({ fault, from: 'a torn write', timeoutMs }, signal)
      : node.start(timeoutMs, signal);
  }

  async #observe(node: FaultyNode): Promise<string> {
    const hits = this.#victims.get(node);
    if (hits === undefined) return `${node.node} was already down`;
    if (hits.length === 0) {
      return this.#parts.trouble === 'torn'
        ? `${node.node} made no write across two sectors of 512 bytes, which could be torn; raise --rate or --value-size`
        : `${node.node} wrote too little data to damage; raise --rate`;
    }
    if (!this.#isHealing) for (const hit of hits) hit.isMet ||= await hit.byte.wasRead();
    const texts = hits.map(({ damage, isMet }) => `${damage.text}${isMet ? '' : ', which it did not read again'}`);
    const runs = hits.some(({ isMet }) => isMet) ? '; it read that and runs' : '';
    return `${node.node}: ${texts.join(', and ')}${(await node.life()) === null ? '; it does not start' : runs}`;
  }
}

/** The probe reports a node that does not start. */
function notReady(error: unknown): false {
  if (error instanceof OperatingError && error.code === 'NODE_NOT_READY') return false;
  throw error;
}
