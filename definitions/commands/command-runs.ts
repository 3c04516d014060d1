import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { OpType } from '#checker';
import type { Secrets } from '#foundation';
import { exitText, storeText } from '#harness/stored';
import type { Exit, Recorder } from '#interfaces';

/** The value of an operation, whose `f` is the name of the command. `output`: a file of the run. `status`: a number, or a signal. */
export type CommandValue = Readonly<{ template: string; output: string; status?: number | string }>;

type Variables = Readonly<Record<string, string>>;

/** A program, and the service that runs it. `exit` null: `stop` has ended it. `life` is absent if the service never goes down. */
export type RunnableCommand = Readonly<{
  template: string;
  name: string;
  path: string;
  service: Readonly<{
    name: string;
    life?(): Readonly<{ start: unknown }> | null;
    execute(
      words: readonly string[],
      variables: Variables,
      stop: AbortSignal,
    ): Promise<Readonly<{ exit: Exit | null; output: string }>>;
  }>;
}>;

/** `directory`, `secrets`: of the run. `recorder` gets each start as an operation. `variablesOf` is called for each start. */
export type CommandRunsParts<Command> = Readonly<{
  directory: string;
  secrets?: Secrets;
  recorder?: Recorder;
  variablesOf?: (command: Command, number: string) => Variables;
}>;

type Run<Command> = Readonly<{ command: Command; stop: AbortController; ended: Promise<OpType> }>;

export const outputFolder = 'commands';
const quotedLengthMax = 300;

/** Starts the test commands of a set-up, or the check of a definition. Each start has a file for its output. */
export class CommandRuns<Command extends RunnableCommand> {
  /** Whether every command so far has ended by itself. */
  isWhole = true;
  /** The file for the output of the latest start. */
  lastOutput = '';
  /** The processes whose commands were killed because they took too long. */
  readonly overdue: number[] = [];
  readonly #parts: CommandRunsParts<Command>;
  /** By process number. */
  readonly #runs = new Map<number, Run<Command>>();
  /** A process number is not used again after an unknown outcome. */
  readonly #retired = new Set<number>();
  #count = 0;

  constructor(parts: CommandRunsParts<Command>) {
    this.#parts = parts;
    mkdirSync(join(parts.directory, outputFolder), { recursive: true });
  }

  get running(): readonly Command[] {
    return [...this.#runs.values()].map(({ command }) => command);
  }

  /** Its service has to be running. */
  start(command: Command): Promise<OpType> {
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
  async kill(why: string, { isOverdue = false }: Readonly<{ isOverdue?: boolean }> = {}): Promise<void> {
    if (isOverdue) this.overdue.push(...this.#runs.keys());
    for (const { stop } of this.#runs.values()) stop.abort(why);
    await this.idle();
  }

  async #perform(command: Command, process: number, stop: AbortSignal): Promise<OpType> {
    const { service, template, name, path } = command;
    const { recorder, variablesOf, directory, secrets } = this.#parts;
    const number = String(++this.#count);
    const value: CommandValue = { template, output: `${outputFolder}/${number}-${name}.log` };
    this.lastOutput = value.output;
    const op = { process, f: name, node: service.name };
    const start = service.life?.()?.start;
    recorder?.record({ ...op, type: 'invoke', value });
    const variables = variablesOf?.(command, number) ?? {};
    const { exit, output } = await service.execute([path], variables, stop);
    storeText(join(directory, value.output), output, { secrets });
    // The end of a container kills its commands. Unless a fault caused that end, the run reports it.
    const wentDown = exit !== null && 'signal' in exit && service.life?.()?.start !== start;
    const outcome =
      exit === null || wentDown
        ? ({ type: 'info', error: wentDown ? `killed with ${service.name}` : String(stop.reason) } as const)
        : outcomeOf(exit, output);
    recorder?.record({ ...op, ...outcome, value: { ...value, ...(exit !== null && statusOf(exit)) } });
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
