import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { hiddenSecrets } from '#foundation';
import type { Command } from '#interfaces';
import { syscall } from '#simulator/tracer';
import { CALL } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { nodePlaces } from '../places.ts';
import { killProcesses, startBeside } from '../processes/lifecycle.ts';
import type { Process } from '../processes/process.ts';

type Execution = Readonly<{ host: Host; process: Process | null; path: string }>;

/** The commands that run beside the main process of a node, such as a health check. */
export class Executions {
  readonly #open = new Map<number, Execution>();

  begin(host: Host, command: Command, number: number): void {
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
      killProcesses([...host.processes.values()].filter(({ pid }) => syscall(CALL.getpgid, pid) === process.pid));
    const output = readFileSync(path, 'utf8');
    rmSync(path);
    return hiddenSecrets(output, host.world.request.secrets);
  }
}
