import { join } from 'node:path';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from './start-ballotproof.ts';

/** Runs one of the definitions in `definitions/roles/testing`. `options` have spaces between them, and `more` may contain some. */
export async function runStack(
  definition: 'processes' | 'images' | 'services' | 'replicas' | 'site',
  options: string,
  ...more: readonly string[]
): Promise<Readonly<{ status: number | null; output: string }>> {
  const store = testFolder('roles-');
  const system = join(import.meta.dirname, '../../definitions/roles/testing', `${definition}.yaml`);
  const usual = ['--system', system, '--store', store, '--seed', '1', '--rate', '10'];
  const { status, stdout, stderr } = await startBallotproof('run', ...usual, ...options.split(' '), ...more).ended;
  return { status, output: `${unwrapped(stdout)}${stderr}` };
}
