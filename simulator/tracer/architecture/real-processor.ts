import { readFileSync } from 'node:fs';

let description: string | undefined;

/** A field of the first processor in `/proc/cpuinfo`; empty: there is none with this name. */
export function realProcessor(name: string): string {
  description ??= readFileSync('/proc/cpuinfo', 'latin1');
  return new RegExp(`^${name}\\s*: (.*)`, 'm').exec(description)?.[1] ?? '';
}
