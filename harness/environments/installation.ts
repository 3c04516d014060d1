import { fileURLToPath } from 'node:url';
import { programRoot } from '#foundation';
import type { Installation } from '#ports';

/** The Node binary and the sources of the controller. */
export const installedHere: Installation = {
  node: process.execPath,
  sources: fileURLToPath(programRoot),
};
