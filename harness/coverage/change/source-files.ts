import { existsSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';

/**
 * Where the source files that a program names are on this machine. After `-ffile-prefix-map`, `-trimpath` or a build in a container, only the
 * end of a name is right, and it is looked for in `folders`. A file that two names fit equally well belongs to neither.
 */
export function sourceFiles(names: readonly string[], folders: readonly string[]): ReadonlyMap<string, string> {
  const claims = names.flatMap((name) => {
    const parts = name.split('/');
    if (isAbsolute(name) && existsSync(name)) return { name, path: name, dropped: -1 };
    const candidates = parts.flatMap((_, dropped) =>
      folders.map((folder) => ({ name, path: join(folder, ...parts.slice(dropped)), dropped })),
    );
    return candidates.find(({ path }) => existsSync(path)) ?? [];
  });
  return new Map(
    [...Map.groupBy(claims, ({ path }) => path)].flatMap(([path, all]) => {
      const best = onlyBest(all, ({ dropped }) => -dropped);
      return best === null ? [] : [[best.name, path] as const];
    }),
  );
}

/** The names of each source file in two builds. They end alike. Null: only the other build has the file. */
export function pairedFiles(
  old: readonly string[],
  now: readonly string[],
): readonly Readonly<Record<'old' | 'now', string | null>>[] {
  const [before, after] = [old, now].map((names) => Map.groupBy(names, (name) => basename(name)));
  const nearest = (name: string, among: typeof before): string | null =>
    onlyBest(among?.get(basename(name)) ?? [], (other) => commonEnd(name, other));
  const pairs = now.map((name) => {
    const other = nearest(name, before);
    return { old: other !== null && nearest(other, after) === name ? other : null, now: name };
  });
  const paired = new Set(pairs.map((pair) => pair.old));
  return [...pairs, ...old.flatMap((name) => (paired.has(name) ? [] : { old: name, now: null }))];
}

function commonEnd(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one.at(-1 - length) === other.at(-1 - length)) length += 1;
  return length;
}

function onlyBest<One>(all: readonly One[], score: (one: One) => number): One | null {
  const most = Math.max(...all.map(score));
  const [best = null, ...others] = all.filter((one) => score(one) === most);
  return others.length === 0 ? best : null;
}
