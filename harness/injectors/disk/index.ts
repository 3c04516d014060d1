export { missingDisks } from './disk-remedy.ts';
export type { FaultyDisk } from './node-disk.ts';
export { mountedBelow, NodeDisk, removeDisks } from './node-disk.ts';
export { tryWrite } from './try-write.ts';
export type { WatchedByte } from './watch-read.ts';
