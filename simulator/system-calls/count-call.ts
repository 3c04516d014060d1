import { US } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';

/** What a call costs a node. Computing costs nothing. */
export const callNs: number = US;

export function countCall(thread: Thread): void {
  if (!thread.host.isNode) return;
  thread.process.calls += 1;
  thread.world.agenda.nowNs += callNs;
  thread.world.trace.addCall(thread);
}
