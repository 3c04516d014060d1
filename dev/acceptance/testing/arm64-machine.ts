import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type ProgramResult, projectDirectory, type Shell } from './shell.ts';

/** Runs a command of bash in the checkout of an emulated arm64 machine, where `ballotproof` is the command of that checkout. */
export type Arm64Machine = Readonly<{ checkout: string; run(command: string): Promise<ProgramResult> }>;

/** Copies this checkout, and installs its packages for arm64. Emulation takes about 25 times as long as a real processor. */
export async function arm64Machine(shell: Shell): Promise<Arm64Machine> {
  const checkout = join(shell.directory, 'checkout');
  const here = execa({ cwd: projectDirectory });
  await here`npm run build`;
  const { stdout: files } = await here({ lines: true })`git ls-files --cached --others --exclude-standard`;
  for (const path of [...files, 'dist'])
    cpSync(join(projectDirectory, path), join(checkout, path), { recursive: true, preserveTimestamps: true });
  await execa({ cwd: checkout })`npm ci --cpu arm64 --ignore-scripts`;
  const guest = join(import.meta.dirname, 'arm64-guest.sh');
  const start =
    'top=$PWD; export PATH=$top/node_modules/.bin:$PATH NO_COLOR=1; ballotproof() { node "$top/bin/ballotproof.mjs" "$@"; }';
  return { checkout, run: (command) => shell.run([guest, checkout, `${start}; ${command}`]) };
}
