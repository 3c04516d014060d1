import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorLine } from '#foundation';
import { exitText } from '../environments/exit.ts';
import { missingSupervision, runSupervisor } from '../environments/simulated/index.ts';
import { usualStartDate } from '../plan/start-date.ts';

const timeLimitMs = 30_000;
/** Longer than the time limit, so only virtual time lets it end. */
const sleepSeconds = 60;

/** Lets a test process sleep in virtual time. Returns why that fails, with the remedy; null: it works. */
export async function trySimulation(): Promise<string | null> {
  const missing = missingSupervision();
  if (missing !== null) return missing;
  let directory: string | undefined;
  try {
    directory = mkdtempSync(join(tmpdir(), 'ballotproof-doctor-'));
    const controller = {
      file: '/bin/sh',
      args: ['-c', `sleep ${sleepSeconds}`],
      env: { PATH: process.env['PATH'] ?? '' },
    };
    const { reason } = await runSupervisor(
      {
        seed: 1,
        epochSeconds: Date.parse(usualStartDate) / 1000,
        nodes: [],
        directory,
        folders: { home: null, project: null },
        shown: [],
        sources: {},
        prepared: null,
        trace: 'trace.gz',
        controller,
        secrets: {},
        untilNs: null,
      },
      { onMessage: () => undefined, stop: new AbortController().signal, abandon: AbortSignal.timeout(timeLimitMs) },
    );
    if (reason.kind === 'refused') return `a test process was refused: ${reason.sentence}`;
    if (reason.kind !== 'exited') return `a test process did not end within ${timeLimitMs / 1000} s`;
    return 'code' in reason.exit && reason.exit.code === 0 ? null : `a test process ${exitText(reason.exit)}`;
  } catch (error) {
    return errorLine(error);
  } finally {
    if (directory !== undefined) rmSync(directory, { recursive: true, force: true });
  }
}
