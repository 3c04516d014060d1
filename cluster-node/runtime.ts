import { assertNever } from '#foundation';
import { PendingRecords } from './pending-records.ts';
import type { InputLog, JournalStorage, NodeClock, NodeObserver, PeerNetwork } from './ports.ts';
import type { Effect, ReplicaEvent } from './protocol/effects.ts';
import type { Message } from './protocol/messages.ts';
import { paxosRules, type Rules } from './protocol/rules.ts';
import { SyncTimes } from './sync-times.ts';

/** The part of a replica that a runtime needs. */
export interface Stepping {
  step(event: ReplicaEvent, nowMs: number, wallMs: number): readonly Effect[];
}

const batchMax = 1_024;
const noEffects: readonly Effect[] = [];
export const exitAfterAlarm = 3;
export const exitAfterFailedSync = 4;

/**
 * Performs the effects of a replica under one contract: everything after a `persist` is sent only when that record is on
 * disk. It handles all waiting events in one batch, so that many records share one sync. A message of the node to itself
 * waits for the same sync, and then passes through the inbox. A failed sync stops the node, because the page cache may have
 * dropped the data. protocol.md 2.2.
 */
export class Runtime {
  readonly #replica: Stepping;
  readonly #self: number;
  readonly #storage: JournalStorage;
  readonly #network: PeerNetwork;
  readonly #clock: NodeClock;
  readonly #observer: NodeObserver;
  readonly #inputs: InputLog | null;
  readonly #records: PendingRecords;
  readonly #syncTimes: SyncTimes;
  #inbox: ReplicaEvent[] = [];
  #isBusy = false;
  #hasHalted = false;

  /**
   * `frames`: the number of frames in the journal. `rules`: the correct ones by default. `inputs`: without it nothing
   * is recorded.
   */
  constructor(parts: {
    replica: Stepping;
    self: number;
    rules?: Pick<Rules, 'journalFrames' | 'timeoutSync'>;
    frames: number;
    storage: JournalStorage;
    network: PeerNetwork;
    clock: NodeClock;
    observer: NodeObserver;
    inputs?: InputLog;
  }) {
    this.#replica = parts.replica;
    this.#self = parts.self;
    const rules = parts.rules ?? paxosRules;
    this.#records = new PendingRecords(rules, parts.frames);
    this.#syncTimes = new SyncTimes(rules);
    this.#storage = parts.storage;
    this.#network = parts.network;
    this.#clock = parts.clock;
    this.#observer = parts.observer;
    this.#inputs = parts.inputs ?? null;
  }

  get syncP99Ms(): number {
    return this.#syncTimes.p99Ms;
  }

  get electionTimeoutMs(): number {
    return this.#syncTimes.electionTimeoutMs;
  }

  get inboxLength(): number {
    return this.#inbox.length;
  }

  /** Adds an event to the inbox of the replica. */
  deliver(event: ReplicaEvent): void {
    if (this.#hasHalted) return;
    this.#enqueue(event);
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#clock.soon(this.#takeNextBatch);
  }

  /** Writes the remaining notes, and performs nothing after that. */
  shutDown(done: () => void): void {
    const finish = (): void => {
      this.#hasHalted = true;
      const rest = this.#records.takeRest();
      if (rest === null) done();
      else this.#storage.append(rest, done);
    };
    if (this.#isBusy) this.#whenIdle = finish;
    else finish();
  }

  #whenIdle: (() => void) | null = null;
  readonly #takeNextBatch = (): void => this.#takeBatch();

  #takeBatch(): void {
    if (this.#hasHalted) return;
    if (this.#inbox.length === 0 || this.#whenIdle !== null) {
      this.#isBusy = false;
      this.#whenIdle?.();
      return;
    }
    const events = this.#inbox.length <= batchMax ? this.#inbox : this.#inbox.slice(0, batchMax);
    this.#inbox = this.#inbox.length <= batchMax ? [] : this.#inbox.slice(batchMax);
    const nowMs = this.#clock.nowMs();
    const wallMs = this.#clock.wallMs();
    const effects = this.#step(events, nowMs, wallMs);
    const frame = this.#records.takeFor(effects);
    if (frame === null) {
      this.#perform(effects, 0, effects.length);
      return this.#continue();
    }
    const gate = gateOf(effects);
    this.#perform(effects, 0, gate);
    this.#storage.append(frame, (error) => {
      if (error !== null) return this.#halt(`the journal could not be synced: ${error.message}`, exitAfterFailedSync);
      const takesMs = this.#clock.nowMs() - nowMs;
      if (this.#syncTimes.record(takesMs)) {
        this.#inbox.push({ kind: 'pace', electionTimeoutMs: this.#syncTimes.electionTimeoutMs });
      }
      this.#perform(effects, gate, effects.length);
      this.#takeBatch();
    });
  }

