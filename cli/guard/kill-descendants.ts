import { readdirSync, readFileSync } from 'node:fs';
import { orElse } from '#foundation';

/** Kills all that this process has started, and their children. The watchdog of a run is spared, because it has to heal the faults. Needs /proc. */
export function killDescendants(): void {
  const read = (pid: number, file: string): string => orElse(() => readFileSync(`/proc/${pid}/${file}`, 'utf8'), '');
  const all = readdirSync('/proc').map(Number).filter(Number.isInteger);
  const children = Map.groupBy(all, (pid) => Number(/^PPid:\s*(\d+)/m.exec(read(pid, 'status'))?.[1]));
  const below = (parent: number): readonly number[] =>
    (children.get(parent) ?? [])
      .filter((pid) => !read(pid, 'cmdline').includes('\0ballotproof-watchdog\0'))
      .flatMap((pid) => [pid, ...below(pid)]);
  for (const pid of below(process.pid)) orElse(() => process.kill(pid, 'SIGKILL'), false);
}
