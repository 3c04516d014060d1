import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { invariant } from '#foundation';
import type { BrokenStore } from './broken-stores.ts';

const examples = join(import.meta.dirname, '../../../examples/systems');

/** Writes the broken store to `folder`, and returns the path of its definition. It has no claims, so only its clients can convict it. */
export function writeStore({ name, store, patches }: BrokenStore, folder: string): string {
  cpSync(join(examples, store), join(folder, store), { recursive: true });
  const [server, definition] = [join(folder, store, 'server.py'), join(folder, `${store}.yaml`)];
  for (const [text, replacement] of patches) {
    const parts = readFileSync(server, 'utf8').split(text);
    invariant(parts.length === 2, 'a patch fits exactly one place of its store', { name, text });
    writeFileSync(server, parts.join(replacement));
  }
  writeFileSync(definition, readFileSync(join(examples, `${store}.yaml`), 'utf8').replace(/^claims:.*\n/m, ''));
  return definition;
}

/** The test file with a scene in which the store gives a wrong answer. */
export function witnessFile({ name }: BrokenStore): string {
  return join(import.meta.dirname, 'witnesses', `${name}.yaml`);
}

/** The kept file names the correct example, which has to pass it. */
export function keepWitness({ store }: BrokenStore, testFile: string, kept: string): void {
  const system = relative(dirname(kept), join(examples, `${store}.yaml`));
  mkdirSync(dirname(kept), { recursive: true });
  writeFileSync(kept, readFileSync(testFile, 'utf8').replace(/^system:.*$/m, `system: ${system}`));
}