  /** Handles the next events, if there are any. */
  #continue(): void {
    if (this.#inbox.length === 0 && this.#whenIdle === null) this.#isBusy = false;
    else this.#clock.soon(this.#takeNextBatch);
  }

  #step(events: readonly ReplicaEvent[], nowMs: number, wallMs: number): readonly Effect[] {
    let effects: readonly Effect[] = noEffects;
    try {
      const only = events[0];
      if (only !== undefined && events.length === 1) effects = this.#replica.step(only, nowMs, wallMs);
      else {
        const gathered: Effect[] = [];
        effects = gathered;
        for (const event of events)
          for (const effect of this.#replica.step(event, nowMs, wallMs)) gathered.push(effect);
      }
    } catch (error) {
      this.#inputs?.record({ events, nowMs, wallMs, effects, failure: String(error) });
      throw error;
    }
    this.#inputs?.record({ events, nowMs, wallMs, effects, failure: null });
    return effects;
  }

  /** Performs the effects from `start` up to, but not including, `end`. Messages to the same node leave together. */
  #perform(effects: readonly Effect[], start: number, end: number): void {
    let recipients = 0;
    let areBundles = false;
    for (let at = start; at < end && !this.#hasHalted; at += 1) {
      const effect = effects[at];
      if (effect === undefined) continue;
      const { kind } = effect;
      if (kind === 'persist' || kind === 'note') continue;
      if (kind !== 'send' || effect.to === this.#self) {
        this.#performOne(effect);
        continue;
      }
      const recipient = 1 << effect.to;
      areBundles ||= (recipients & recipient) !== 0;
      recipients |= recipient;
    }
    if (this.#hasHalted || recipients === 0) return;
    if (areBundles) for (const [to, messages] of bundlesOf(effects, start, end)) this.#sendToOther(to, messages);
    else this.#sendEach(effects, start, end);
  }

  /** Handles the usual case: each node gets at most one message, and most nodes get the same one. */
  #sendEach(effects: readonly Effect[], start: number, end: number): void {
    let messages: readonly Message[] = [];
    for (let at = start; at < end; at += 1) {
      const effect = effects[at];
      if (effect?.kind !== 'send') continue;
      if (effect.message !== messages[0]) messages = [effect.message];
      this.#sendToOther(effect.to, messages);
    }
  }

  #sendToOther(to: number, messages: readonly Message[]): void {
    if (to !== this.#self) this.#network.send(to, messages);
  }

  /** The inbox is usually empty, so most events start a new one-element array. */
  #enqueue(event: ReplicaEvent): void {
    if (this.#inbox.length === 0) this.#inbox = [event];
    else this.#inbox.push(event);
  }

  #performOne(effect: Exclude<Effect, { kind: 'persist' | 'note' }>): void {
    switch (effect.kind) {
      case 'send':
        return this.#enqueue({ kind: 'message', from: this.#self, message: effect.message });
      case 'answer':
        return this.#observer.answer(effect.value, effect.outcome);
      case 'timer':
        return this.#clock.setTimer(effect.timer, effect.minMs, effect.maxMs, () =>
          this.deliver({ kind: 'timer', timer: effect.timer }),
        );
      case 'trace':
        return this.#observer.trace(effect.event);
      case 'alarm':
        this.#observer.alarm(effect.message);
        if (effect.stops) this.#halt(`alarm: ${effect.message}`, exitAfterAlarm);
        return;
      default:
        return assertNever(effect);
    }
  }

  #halt(reason: string, exitStatus: number): void {
    this.#hasHalted = true;
    this.#inbox = [];
    this.#observer.halt(reason, exitStatus);
  }
}

/** The messages by recipient, in the order of the first message for each. */
function bundlesOf(effects: readonly Effect[], start: number, end: number): ReadonlyMap<number, readonly Message[]> {
  const bundles = new Map<number, Message[]>();
  for (let at = start; at < end; at += 1) {
    const effect = effects[at];
    if (effect?.kind !== 'send') continue;
    const bundle = bundles.get(effect.to);
    if (bundle === undefined) bundles.set(effect.to, [effect.message]);
    else bundle.push(effect.message);
  }
  return bundles;
}

/** The index of the first effect that waits for the disk; all later ones wait too. 0 when only notes are written. */
function gateOf(effects: readonly Effect[]): number {
  for (let at = 0; at < effects.length; at += 1) if (effects[at]?.kind === 'persist') return at;
  return 0;
}
