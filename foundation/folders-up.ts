import { dirname } from 'node:path';

export function foldersUp(folder: string): readonly string[] {
  return folder === dirname(folder) ? [] : [folder, ...foldersUp(dirname(folder))];
}
