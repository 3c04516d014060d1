import { posix } from 'node:path';
import type { ComposeFile } from './compose-file.ts';

/** An entry of `configs` or `secrets`, at the top of the file. */
type Stored = Readonly<{ file?: string; content?: string; environment?: string }>;

/** How a service uses one. Compose prints an octal `mode` as a text, and a decimal one as a number. */
type Use = Readonly<{ source: string; target?: string; mode?: string | number }>;

export type StoredFile = readonly [path: string, entry: Stored & Use];

/** The configs and secrets of a service, by their path in the container. */
export function storedFiles(file: ComposeFile, name: string): readonly StoredFile[] {
  return Object.entries({ configs: '/', secrets: '/run/secrets' }).flatMap(([kind, folder]) =>
    ((file.services[name]?.[kind] ?? []) as readonly (string | Use)[]).map((entry): StoredFile => {
      const use: Use = typeof entry === 'string' ? { source: entry } : entry;
      const stored = (file[kind] as Readonly<Record<string, Stored>> | undefined)?.[use.source];
      return [posix.resolve(folder, use.target ?? use.source), { ...stored, ...use }];
    }),
  );
}
