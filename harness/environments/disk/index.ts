export { missingDisks } from './disk-remedy.ts';
export { mountedBelow, NodeDisk, removeDisks } from './node-disk.ts';
