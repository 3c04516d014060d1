import { readSync, writeSync } from 'node:fs';
import type { Control } from '../protocol.ts';

/** No file has this descriptor. The supervisor takes what the controller writes to it as a request, and answers the next reads. */
export const controlDescriptor = 1_000_000;

const chunk = Buffer.alloc(65_536);

/** Calls the supervisor. Only the controller of a simulation can. */
export function ask<Name extends keyof Control>(
  name: Name,
  ...values: Parameters<Control[Name]>
): ReturnType<Control[Name]> {
  writeSync(controlDescriptor, JSON.stringify([name, ...values]));
  const parts: Buffer[] = [];
  do parts.push(Buffer.from(chunk.subarray(0, readSync(controlDescriptor, chunk))));
  while (parts.at(-1)?.length === chunk.length);
  return JSON.parse(Buffer.concat(parts).toString());
}
