import { invariant, OperatingError } from '#foundation';
import type { Fault, PlaceRule, ProbeResult, Strike, Trap, Traps } from '#interfaces';
import { placeText, stackText } from '#nemesis';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { diskReach, fullReach, withinReach } from './disk-reach.ts';
import type { FaultyNode } from './faulty-node.ts';
import { afterFault, combineObservations, type NodeFaultParts, nodeNamed } from './node-fault.ts';

type PlaceFaultParts = NodeFaultParts<Extract<Fault, { kind: 'delay' | 'crash' | 'error' }>> &
  Readonly<{ rule: PlaceRule; traps: Traps | undefined }>;
type Victim = Readonly<{ node: FaultyNode; strike: Strike; life: Promise<string | undefined> }>;

/**
 * Waits at a place on its nodes, whatever other faults do to them, and strikes the first one that gets there. Until then it is idle. A node
 * that has crashed is held down until the heal. One that got an error may exit. The heal restarts it, unless only one call has failed and it
 * is healthy.
 */
export class PlaceFault implements PreparedFault {
  readonly fault: PlaceFaultParts['fault'];
  readonly #parts: PlaceFaultParts;
  readonly #struck = Promise.withResolvers<string | null>();
  #trap: Trap | null = null;
  #victim: Victim | null = null;
  #ending: Promise<void> = Promise.resolve();
  #hasLostPower = false;
  #reach = fullReach;
  #isHealing = false;

  constructor(parts: PlaceFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(): Promise<void> {
    const { traps, rule } = this.#parts;
    if (traps === undefined)
      throw new OperatingError('FAULT_UNSUPPORTED', 'a fault at a place in the program needs --environment sim.');
    this.#trap = traps.set(rule, this.fault.nodes, (strike) => this.#take(strike));
  }

  struck(): Promise<string | null> {
    return this.#struck.promise;
  }

  async probe(): Promise<ProbeResult> {
    const { rule, clock } = this.#parts;
    if (this.#isHealing) {
      const nodes = this.#victim === null ? [] : [this.#victim.node];
      const seen = nodes.map(async (node) => afterFault(node.node, await becomesHealthy(node, clock)));
      return { ...combineObservations(await Promise.all(seen)), effective: false };
    }
    if (this.#victim === null) {
      const evidence = `${this.fault.nodes.join(', ')} did not reach ${placeText(rule.place)}`;
      return { effective: true, isIdle: true, healed: false, evidence };
    }
    const { node, strike } = this.#victim;
    await this.#ending;
    const text = strikeText(strike, rule, this.#trap?.hits() ?? 1);
    const seen = { effective: true, healed: false, evidence: text, struck: node.node, place: strike.place };
    if (this.fault.ending === null) return seen;
    if ((await node.life()) !== null) return { ...seen, effective: false, evidence: `${text}, but still runs` };
    if (this.fault.ending === 'kill') return seen;
    const loss = this.#hasLostPower ? 'lost what was not synced' : 'kept an unsynced test file';
    const evidence = `${text}; its disk ${loss}${this.fault.keepsNames ? '; unsynced names were kept' : ''}`;
    return withinReach({ ...seen, effective: this.#hasLostPower, evidence }, this.#reach);
  }

  async heal(signal: AbortSignal): Promise<void> {
    const { rule, readyTimeoutMs } = this.#parts;
    this.#trap?.[Symbol.dispose]();
    this.#isHealing = true;
    this.#struck.resolve(null);
    if (this.#victim === null || this.fault.kind === 'delay') return;
    const { node, life } = this.#victim;
    await this.#ending.catch(() => undefined); // the node has to run again in any case
    if (this.fault.kind === 'error') {
      const isSameLife = async (): Promise<boolean> => (await node.life())?.key === (await life);
      const isWell = rule.isOnce === true && (await isSameLife()) && (await node.isHealthy());
      if (!isWell && (await isSameLife())) await upkeepOf(node).holdDown(this);
    }
    await upkeepOf(node).release(this);
    await node.ready(readyTimeoutMs, signal);
  }

  #take(strike: Strike): void {
    const node = nodeNamed(strike.node, this.#parts.nodes);
    this.#victim = { node, strike, life: node.life().then((life) => life?.key) };
    if (this.fault.kind === 'error') upkeepOf(node).noteError(this, this.fault);
    if (this.fault.ending !== null) this.#ending = this.#end(node);
    const tell = (): void => this.#struck.resolve(strike.node);
    this.#ending.then(tell, tell); // probes report a failure
  }

  async #end(node: FaultyNode): Promise<void> {
    const isPower = this.fault.ending === 'power';
    if (isPower) await node.unplug?.();
    await upkeepOf(node).holdDown(this);
    if (!isPower) return;
    this.#reach = await diskReach([node]);
    this.#hasLostPower = (await node.disk?.losePower(this.fault.keepsNames)) ?? false;
  }
}

function upkeepOf({ upkeep, node }: FaultyNode): NonNullable<FaultyNode['upkeep']> {
  invariant(upkeep !== undefined, 'a node with places has an upkeep', { node });
  return upkeep;
}

/** For example `n2 crashed after fdatasync of data/db in backend.defragdb`. */
function strikeText({ node, place, call }: Strike, { outcome }: PlaceRule, hits: number): string {
  const where = place.kind === 'call' ? `${call}${stackText(place.stack)}` : placeText(place);
  if (outcome === 'run') return `${node} stalled at ${where}`;
  if (outcome === 'halt-after') return `${node} crashed after ${where}`;
  if (outcome === 'halt-before') return `${node} crashed ${place.kind === 'call' ? 'before' : 'at'} ${where}`;
  return `${node} got ${outcome} ${hits === 1 ? '' : `${hits} times, first `}at ${where}`;
}
