import { copyFileSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder, orElse } from '#foundation';
import { memoryFolder } from '#harness/run';
import type { NightRecord } from './night.ts';
import type { CommandOutcome } from './subcommand/run-command.ts';

/**
 * The hunts of a night go on from the memory of the store, so a seed alone does not repeat them. This keeps a copy of the memory with which
 * each failed hunt began, for the night that tries it again.
 */
export class MemoryStarts {
  readonly #memory: string;

  /** Removes all copies but those of these records. */
  constructor(store: string, needed: readonly Pick<NightRecord, 'seed'>[]) {
    this.#memory = memoryFolder(store);
    for (const name of namesIn(join(this.#memory, 'starts')))
      if (needed.every(({ seed }) => String(seed) !== name))
        rmSync(this.#folderOf(name), { recursive: true, force: true });
  }

  /** Runs a command. `run` gets the folder that it begins with; undefined: it needs none. */
  async around<Outcome extends CommandOutcome>(
    { kind, command, seed }: Pick<NightRecord, 'kind' | 'command' | 'seed'>,
    run: (memory: string | undefined) => Promise<Outcome>,
  ): Promise<Outcome> {
    const folder = this.#folderOf(String(seed));
    if (kind === 'regression') return run(existsSync(folder) ? folder : undefined);
    const names = namesIn(this.#memory).filter((name) => name.endsWith('.json'));
    if (kind === 'control' || !command.startsWith('hunt') || names.length === 0) return run(undefined);
    makeFolder(folder);
    for (const name of names) copyFileSync(join(this.#memory, name), join(folder, name));
    const outcome = await run(folder);
    if (outcome.verdict !== 'invalid' && outcome.fingerprint === null) rmSync(folder, { recursive: true, force: true });
    return outcome;
  }

  #folderOf(seed: string): string {
    return join(this.#memory, 'starts', seed);
  }
}

function namesIn(folder: string): readonly string[] {
  return orElse(() => readdirSync(folder), []);
}
