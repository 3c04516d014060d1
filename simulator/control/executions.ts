import { closeSync, fstatSync, openSync, readSync, rmSync } from 'node:fs';
import { hiddenSecrets } from '#foundation';
import type { Command } from '#interfaces';
import { syscall } from '#simulator/tracer';
import { SYS } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import { nodePlaces } from '../places.ts';
import { killProcesses, startBeside } from '../processes/lifecycle.ts';
import type { Process } from '../processes/process.ts';
import type { RunAs } from '../protocol.ts';

type Execution = Readonly<{ host: Host; process: Process | null; path: string }>;

/** Of a longer output, only so much of the start and of the end is kept. */
const endBytes = 8 * 2 ** 20;

/** The commands that run beside the main process of a node, such as a health check. */
export class Executions {
  readonly #open = new Map<number, Execution>();

  begin(host: Host, command: Command & RunAs, number: number): void {
    const path = `${nodePlaces(host.name).own}/execution-${number}`;
    const output = openSync(path, 'a');
    const process = startBeside(host, command, output, (exit) =>
      host.world.control.send({ kind: 'executed', number, exit }),
    );
    closeSync(output);
    this.#open.set(number, { host, process, path });
  }

  /** Kills its processes if it still runs. Returns its output, without secrets. */
  end(number: number): string {
    const { host, process, path } = this.#open.get(number) as Execution;
    this.#open.delete(number);
    if (process?.hasEnded === false)
      killProcesses([...host.processes.values()].filter(({ pid }) => syscall(SYS.getpgid, pid) === process.pid));
    const output = endsOf(path);
    rmSync(path);
    return hiddenSecrets(output, host.world.request.secrets);
  }
}

function endsOf(path: string): string {
  const file = openSync(path, 'r');
  const { size } = fstatSync(file);
  const read = (from: number, count: number): string => {
    const bytes = Buffer.alloc(count);
    return bytes.toString('utf8', 0, readSync(file, bytes, 0, count, from));
  };
  const text =
    size <= 2 * endBytes
      ? read(0, size)
      : `${read(0, endBytes)}\n(${size - 2 * endBytes} bytes are left out)\n${read(size - endBytes, endBytes)}`;
  closeSync(file);
  return text;
}
