import { join } from 'node:path';
import { type RunFiles, runFiles } from '#harness/stored';
import { startBallotproof } from '../../../../../cli/testing/start-ballotproof.ts';

/** A short run of three nodes on processes, with the options `asked`. */
export async function torturedRun(store: string, ...asked: readonly string[]): Promise<RunFiles> {
  const place = ['--environment', 'process', '--store', store, '--time-limit', '5', '--nemesis-interval', '1.5'];
  await startBallotproof('run', 'register', ...place, '--nodes', '3', ...asked).ended;
  return runFiles(join(store, 'latest'));
}
