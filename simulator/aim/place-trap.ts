import type { PlaceRule, Strike } from '#interfaces';
import { filesPattern, isDeep, isNamed, printPlace } from '#nemesis';
import { syncsEachWrite } from '#simulator/tracer';
import type { BreakpointOwner } from '../code/breakpoints.ts';
import { MS } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { failCall } from '../system-calls/syncs.ts';
import { takesNewChange } from './new-change.ts';
import { jvmOf, ownCode, unwatchEntries, watchEntries } from './own-code.ts';
import type { OwnFunction } from './own-functions.ts';
import { ownStack } from './own-stack.ts';
import { deepVisits, type Visit } from './place-of-call.ts';

/** A rule that waits at its place on some hosts, across their restarts. It strikes only the first host that gets there. */
export class PlaceTrap implements BreakpointOwner {
  readonly isSilent = false;
  readonly isInherited = true;
  readonly rule: PlaceRule;
  hits = 0;
  /** Null: it has struck none so far. */
  strike: Strike | null = null;
  readonly #onStrike: () => void;
  /** Those on which it may still take effect. */
  #hosts: readonly Host[];
  /** The life that it has struck. */
  #start: number | null = null;
  #seen = 0;
  /** The processes that have just passed a breakpoint, which is set again at their next call. */
  readonly #passed = new Set<Process>();
  #stalled: Thread | null = null;
  #isOver = false;

  constructor(rule: PlaceRule, hosts: readonly Host[], onStrike: () => void) {
    this.rule = rule;
    this.#hosts = hosts;
    this.#onStrike = onStrike;
    if (!this.isAtFunction) return;
    for (const host of hosts) host.onExec.add(this.#plant);
    for (const host of hosts) host.onLoad.add(this.#plantInClass);
    for (const process of this.#processes) this.#plant(process);
  }

  get isAtFunction(): boolean {
    return this.rule.place.kind === 'function' || this.rule.place.kind === 'entry';
  }

  get isAtLine(): boolean {
    return this.rule.place.kind === 'line' || this.rule.place.kind === 'text';
  }

  watches(host: Host): boolean {
    return this.#hosts.includes(host) && !host.isHalted && (this.#start ?? host.starts) === host.starts;
  }

  /** Call it at each system call of a host that it watches. */
  atAnyCall({ process }: Thread): void {
    if (this.#passed.delete(process)) this.#plant(process);
  }

  /** Returns whether it has taken the call. Then it calls `proceed` itself, if the call is to run. */
  atCall(thread: Thread, visit: Visit, proceed: () => void): boolean {
    if (!this.#isMeant(thread, visit) || ++this.#seen < this.rule.nth) return false;
    const { place, detail } = visit;
    const where = { place, ...(place.kind === 'call' && { call: `${thread.callName} of ${detail}` }) };
    if (this.rule.outcome !== 'halt-after') {
      this.#act(thread, where, proceed);
      return true;
    }
    // Another host may complete its call first.
    const { afterCall } = thread;
    thread.afterCall = () => (this.watches(thread.host) ? this.#act(thread, where, proceed) : afterCall?.());
    return false;
  }

  atBreakpoint(thread: Thread, address: number): void {
    const { process, host } = thread;
    const own = ownCode(process).at(address);
    if (own === null || !this.watches(host)) return;
    if (++this.#seen < this.rule.nth) this.#passed.add(process);
    else this.#act(thread, { place: { kind: 'function', name: own.name } }, () => undefined);
  }

  /** A stalled thread goes on. */
  end(): void {
    this.#isOver = true;
    this.#watchOnly([]);
    if (this.#stalled?.wait?.isReady === this.#hasEnded) this.#stalled.wake();
  }

  readonly #hasEnded = (): boolean => this.#isOver;

  #act(thread: Thread, where: Omit<Strike, 'node'>, proceed: () => void): void {
    const { host } = thread;
    const { outcome, delayMs, isOnce = false } = this.rule;
    const isError = outcome === 'EIO' || outcome === 'ENOSPC';
    this.hits += 1;
    this.#start = host.starts;
    this.#watchOnly(isError && !isOnce ? [host] : []);
    if (isError) failCall(thread, outcome);
    else if (outcome !== 'run') host.isHalted = true;
    else {
      this.#stalled = thread;
      const deadline = host.clock.after(delayMs * MS);
      thread.waitUntil({ isReady: this.#hasEnded, onReady: proceed, deadline, onTimeout: proceed });
    }
    if (this.strike !== null) return;
    this.strike = { node: host.name, ...where };
    this.#onStrike();
  }

  #isMeant(thread: Thread, visit: Visit): boolean {
    const { place: seen, detail } = visit;
    const { place, files } = this.rule;
    if (place.kind === 'call') {
      const visits = isDeep(place) ? deepVisits(thread, visit, place.stack.slice(-1)) : [visit];
      return visits.some((one) => printPlace(one.place) === printPlace(place));
    }
    if (place.kind === 'line') return seen.kind === 'line' && seen.words === place.words;
    if (place.kind === 'text') return seen.kind === 'line' && detail.includes(place.text);
    if (place.kind === 'new-change') return takesNewChange(thread, seen);
    if (place.kind !== 'within' || seen.kind !== 'call') return false;
    if (seen.call === 'open' || (seen.call === 'read' && place.call !== 'read')) return false;
    const isSync = (): boolean => seen.call === 'write' && syncsEachWrite(thread.tid, thread.args.descriptor ?? -1);
    const isOfKind = seen.call === (place.call ?? seen.call) || (place.call === 'sync' && isSync());
    if (!isOfKind || (files !== null && !filesPattern(files).test(detail))) return false;
    if (this.rule.outcome === 'ENOSPC' && (seen.call === 'unlink' || seen.call === 'truncate')) return false;
    return ownStack(thread, Number.POSITIVE_INFINITY).some(({ name }) => isNamed(name, place.name));
  }

  #watchOnly(hosts: readonly Host[]): void {
    if (this.isAtFunction) {
      for (const host of this.#hosts) host.onExec.delete(this.#plant);
      for (const host of this.#hosts) host.onLoad.delete(this.#plantInClass);
      for (const process of this.#processes) unwatchEntries(process, this);
    }
    this.#hosts = hosts;
  }

  get #processes(): readonly Process[] {
    return this.#hosts.flatMap(({ processes }) => [...processes.values()]).filter(({ threads }) => threads.size > 0);
  }

  readonly #plantInClass = (process: Process, methods: readonly OwnFunction[]): void => {
    if (jvmOf(process) !== null) this.#plant(process, methods);
  };

  readonly #plant = (process: Process, functions = ownCode(process).entries): void => {
    const { place } = this.rule;
    const isMeant = (name: string): boolean =>
      place.kind === 'function' ? name === place.name : place.kind === 'entry' && isNamed(name, place.name);
    watchEntries(
      process,
      this,
      functions.filter(({ name }) => isMeant(name)),
    );
  };
}
