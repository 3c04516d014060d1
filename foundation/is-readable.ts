import { accessSync, constants, statSync } from 'node:fs';
import { orElse } from './or-else.ts';

export function isReadable(path: string): boolean {
  return orElse(() => {
    accessSync(path, constants.R_OK);
    return statSync(path).isFile();
  }, false);
}
