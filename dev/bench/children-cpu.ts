import { readFileSync } from 'node:fs';

/** The CPU time of all child processes that have ended: `cutime` and `cstime` of proc(5), which count 10 ms. */
export function childrenCpuMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return 10 * (Number(fields[13]) + Number(fields[14]));
}
