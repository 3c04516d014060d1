import { callNumbers } from '#simulator/tracer';
import { CLONE_THREAD } from '#simulator/tracer/constants';
import { MS, SECOND, US } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import { Spin } from './spin.ts';

/**
 * `ns`: the time that one round stands for. `usual`: so many rounds in a row are no sign of a loop. `deed` is for its refusal; null: it only
 * waits, so it is preempted instead.
 */
type Loop = Readonly<{ deed: string | null; ns: number; usual: number }>;

const reading: Loop = { deed: null, ns: 100 * US, usual: 5000 };
const polls: Readonly<Record<string, Loop>> = {
  // The vDSO makes a call only after 1000 readings.
  'clock_gettime gettimeofday time times getrusage': { deed: null, ns: 100 * US, usual: 1 },
  sched_yield: { deed: null, ns: 20 * US, usual: 1 },
  'stat lstat newfstatat open openat': { deed: 'looks for files', ns: 50 * US, usual: 2000 },
  'read recvfrom recvmsg': reading,
};
const ticking: Loop = { deed: 'reads the time stamp counter', ns: 20 * US, usual: 10_000 };
const forking: Loop = { deed: 'starts processes', ns: 2 * MS, usual: 100 };
const loopOf: (Loop | undefined)[] = Array.from({ length: 512 });
for (const [names, loop] of Object.entries({ ...polls, 'clone fork vfork': forking }))
  for (const call of callNumbers(names)) loopOf[call] = loop;
/** A longer time between two forks is a pause. */
const forkGapNs = MS;
const spinNs = SECOND;
/** A thread that has waited in loops for `afterNs` sleeps in each round, for a part of that time. */
const preemption = { afterNs: 100 * MS, part: 1 / 100, lastNs: 4 * MS } as const;
/** The busyness of a thread that has made a thousand polls without a timeout, and has never waited. */
const pollingBusyness = 100_000;
/** After the last SIGTERM, time has to pass before the watchdog ends the node, because its moment would not repeat. */
const lastPreemption = { afterNs: 2 * MS, part: 1 / 4, lastNs: 100 * MS } as const;

/**
 * Finds threads that spin with system calls. They let time pass, but so slowly that a run seems to hang. One account for all hosts keeps
 * the wait short if every node spins. The watchdog finds the threads that make no call.
 */
export class Spins {
  readonly #forks = new WeakMap<Thread, Readonly<{ rounds: number; atNs: number }>>();
  readonly #immediatePolls = new WeakMap<Thread, Readonly<{ rounds: number; calls: number }>>();
  readonly #shares = new Map<Thread, number>();
  #sinceNs = 0;
  #spunNs = 0;

  /** Whether the last two calls of the thread only looked whether something has changed. */
  isPolling(thread: Thread): boolean {
    return thread.polls > 1 && loopOf[thread.registers.call] !== reading;
  }

  /** At each stop before a call. Returns how long the thread has to sleep. @throws Refusal */
  note(thread: Thread): number {
    const loop = loopOf[thread.registers.call];
    if (loop !== undefined && loop !== forking) return this.#poll(thread, loop);
    thread.polls = 0;
    if (loop === undefined || ((thread.args.flags ?? 0) & CLONE_THREAD) !== 0) return 0;
    const last = this.#forks.get(thread);
    const atNs = thread.world.agenda.nowNs;
    const rounds = last !== undefined && atNs - last.atNs < forkGapNs ? last.rounds + 1 : 1;
    this.#forks.set(thread, { rounds, atNs });
    return this.#add(thread, forking, rounds);
  }

  /** At each poll without a timeout. Returns how long it may wait for a descriptor: twice as long with each round in which nothing else happens. */
  noteImmediatePoll(thread: Thread): number {
    if (thread.busyness < pollingBusyness || !thread.host.isNode) return 0;
    const last = this.#immediatePolls.get(thread);
    const { calls } = thread.process;
    const rounds = last?.calls === calls - 1 ? last.rounds + 1 : 0;
    this.#immediatePolls.set(thread, { rounds, calls });
    return rounds === 0 ? 0 : Math.min(preemption.lastNs, 100 * US * 2 ** rounds);
  }

  /** At each reading of the processor's counter. @throws Refusal */
  noteTicks(thread: Thread): void {
    this.#poll(thread, ticking);
  }

  #poll(thread: Thread, loop: Loop): number {
    let rounds = thread.polls + 1;
    // Looking at the descriptor costs calls, so only some reads are checked.
    if (loop === reading && rounds % 1000 === 0) {
      const source = thread.inspect(thread.args.descriptor ?? -1);
      if (source?.isStream !== true || source.blocks || source.unreadBytes > 0) rounds = 0;
    }
    thread.polls = rounds;
    return this.#add(thread, loop, rounds);
  }

  /** The account starts again when less than a quarter of the time has gone into loops. */
  #add(thread: Thread, { deed, ns, usual }: Loop, rounds: number): number {
    if (rounds <= usual) return 0;
    const { nowNs } = thread.world.agenda;
    if (nowNs - this.#sinceNs > 4 * this.#spunNs + 10 * MS) {
      [this.#sinceNs, this.#spunNs] = [nowNs, 0];
      this.#shares.clear();
    }
    const before = this.#shares.get(thread) ?? 0;
    const { afterNs, part, lastNs } = thread.host.isEnding ? lastPreemption : preemption;
    const sleepNs = deed === null && before >= afterNs ? Math.min(lastNs, Math.ceil(before * part)) : 0;
    const share = before + ns + sleepNs;
    this.#shares.set(thread, share);
    this.#spunNs += ns + sleepNs;
    const isMainPart = share * this.#shares.size >= this.#spunNs;
    if (deed !== null && this.#spunNs >= spinNs && isMainPart)
      throw new Spin(thread, `${deed} in a loop, without a pause`);
    return sleepNs;
  }
}
