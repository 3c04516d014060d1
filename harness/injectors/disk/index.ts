/**
 * A disk of its own for each real node, which can fail or lose what was not synced.
 *
 * Entry point: `NodeDisk`.
 *
 * Invariant: a fault reaches only the file system of that node.
 */

export { missingDisks } from './disk-remedy.ts';
export type { FaultyDisk } from './node-disk.ts';
export { mountedBelow, NodeDisk, removeDisks } from './node-disk.ts';
export { tryWrite } from './try-write.ts';
export type { WatchedByte } from './watch-read.ts';
