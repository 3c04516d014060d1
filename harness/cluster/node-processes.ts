import { readlinkSync } from 'node:fs';
import { orElse } from '#foundation';
import type { NodeDriver } from './drivers.ts';
import { numbersIn, withDescendants } from './injectors/with-descendants.ts';

/** All processes of a real node. None if they are simulated, or on another machine. */
export async function nodeProcesses(driver: Pick<NodeDriver, 'processes'>): Promise<readonly number[]> {
  return withDescendants((await driver.processes?.().catch(() => null)) ?? []);
}

/** The paths that a process has open, as it sees them, by their descriptors. */
export function openPaths(pid: number): ReadonlyMap<number, string> {
  const pathOf = (descriptor: number): string => orElse(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`), '');
  return new Map(numbersIn(`/proc/${pid}/fd`).map((descriptor) => [descriptor, pathOf(descriptor)]));
}
