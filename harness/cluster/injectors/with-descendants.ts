import { readdirSync } from 'node:fs';
import { orElse, readProcessStat } from '#foundation';

/** The processes and all their descendants on this machine. */
export function withDescendants(roots: readonly number[]): readonly number[] {
  const children = Map.groupBy(numbersIn('/proc'), (pid) => readProcessStat(pid)?.parentPid);
  const found = new Set(roots);
  for (const pid of found) for (const child of children.get(pid) ?? []) found.add(child);
  return [...found];
}

/** The processes, threads or descriptors in a folder of /proc. None if the process has ended. */
export function numbersIn(folder: string): readonly number[] {
  return orElse(() => readdirSync(folder).map(Number).filter(Number.isInteger), []);
}
