import { statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { writtenLines } from '#foundation';
import type { NodeOutput, System } from '#interfaces';
import type { NodeDriver } from './drivers.ts';
import { logTail } from './log-file.ts';
import { OutputByLife } from './output-by-life.ts';

type LoggingSystem = Pick<System, 'claims' | 'secrets'>;

/** The log of a node, and the output with its claims. A driver may have to fetch them, and two readings must not overlap. */
export class NodeLog {
  /** Whether the file is complete, because the node has not been started since it was stopped. */
  isSaved = false;
  /** The current or last reading. */
  reading: Promise<unknown> = Promise.resolve();
  readonly #driver: NodeDriver;
  readonly #system: LoggingSystem;
  readonly #output = new OutputByLife();
  #startBytes = 0;

  constructor(driver: NodeDriver, system: LoggingSystem) {
    this.#driver = driver;
    this.#system = system;
  }

  /** The lines have their secrets. */
  get lives(): NodeOutput['lives'] {
    const { claims, secrets } = this.#system;
    const { lives } = this.#output;
    const written = claims?.file === null ? writtenLines(this.#driver.files.log, secrets) : null;
    if (written === null) return lives;
    return lives.map((life) => ({ ...life, lines: life.lines.map((line) => written(line)[0] ?? line) }));
  }

  /** Call it just before the node starts. */
  noteStart(): void {
    this.isSaved = false;
    this.#startBytes = statSync(this.#driver.files.log, { throwIfNoEntry: false })?.size ?? 0;
  }

  /** Saves the log, and returns its last lines. Those that were saved before the latest start do not explain its end, and are left out. */
  tail(): Promise<string> {
    const fromBytes = this.#startBytes;
    const tail = this.reading.then(() => savedLogTail(this.#driver, fromBytes));
    this.reading = tail;
    return tail;
  }

  /** Output that cannot be read has no claims, which the audit reports. */
  async saveOutput(next?: 'restart' | 'replacement'): Promise<void> {
    const driver = this.#driver;
    const { claims } = this.#system;
    if (claims === undefined) return;
    if (claims.file === null && !this.isSaved) await this.tail();
    const reading = claims.file === null ? readFile(driver.files.log) : driver.readFile(claims.file);
    this.#output.add(await reading.catch(() => Buffer.alloc(0)), next);
  }
}

/** Saves the log of a node, and returns its last lines; empty when it cannot be read. */
export async function savedLogTail(driver: Pick<NodeDriver, 'saveLog' | 'files'>, fromBytes = 0): Promise<string> {
  await driver.saveLog().catch(() => null);
  return logTail(driver.files.log, 5, fromBytes).catch(() => '');
}
