import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpType } from '#checker';
import { exitText } from '#harness/environments';
import type { Exit, Recorder } from '#interfaces';
import type { CommandValue } from './commands-workload.ts';
import type { SdkOutput } from './sdk-output.ts';
import { isDriver, type TestCommand } from './test-commands.ts';

/** `directory`: of the run. */
export type CommandRunsParts = Readonly<{
  recorder: Recorder;
  output: SdkOutput;
  directory: string;
}>;

type Run = Readonly<{ command: TestCommand; stop: AbortController; ended: Promise<OpType> }>;

const outputFolder = 'commands';
const quotedLengthMax = 300;

/** Starts test commands. Each start is an operation of the history, and has a file for its output. */
export class CommandRuns {
  /** Whether every command so far has ended by itself. */
  isWhole = true;
  readonly #parts: CommandRunsParts;
  /** By process number. */
  readonly #runs = new Map<number, Run>();
  /** A process number is not used again after an unknown outcome. */
  readonly #retired = new Set<number>();
  #count = 0;

  constructor(parts: CommandRunsParts) {
    this.#parts = parts;
    mkdirSync(join(parts.directory, outputFolder), { recursive: true });
  }

  get running(): readonly TestCommand[] {
    return [...this.#runs.values()].map(({ command }) => command);
  }

  /** Its service has to be running. */
  start(command: TestCommand): Promise<OpType> {
    let process = 0;
    while (this.#runs.has(process) || this.#retired.has(process)) process += 1;
    const stop = new AbortController();
    const ended = this.#perform(command, process, stop.signal);
    this.#runs.set(process, { command, stop, ended });
    return ended;
  }

  /** Resolves when all commands have ended. */
  async idle(): Promise<void> {
    await Promise.all([...this.#runs.values()].map(({ ended }) => ended));
  }

  /** `why` becomes the error of their operations. */
  async kill(why: string): Promise<void> {
    for (const { stop } of this.#runs.values()) stop.abort(why);
    await this.idle();
  }

  async #perform(command: TestCommand, process: number, stop: AbortSignal): Promise<OpType> {
    const { service, template, name, path } = command;
    const { recorder, output: sdk, directory } = this.#parts;
    const number = String(++this.#count);
    const value: CommandValue = { template, output: `${outputFolder}/${number}-${name}.log` };
    const op = { process, f: name, node: service.name };
    const start = service.life()?.start;
    recorder.record({ ...op, type: 'invoke', value });
    const variables = sdk.open(service.directory, number, { isDriver: isDriver(command) });
    const { exit, output } = await service.execute([path], variables, stop);
    writeFileSync(join(directory, value.output), output);
    // The end of a container kills its commands. Unless a fault caused that end, the run reports it.
    const wentDown = exit !== null && 'signal' in exit && service.life()?.start !== start;
    const outcome =
      exit === null || wentDown
        ? ({ type: 'info', error: wentDown ? `killed with ${service.name}` : String(stop.reason) } as const)
        : outcomeOf(exit, output);
    recorder.record({ ...op, ...outcome, value: { ...value, ...(exit !== null && statusOf(exit)) } });
    this.#runs.delete(process);
    if (outcome.type === 'info') {
      this.#retired.add(process);
      this.isWhole = false;
    }
    return outcome.type;
  }
}

function statusOf(exit: Exit): Pick<CommandValue, 'status'> {
  return { status: 'code' in exit ? exit.code : exit.signal };
}

function outcomeOf(exit: Exit, output: string): Readonly<{ type: OpType; error?: string }> {
  if ('code' in exit && exit.code === 0) return { type: 'ok' };
  const last = output.trimEnd().split('\n').at(-1)?.trim().slice(0, quotedLengthMax) ?? '';
  return { type: 'fail', error: `${exitText(exit)}${last === '' ? '' : `, after the line: ${last}`}` };
}
