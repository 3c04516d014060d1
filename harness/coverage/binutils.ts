import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { helperProgram } from '#foundation';
import { NotCoverable } from './blocks.ts';

const timeoutMs = 120_000;

export type ToolCall = Readonly<{
  args: readonly string[];
  input?: string;
  signal: AbortSignal;
  onLine(line: string): void;
}>;

/** Runs a tool of binutils, whose output may be very long. @throws NotCoverable; the reason of `signal` */
export async function binutils(tool: 'readelf' | 'objdump' | 'addr2line', call: ToolCall): Promise<void> {
  const { args, input = '', signal, onLine } = call;
  const running = execa(helperProgram(tool), args, {
    input,
    // Otherwise a tool may look for debug information on the network.
    env: { LC_ALL: 'C', DEBUGINFOD_URLS: '' },
    buffer: false,
    stderr: 'ignore',
    reject: false,
    timeout: timeoutMs,
    cancelSignal: signal,
  });
  createInterface({ input: running.stdout }).on('line', onLine);
  const { code, timedOut, failed } = await running;
  signal.throwIfAborted();
  if (code === 'ENOENT') throw new NotCoverable(`needs ${tool}; install binutils`);
  if (timedOut) throw new NotCoverable(`takes ${tool} more than ${timeoutMs / 1000} s`);
  if (failed) throw new NotCoverable(`cannot be read by ${tool}`);
}
