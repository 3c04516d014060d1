import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { YamlValue } from '#harness/plan';

/** The text of a file that `value` names. `path` is relative to `folder`. @throws UsageError at the line of `value` */
export function fileText(value: YamlValue, folder: string, path: string): string {
  const file = resolve(folder, path);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(file));
  } catch {
    throw value.error(`${file} cannot be read as text; specify a text file, relative to the definition.`);
  }
}
