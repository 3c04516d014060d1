import { assertNever } from '#foundation';
import type { Clock, ClockObservation, ClockSkew, Fault, ProbeResult } from '#interfaces';
import type { PreparedFault } from '../begun-faults.ts';
import { combineObservations, type NodeObservation } from '../node-fault.ts';
import type { ClockSetting } from './clock-file.ts';
import type { ClockReading } from './clock-reading.ts';
import { clockState, measuredRate } from './clock-state.ts';

/** A node whose clocks can be changed, and read from inside the node. */
export interface ClockedNode {
  readonly node: string;
  /** Whether its readings are the server's own calls for the time, which cannot be requested (default: false). */
  readonly isOverheard?: boolean;
  turnClock(setting: ClockSetting): void;
  /** Null if the node does not respond. */
  readClocks(): Promise<ClockReading | null>;
}

export type ClockFaultParts = Readonly<{
  fault: Extract<Fault, { kind: 'clock' }>;
  /** All nodes of the cluster. The clocks of the others are recorded too. */
  nodes: readonly ClockedNode[];
  clock: Clock;
}>;

const proofTimeoutMs = 4_000;
const readAgainMs = 50;
/** Limits for a single reading: it is repeated until the error is below the bound. */
const readingsMax = 10;
const goodBoundMs = 3;
/** A drifting wall clock is corrected after this part of its way, because a timer may be late. Timers take no delay of any length. */
const correctionShare = 0.75;
const correctionMsMax = 3_600_000;

/** On real nodes, the time of a reading may be off by this much. */
const noteErrorNs = 5e6;

/**
 * Changes clocks of nodes. The proof is the time that the nodes themselves read. Healing corrects wall clocks and restores
 * the normal rate.
 */
export class ClockFault implements PreparedFault {
  readonly fault: Extract<Fault, { kind: 'clock' }>;
  readonly #nodes: readonly ClockedNode[];
  readonly #clock: Clock;
  /** Readings before the fault, without nodes that did not respond. */
  readonly #before = new Map<ClockedNode, ClockReading>();
  readonly #healed = new AbortController();
  #strobes: Promise<unknown> = Promise.resolve();

  constructor({ fault, nodes, clock }: ClockFaultParts) {
    this.fault = fault;
    this.#nodes = nodes;
    this.#clock = clock;
  }

  async begin(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => this.#readBefore(node)));
    const strobes: Promise<void>[] = [];
    for (const { node, skew } of this.#victims()) {
      if (skew.kind === 'jump') node.turnClock({ kind: 'offset', offsetMs: skew.offsetMs });
      if (skew.kind === 'rate') node.turnClock({ kind: 'rate', rate: skew.rate });
      if (skew.kind === 'rate' && skew.wallMaxMs !== undefined)
        strobes.push(this.#correctWall(node, skew.rate, skew.wallMaxMs));
      if (skew.kind === 'strobe') strobes.push(this.#strobe(node, skew));
    }
    this.#strobes = Promise.allSettled(strobes);
  }

  async probe(signal: AbortSignal): Promise<ProbeResult> {
    const victims = this.#victims();
    const seen = await Promise.all(victims.map(({ node, skew }) => this.#observe(node, skew, signal)));
    const bystanders = this.#nodes.filter((node) => victims.every((victim) => victim.node !== node));
    const others = await Promise.all(bystanders.map((node) => this.#glance(node)));
    const clocks = [...seen.map(({ clock }) => clock), ...others].filter((clock) => clock !== null);
    // A server may never read its clock, or only when it leads.
    const isExcused = (at: number): boolean => !this.#healed.signal.aborted && victims[at]?.node.isOverheard === true;
    const judged = seen.filter(({ clock }, at) => clock !== null || !isExcused(at));
    if (judged.length === 0 && seen.length > 0)
      return { ...combineObservations(seen), effective: true, isIdle: true, clocks };
    return { ...combineObservations(judged), clocks };
  }

  async heal(): Promise<void> {
    this.#healed.abort();
    await this.#strobes;
    for (const { node, skew } of this.#victims()) {
      const correction = skew.kind === 'rate' && skew.wallMaxMs !== undefined && { correctsWall: true };
      node.turnClock(skew.kind === 'rate' ? { kind: 'rate', rate: 1, ...correction } : { kind: 'offset', offsetMs: 0 });
    }
  }

  #victims(): readonly Readonly<{ node: ClockedNode; skew: ClockSkew }>[] {
    return this.#nodes.flatMap((node) => {
      const skew = this.fault.skews[node.node];
      return skew === undefined ? [] : [{ node, skew }];
    });
  }

  /** Ends when the fault is healed, or when the clock cannot be changed; the probe detects the latter. */
  async #strobe(node: ClockedNode, { offsetsMs, everyMs }: Extract<ClockSkew, { kind: 'strobe' }>): Promise<void> {
    for (;;) {
      for (const offsetMs of offsetsMs) {
        node.turnClock({ kind: 'offset', offsetMs });
        await this.#clock.sleep(everyMs, this.#healed.signal);
      }
    }
  }

  /** Sets a drifting wall clock right again and again, as a time service does. Ends like `#strobe`. */
  async #correctWall(node: ClockedNode, rate: number, wallMaxMs: number): Promise<void> {
    const everyMs = Math.min(correctionMsMax, (correctionShare * wallMaxMs) / Math.abs(rate - 1));
    for (;;) {
      await this.#clock.sleep(everyMs, this.#healed.signal);
      node.turnClock({ kind: 'rate', rate, correctsWall: true });
    }
  }

  async #readBefore(node: ClockedNode): Promise<void> {
    const reading = await goodReading(node);
    if (reading !== null) this.#before.set(node, reading);
  }

