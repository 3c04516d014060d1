import { readSync, writeSync } from 'node:fs';
import type { Control } from '../protocol.ts';

/**
 * No file has this descriptor. The supervisor takes what the controller writes to it as a request. It puts the answer into the buffer of that
 * write, which saves a stop: the size, and then as much as fits. A read gets the rest.
 */
export const controlDescriptor = 1_000_000;
/** The buffer of each request has room for both parts. */
export const answerBytes = { size: 4, text: 65_536 } as const;

const usual = Buffer.alloc(answerBytes.size + answerBytes.text);

/** Calls the supervisor. Only the controller of a simulation can. */
export function ask<Name extends keyof Control>(
  name: Name,
  ...values: Parameters<Control[Name]>
): ReturnType<Control[Name]> {
  const request = JSON.stringify([name, ...values]);
  const requestBytes = Buffer.byteLength(request);
  const buffer = requestBytes <= usual.length ? usual : Buffer.alloc(requestBytes);
  writeSync(controlDescriptor, buffer, 0, buffer.write(request));
  const size = buffer.readUInt32LE();
  if (size <= answerBytes.text) return JSON.parse(buffer.toString('utf8', answerBytes.size, answerBytes.size + size));
  const answer = Buffer.concat([buffer.subarray(answerBytes.size)], size);
  readSync(controlDescriptor, answer.subarray(answerBytes.text));
  return JSON.parse(answer.toString());
}
