/**
 * A loop is closed if each round leaves all registers and all memory as they were, except for counters that it never reads. Only another thread
 * can end it. Its states are the same whenever we look, so one of them can be chosen without the real time.
 */

import { blockedSignals, EVENT, type Report, stepOneInstruction, vectorRegisters, waitFor } from '#simulator/tracer';
import { architecture, REGISTER } from '#simulator/tracer/architecture';

import { SIGNAL } from '../linux.ts';
import { signalBit } from './signal-state.ts';
import type { Thread } from './thread.ts';

/** `closed`: the thread stands at a state of its loop that the seed has chosen. `open`: it has only gone on. Or it has met a signal. */
export type LoopSearch = Readonly<{ kind: 'closed'; length: number } | { kind: 'open' }> | Report;

const pageBytes = 4096;
const pagesMax = 1024;
const codeBytes = 32;
/** No thread counts through a block in real time. `landing` is no simple part of it, so that other counters do not land near an edge. */
const counting = { block: 2n ** 40n, landing: 298_876_543_211n, max: 2n ** 62n } as const;

/** What one or more rounds have added to each counter, by its address. */
type Growth = ReadonlyMap<number, bigint>;

/** Steps a thread that is stopped in its own code, and looks for a closed loop of up to `lengthMax` instructions. */
export function findClosedLoop(thread: Thread, lengthMax: number): LoopSearch {
  const { tid } = thread;
  if (thread.registers.load().call >= 0) return { kind: 'open' };
  // The kernel would unblock the trap of a step for good.
  const blocked = blockedSignals(tid);
  blockedSignals(tid, blocked & ~signalBit(SIGNAL.SIGTRAP));
  const stepper = new Stepper(thread);
  const length = search(thread, stepper, lengthMax);
  blockedSignals(tid, blocked);
  return stepper.report ?? (length === null ? { kind: 'open' } : { kind: 'closed', length });
}

function search(thread: Thread, stepper: Stepper, lengthMax: number): number | null {
  const { tid, host } = thread;
  const first = stepper.step();
  if (first === null) return null;
  stepper.forgetPages();
  const states = [first];
  const vectors = vectorRegisters(tid);
  const growthSoFar = (): Growth | null => (vectorRegisters(tid).equals(vectors) ? stepper.growth : null);
  let growth: Growth | null = null;
  while (growth === null) {
    const state = stepper.step();
    growth = state === first ? growthSoFar() : null;
    if (state === null || (growth === null && states.push(state) > lengthMax)) return null;
  }
  const { length } = states;
  let place = 0;
  const follows = (steps: number): boolean =>
    Array.from({ length: steps }).every(() => stepper.step() === states[++place % length]);
  // Equal registers may go with different memory, so only a state that occurs once marks a place in the loop.
  const mark = states.toSorted().find((state, at, all) => state !== all[at - 1] && state !== all[at + 1]);
  const twice = mark !== undefined && follows(length) ? growthSoFar() : null;
  if (twice?.size !== growth.size || [...growth].some(([at, added]) => twice.get(at) !== 2n * added)) return null;
  if (!follows(states.indexOf(mark ?? ''))) return null;
  if (growth.size > 0 && !(skipRounds(thread, growth) && follows(length))) return null;
  // A fixed place could lie inside a lock, or where a runtime cannot switch its tasks.
  return follows(host.rng.int(0, length - 1)) ? length : null;
}

/** The counters tell how long the loop has run in real time. So it skips to a later round that is the same in every run. */
function skipRounds({ memory }: Thread, growth: Growth): boolean {
  const valueAt = (address: number): bigint => memory.read(address, 8).readBigInt64LE();
  const leader = Math.min(...growth.keys());
  const value = valueAt(leader);
  const added = growth.get(leader) ?? 1n;
  const rounds = ((value / counting.block + 1n) * counting.block + counting.landing - value) / added;
  const later = Array.from(growth, ([address, each]) => [address, valueAt(address) + rounds * each] as const);
  if (later.some(([, sum]) => sum > counting.max)) return false;
  for (const [address, sum] of later) memory.write(address, new Uint8Array(BigInt64Array.of(sum).buffer));
  return true;
}

/** Runs single instructions, and keeps each page as it was before the first write. */
class Stepper {
  /** A stop that came in place of a step. */
  report: Report | undefined;
  readonly #thread: Thread;
  readonly #pages = new Map<number, Buffer>();
  /** For each word that was an operand. */
  readonly #isCounter = new Map<number, boolean>();

  constructor(thread: Thread) {
    this.#thread = thread;
  }

  /** Null: memory has changed that is no counter. One that only grows from 0 or more gives the same flags in each round. */
  get growth(): Growth | null {
    const growth = new Map<number, bigint>();
    for (const [page, before] of this.#pages) {
      const now = this.#thread.memory.read(page, pageBytes);
      for (let at = now.equals(before) ? pageBytes : 0; at < pageBytes; at += 8) {
        const from = before.readBigInt64LE(at);
        const to = now.readBigInt64LE(at);
        if (from === to) continue;
        if (from < 0n || to < from || this.#isCounter.get(page + at) !== true) return null;
        growth.set(page + at, to - from);
      }
    }
    return growth;
  }

  forgetPages(): void {
    this.#pages.clear();
    this.#isCounter.clear();
  }

  /** Returns the registers afterwards, beginning with the address of the code; null: it cannot go on. */
  step(): string | null {
    const { tid, registers, memory } = this.#thread;
    const use = architecture.memoryUse(memory.read(registers.word(REGISTER.programCounter), codeBytes), registers);
    if (use === null || this.#pages.size > pagesMax) return null;
    for (const operand of use.operands) {
      const word = operand - (operand % 8);
      this.#isCounter.set(word, use.counts && word === operand && this.#isCounter.get(word) !== false);
    }
    for (const page of use.places.map((place) => place - (place % pageBytes)))
      if (page > 0 && page < architecture.addressEnd && !this.#pages.has(page))
        this.#pages.set(page, memory.read(page, pageBytes));
    stepOneInstruction(tid);
    const report = waitFor(tid);
    if (report?.kind !== 'stopped' || report.event !== EVENT.NONE || report.signal !== SIGNAL.SIGTRAP) {
      this.report = report;
      return null;
    }
    const bytes = Buffer.from(registers.load().bytes);
    bytes.writeInt32LE(bytes.readInt32LE(REGISTER.flags) & ~REGISTER.unsteadyFlags, REGISTER.flags);
    return String(registers.word(REGISTER.programCounter)).padStart(16) + bytes.toString('latin1');
  }
}
