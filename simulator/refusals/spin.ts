import { basename } from 'node:path';
import { fileTextOrNull } from '#foundation';
import { interrupt, isStopped, waitFor } from '#simulator/tracer';
import { REGISTER } from '#simulator/tracer/architecture';
import { functionAt } from '../code/program-functions.ts';
import type { Thread } from '../processes/thread.ts';
import { Refusal } from './refusal.ts';

/** A thread spins in a way that cannot be simulated. */
export class Spin extends Refusal {
  /** Whether another thread of its node was stalled or held, for which it may wait. */
  readonly isBesideHold: boolean;

  /** `deed` continues a sentence that begins with the thread. */
  constructor(thread: Thread, deed: string) {
    const { tid, process } = thread;
    const name = fileTextOrNull(`/proc/${tid}/comm`)?.trim();
    const isBesideHold = [thread.host.stall, thread.world.holds.of(thread)].some((one) => one?.isHolding);
    const advice = isBesideHold ? '. It may wait for a stalled thread; leave out the fault "stall" and --races' : '';
    // The node chose the names, and they end up in a terminal.
    super(
      `${process.title} spins: its thread ${thread.innerId} (${name}, in ${placeOf(thread)}) ${deed}${advice}`.replaceAll(
        /\p{Cc}/gu,
        '?',
      ),
    );
    this.isBesideHold = isBesideHold;
  }
}

/** The thread of a node has read the clock between its long computations, so it may be measuring them. */
export class TimingSpin extends Spin {}

/** Stops the thread, and returns for example `main.wait of etcd`. */
function placeOf({ tid, registers }: Thread): string {
  if (!isStopped(tid)) {
    interrupt(tid);
    waitFor(tid);
  }
  const address = registers.load().word(REGISTER.programCounter);
  const maps = fileTextOrNull(`/proc/${tid}/maps`) ?? '';
  for (const [, ...fields] of maps.matchAll(/^(\w+)-(\w+) \S+ (\w+) \S+ \d+ +(\S.*)/gm)) {
    const [start = 0, end = 0, offset = 0] = fields.map((field) => Number.parseInt(field, 16));
    const path = fields[3] ?? '';
    const at = address - start + offset;
    if (address < start || address >= end) continue;
    return path.startsWith('/') ? `${functionAt(path, at) ?? `0x${at.toString(16)}`} of ${basename(path)}` : path;
  }
  return 'generated code';
}
