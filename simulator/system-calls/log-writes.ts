import { callNumbers, spansOf } from '#simulator/tracer';
import type { Thread } from '../processes/thread.ts';

const writes = callNumbers('write writev');
const readBytes = 256;
/** Text with a time of day. It may have colors. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they tell data from text
const logText = /^(?=.*\d\d:\d\d:\d\d)[^\0-\x08\x0e-\x1a\x1c-\x1f]*$/s; // oxlint-disable-line no-control-regex

/**
 * Whether the thread of a node is about to write to a log: to its output, to another file outside its disk, or text with a time of day.
 * Data that looks like a log only costs no time, and is not compared. Faults hit it as usual.
 */
export function writesLog(thread: Thread): boolean {
  const { host, process, registers, args } = thread;
  const { descriptor = -1 } = args;
  if (!writes.includes(registers.call) || host.streams.of(process, descriptor) !== undefined) return false;
  const file = thread.inspect(descriptor);
  thread.closeCopies(); // the thread may lose its turn before its call
  return file?.isFile === true && (file.device !== host.disk?.device || isLogText(thread));
}

/** Whether the call writes text with a time of day. */
export function isLogText({ registers, memory, args }: Thread): boolean {
  if (!writes.includes(registers.call)) return false;
  const { address, length } = spansOf(memory, args).at(0) ?? { address: 0, length: 0 };
  return logText.test(memory.read(address, Math.min(length, readBytes)).toString('latin1'));
}
