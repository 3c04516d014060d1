import { closeSync, ftruncateSync, openSync } from 'node:fs';
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { MAP_SHARED, PROT_READ, PROT_WRITE, SYS } from '#simulator/tracer/constants';
import { MS, SECOND } from '../linux.ts';
import type { SeenClocks } from '../protocol.ts';
import type { Agenda } from './agenda.ts';
import { page } from './clock-code.ts';

/** `boot` is `CLOCK_BOOTTIME`. It differs from `monotonic` by the time spent in suspensions. */
export type ClockName = 'wall' | 'monotonic' | 'boot';

/** A time on one of the clocks of a host. */
export type Deadline = Readonly<{ clock: ClockName; ns: number }>;

/** `bootNs`: the monotonic clock at the start. `stepNs`: the time that a reading takes. */
type ClockSetting = Readonly<{ path: string; epochSeconds: number; bootNs: number; stepNs: number }>;

type ClockReader = Readonly<{ name: string; isHelper: boolean }>;

const readingsPerTurn = 1000;

/** The clocks of one host. All run at one rate. The wall clock can jump, and the monotonic one stands still in a suspension. */
export class HostClock {
  /** The date at the start. Wall times are counted from then, so that a number holds their nanoseconds. */
  readonly epochSeconds: number;
  readonly path: string;
  readonly page: NativeBuffer;
  readonly #agenda: Agenda;
  readonly #bootNs: number;
  #stepNs = 0;
  #rate = 1;
  #anchor = { trueNs: 0, ownNs: 0 };
  #offsetNs = 0;
  /** The part of the error of the monotonic clock that the wall clock does not have. */
  #correctedNs = 0;
  #lostNs = 0;
  /** `CLOCK_BOOTTIME` at the beginning and at the end of the last suspension. */
  #suspension: Readonly<{ fromNs: number; toNs: number | null }> = { fromNs: 0, toNs: 0 };
  #seen: (Omit<SeenClocks, 'agoNs'> & Readonly<{ atNs: number }>) | null = null;

  constructor(agenda: Agenda, { path, epochSeconds, bootNs, stepNs }: ClockSetting) {
    this.epochSeconds = epochSeconds;
    this.path = path;
    this.#agenda = agenda;
    this.#bootNs = bootNs;
    const file = openSync(path, 'w+');
    ftruncateSync(file, page.size);
    const address = check(syscall(SYS.mmap, 0, page.size, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0), 'mmap');
    closeSync(file);
    this.page = new NativeBuffer(page.size, address);
    this.setStep(stepNs);
    this.setOffset(0);
  }

  /** The mapping would keep the files of the run in memory. Nobody may use the clock afterwards. */
  close(): void {
    syscall(SYS.munmap, this.page.address, page.size);
  }

  get monotonicNs(): number {
    const { fromNs, toNs } = this.#suspension;
    return (toNs === null ? fromNs : this.uptimeNs) - this.#lostNs;
  }

  /** `CLOCK_BOOTTIME`. */
  get uptimeNs(): number {
    return this.#bootNs + this.#elapsedNs();
  }

  /** What the monotonic clock has lost since the last suspension began. */
  get lastLostNs(): number {
    const { fromNs, toNs } = this.#suspension;
    return (toNs ?? this.uptimeNs) - fromNs;
  }

  /** Since `epochSeconds`. */
  get wallNs(): number {
    return this.#elapsedNs() + this.#offsetNs - this.#correctedNs;
  }

  /** Since `publish`. */
  get readings(): number {
    return readingsPerTurn - Math.max(0, this.page.view.getInt32(page.budget, true));
  }

  nowNs(clock: ClockName): number {
    return clock === 'monotonic' ? this.monotonicNs : clock === 'wall' ? this.wallNs : this.uptimeNs;
  }

  /** As in the kernel, a duration on the wall clock is measured on the monotonic one. */
  after(durationNs: number, on: ClockName = 'monotonic'): Deadline {
    const clock = on === 'wall' ? 'monotonic' : on;
    return { clock, ns: this.nowNs(clock) + durationNs };
  }

