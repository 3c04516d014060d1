import { page } from '../clock/clock-code.ts';
import type { Thread } from '../processes/thread.ts';

/** Puts an argument for `execute` into the memory of the program, and returns its address. The next call may overwrite it. */
export function scratch({ host, process }: Thread, bytes: Uint8Array): number {
  host.clock.page.bytes.set(bytes, page.path);
  return process.space.clockPage + page.path;
}
