import { randomInt } from 'node:crypto';
import { cpus } from 'node:os';
import { SystemClock } from '#foundation';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { SYS } from '#simulator/tracer/constants';
import { MS } from '../linux.ts';

const everyMs = 300;
const idleShareMin = 0.6;

/**
 * Keeps the supervisor and all its programs on one core, where a ptrace stop is cheapest. Simulations that run side by side spread out by
 * moving to idle cores. Programs cannot tell where they run.
 */
export class CoreChoice {
  readonly #mask = new NativeBuffer(128);
  readonly #allowed: Buffer;
  readonly #clock = new SystemClock();
  #last = { atMs: 0, idleMs: idleTimes() };

  constructor() {
    const { address, bytes, view } = this.#mask;
    check(syscall(SYS.sched_getaffinity, 0, bytes.length, address), 'sched_getaffinity');
    this.#allowed = Buffer.from(bytes);
    check(syscall(SYS.getcpu, address), 'getcpu');
    this.#move(view.getUint32(0, true), []);
  }

  /** `threads`: the ids of all supervised threads. */
  reconsider(threads: () => readonly number[]): void {
    const atMs = this.#clock.nowNs() / MS;
    const before = this.#last;
    if (atMs - before.atMs < everyMs) return;
    this.#last = { atMs, idleMs: idleTimes() };
    const idle = this.#last.idleMs.flatMap((idleMs, core) => {
      const isAllowed = ((this.#allowed[core >> 3] ?? 0) & (1 << (core % 8))) !== 0;
      return isAllowed && idleMs - (before.idleMs[core] ?? 0) > idleShareMin * (atMs - before.atMs) ? [core] : [];
    });
    // Without the chance to stay, two simulations on one core would move together.
    const core = idle[randomInt(2 * idle.length + 1) - 1];
    if (core !== undefined) this.#move(core, threads());
  }

  #move(core: number, threads: readonly number[]): void {
    const { address, bytes } = this.#mask;
    bytes.fill(0).writeUInt8(1 << (core % 8), core >> 3);
    for (const tid of [0, ...threads]) syscall(SYS.sched_setaffinity, tid, bytes.length, address);
  }
}

function idleTimes(): readonly number[] {
  return cpus().map(({ times }) => times.idle);
}