  leftNs({ clock, ns }: Deadline): number {
    return Math.max(0, ns - this.nowNs(clock));
  }

  /** The true time at which the deadline is reached, unless the clocks are changed. Null: its clock stands still. */
  trueNs(deadline: Deadline): number | null {
    if (this.#suspension.toNs === null && deadline.clock === 'monotonic') return null;
    return this.#agenda.nowNs + Math.ceil(this.leftNs(deadline) / this.#rate);
  }

  setOffset(offsetNs: number): void {
    this.#offsetNs = Math.round(offsetNs);
    this.#publishOffsets();
  }

  setSuspended(isSuspended: boolean): void {
    const { fromNs, toNs } = this.#suspension;
    if (isSuspended === (toNs === null)) return;
    this.#suspension = isSuspended ? { fromNs: this.uptimeNs, toNs: null } : { fromNs, toNs: this.uptimeNs };
    if (!isSuspended) this.#lostNs += this.lastLostNs;
    this.#publishOffsets();
  }

  setStep(stepNs: number): void {
    this.#stepNs = stepNs;
    this.page.setWord(page.step, stepNs);
  }

  /** `correctsWall`: the wall clock loses the error that wrong rates have left in it. */
  setRate(rate: number, correctsWall = false): void {
    this.#anchor = { trueNs: this.#agenda.nowNs, ownNs: this.#elapsedNs() };
    this.#rate = rate;
    if (!correctsWall) return;
    this.#correctedNs = this.#anchor.ownNs - this.#anchor.trueNs;
    this.setOffset(this.#offsetNs);
  }

  /** Shows the time to the thread that runs next. */
  publish(): void {
    this.page.setWord(page.monotonic, this.monotonicNs);
    if (this.#suspension.toNs === null) this.#publishOffsets(); // a process that was started meanwhile
    this.page.setWord(page.budget, readingsPerTurn); // and clears the marks
  }

  /** Lets the time pass that a thread of `reader` has spent on reading the clocks. */
  collect(reader: ClockReader): void {
    const marks = this.page.view.getUint8(page.marks);
    if (marks === 0) return;
    this.#agenda.nowNs += Math.ceil((this.readings * this.#stepNs) / this.#rate);
    this.noteReading(reader, marks > 1);
  }

  /** A shell or a helper beside the server proves nothing about a wrong clock. */
  noteReading(reader: ClockReader, isWall: boolean): void {
    if (this.#isRight()) this.#seen = null;
    else if ((isWall || this.#rate !== 1) && !reader.isHelper)
      this.#seen = { ...this.#errors, atNs: this.#agenda.nowNs, reader: reader.name };
  }

  get seen(): SeenClocks | null {
    if (this.#isRight()) return { ...this.#errors, agoNs: 0, reader: null };
    if (this.#seen === null) return null;
    const { atNs, ...seen } = this.#seen;
    return { ...seen, agoNs: this.#agenda.nowNs - atNs };
  }

  #publishOffsets(): void {
    const behindNs = this.uptimeNs - this.monotonicNs;
    const offset =
      BigInt(this.epochSeconds) * BigInt(SECOND) + BigInt(this.#offsetNs - this.#correctedNs - this.#bootNs + behindNs);
    this.page.view.setBigInt64(page.wallOffset, offset, true);
    this.page.setWord(page.bootOffset, behindNs);
  }

  #isRight(): boolean {
    return this.#offsetNs === 0 && this.#rate === 1;
  }

  get #errors(): Pick<SeenClocks, 'wallMs' | 'monotonicMs'> {
    const { nowNs } = this.#agenda;
    return {
      wallMs: Math.round((this.wallNs - nowNs) / MS),
      monotonicMs: (this.#elapsedNs() - nowNs) / MS,
    };
  }

  #elapsedNs(): number {
    return this.#anchor.ownNs + Math.floor((this.#agenda.nowNs - this.#anchor.trueNs) * this.#rate);
  }
}
