/**
 * Wrong clocks for real nodes, through a patched vDSO or libfaketime.
 *
 * Entry point: `ClockFault`.
 *
 * Invariant: only the clocks of a node change, and never those of the machine.
 */

export { ClockAgent } from './clock-agent.ts';
export { type ClockedNode, ClockFault } from './clock-fault.ts';
export type { ClockSetting } from './clock-file.ts';
export { readClocks } from './clock-reading.ts';
export { faketimeInImage, faketimeRemedy, findFaketimeLibrary, removeFaketimeMemory } from './faketime.ts';
export { type ClockInterposition, clockedNode, NodeClocks, type StatedNode } from './node-clocks.ts';
export { missingClockPatch, PatchedClocks } from './patched-clocks.ts';
export type { ServerClocks } from './server-clocks.ts';
export { tryClockPatch } from './try-clock-patch.ts';