  async #observe(
    node: ClockedNode,
    skew: ClockSkew,
    signal: AbortSignal,
  ): Promise<NodeObservation & Readonly<{ clock: ClockObservation | null }>> {
    const before = this.#before.get(node);
    if (before === undefined) {
      const evidence = `${node.node} did not report its clocks before the fault`;
      return { inForce: false, healed: false, evidence, clock: null };
    }
    const readings: ClockReading[] = [];
    const untilNs = this.#clock.nowNs() + proofTimeoutMs * 1e6;
    for (;;) {
      const reading = await node.readClocks();
      // A server that seldom reads its clock may still have the time of an earlier fault.
      const isOld = reading?.reader !== undefined && reading.atNs < before.atNs - noteErrorNs;
      if (reading !== null && !isOld) readings.push(reading);
      // Between the jumps of a strobe the clock may be right, whether or not the server reads it.
      const hasNoReader = node.isOverheard === true && readings.every(({ reader }) => reader === undefined);
      const isUnread = hasNoReader && !this.#healed.signal.aborted;
      // A reading without a reader shows that no jump is in force. A drift may have moved the wall clock since the time `before`.
      const isUndone = hasNoReader && skew.kind !== 'rate' && reading !== null;
      const state = isUnread ? 'undecided' : isUndone ? 'true' : clockState(skew, before, readings);
      if (state !== 'undecided' || this.#clock.nowNs() >= untilNs) {
        if (isUnread) readings.length = 0;
        const rate = measuredRate(before, readings);
        const seen = observation(node.node, { before, readings, skew });
        const clock = seen && { ...seen, ...(skew.kind === 'rate' && state === 'skewed' && rate !== null && { rate }) };
        const evidence =
          node.isOverheard === true
            ? overheardSentence(node.node, { skew, readings, rate })
            : sentence(node.node, { skew, clock, rate });
        const isGlimpsed = !this.#healed.signal.aborted && hasReadOneSide(skew, before, readings);
        return { inForce: state === 'skewed' || isGlimpsed, healed: state === 'true', evidence, clock };
      }
      await this.#clock.sleep(readAgainMs, signal);
    }
  }

  async #glance(node: ClockedNode): Promise<ClockObservation | null> {
    const before = this.#before.get(node);
    const reading = await goodReading(node);
    if (before === undefined || reading === null) return null;
    return observation(node.node, { before, readings: [reading], skew: null });
  }
}

