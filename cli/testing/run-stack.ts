import { join } from 'node:path';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './call-ballotproof.ts';
import { type Call, spawnBallotproof } from './start-ballotproof.ts';

/** Runs one of the definitions in `definitions/roles/testing`. `options` have spaces between them, and `more` may contain some. */
type StackRun = (
  definition: 'processes' | 'images' | 'services' | 'replicas' | 'site',
  options: string,
  ...more: readonly string[]
) => Promise<Readonly<{ status: number | null; output: string }>>;

/** In a process of its own. */
export const runStack: StackRun = stackRun(spawnBallotproof);

/** In this process. */
export const callStack: StackRun = stackRun(callBallotproof);

function stackRun(call: Call): StackRun {
  return async (definition, options, ...more) => {
    const store = testFolder('roles-');
    const system = join(import.meta.dirname, '../../definitions/roles/testing', `${definition}.yaml`);
    const usual = ['--system', system, '--store', store, '--seed', '1', '--rate', '10'];
    const { status, stdout, stderr } = await call('run', ...usual, ...options.split(' '), ...more);
    return { status, output: `${unwrapped(stdout)}${stderr}` };
  };
}
