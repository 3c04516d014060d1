import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';

const programs = join(import.meta.dirname, 'programs');

/** Puts the programs and their definitions into `folder`. */
export async function buildStores(folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  for (const program of ['registers', 'log'])
    await execa('cc', ['-g', '-O1', '-o', join(folder, program), join(programs, `${program}.c`)], { timeout: 300_000 });
  for (const file of ['registers.yaml', 'no-log.yaml', 'log.yaml'])
    copyFileSync(join(programs, file), join(folder, file));
}