/** A server that seldom reads its clock may meet only one of the wrong times of a strobe, and has felt it all the same. */
function hasReadOneSide(skew: ClockSkew, before: ClockReading, readings: readonly ClockReading[]): boolean {
  const offsetsMs = skew.kind === 'strobe' ? skew.offsetsMs.filter((offsetMs) => offsetMs !== 0) : [];
  const shows = (reading: ClockReading, offsetMs: number): boolean =>
    clockState({ kind: 'jump', offsetMs }, before, [reading]) === 'skewed';
  return readings.some((one) => one.reader !== undefined && offsetsMs.some((offsetMs) => shows(one, offsetMs)));
}

/** A reading with a small error; null if the node does not respond. */
async function goodReading(node: ClockedNode): Promise<ClockReading | null> {
  const readings: ClockReading[] = [];
  for (let count = 0; count < readingsMax; count += 1) {
    const reading = await node.readClocks();
    if (reading === null) break;
    readings.push(reading);
    if (reading.boundMs <= goodBoundMs) break;
  }
  return tightest(readings) ?? null;
}

type Readings = Readonly<{ before: ClockReading; readings: readonly ClockReading[]; skew: ClockSkew | null }>;

/** The most precise reading; for a strobe the one with the greatest offset. */
function observation(node: string, { before, readings, skew }: Readings): ClockObservation | null {
  const farthest = readings.toSorted((a, b) => Math.abs(b.wallMs - before.wallMs) - Math.abs(a.wallMs - before.wallMs));
  const reading = skew?.kind === 'strobe' ? farthest[0] : tightest(readings);
  if (reading === undefined) return null;
  return {
    node,
    wallMs: Math.round(reading.wallMs - before.wallMs),
    monotonicMs: Math.round(reading.monotonicMs - before.monotonicMs),
    leaseReads: reading.leaseReads,
  };
}

function tightest(readings: readonly ClockReading[]): ClockReading | undefined {
  return readings.toSorted((a, b) => a.boundMs - b.boundMs)[0];
}

function sentence(
  node: string,
  { skew, clock, rate }: Readonly<{ skew: ClockSkew; clock: ClockObservation | null; rate: number | null }>,
): string {
  if (clock === null) return `${node} did not report its clocks`;
  const monotonic = `its monotonic clock is ${aheadOrBehind(clock.monotonicMs)}`;
  switch (skew.kind) {
    case 'jump':
    case 'strobe': {
      const asked = skew.kind === 'jump' ? [skew.offsetMs] : skew.offsetsMs;
      return `${node}'s wall clock is ${aheadOrBehind(clock.wallMs)} (asked: ${asked.join(' and ')}), ${monotonic}`;
    }
    case 'rate':
      return `${node}'s clocks run at ${rate?.toFixed(3) ?? 'an unknown rate'} (asked: ${skew.rate}), ${monotonic}`;
    default:
      return assertNever(skew);
  }
}

function overheardSentence(
  node: string,
  { skew, readings, rate }: Readonly<{ skew: ClockSkew; readings: readonly ClockReading[]; rate: number | null }>,
): string {
  const last = readings.at(-1);
  if (skew.kind === 'rate') {
    if (last === undefined) return `the server of ${node} did not read its clocks while their rate was wrong`;
    const ran = `ran at ${rate?.toFixed(Math.abs(skew.rate - 1) < 0.01 ? 6 : 3) ?? 'an unknown rate'} (asked: ${skew.rate})`;
    return last.reader === undefined ? `${node}'s clocks ${ran}` : `${last.reader} on ${node} read clocks that ${ran}`;
  }
  if (last === undefined) return `the server of ${node} did not read its wall clock while that was wrong`;
  if (last.reader === undefined) return `${node}'s wall clock is correct`;
  const seen = [...new Set(readings.map(({ wallMs }) => Math.round(wallMs)))].sort((a, b) => a - b);
  const asked = skew.kind === 'strobe' ? skew.offsetsMs.join(' and ') : skew.offsetMs;
  return `${last.reader} on ${node} read a wall clock that was ${seen.map(aheadOrBehind).join(' and ')} (asked: ${asked})`;
}

function aheadOrBehind(ms: number): string {
  return ms < 0 ? `${-ms} ms behind` : `${ms} ms ahead`;
}
