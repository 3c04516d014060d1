import { randomUUID } from 'node:crypto';
import {
  appendFileSync,
  closeSync,
  constants,
  existsSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
  statfsSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

// The files that ci-job.mjs writes. Nothing here throws, because a full disk must not replace the status of the command.

const { env } = process;
const reservedBytesMax = 32 * 2 ** 20;
/** What other programs of the same step have written. */
const earlierSummary = existsSync(env.GITHUB_STEP_SUMMARY ?? '') ? readFileSync(env.GITHUB_STEP_SUMMARY, 'utf8') : '';
const failures = new Set();

/** Replaces the summary of the job with `textOf()`. It writes in place, so the file keeps its room on the disk. */
export function writeSummary(textOf) {
  attempt('write the summary', () => {
    if (!env.GITHUB_STEP_SUMMARY) mkdirSync('store', { recursive: true });
    const file = openSync(env.GITHUB_STEP_SUMMARY || 'store/job-summary.md', constants.O_WRONLY | constants.O_CREAT);
    try {
      const bytes = Buffer.from(`${String(earlierSummary)}${textOf()}\n`);
      writeFileSync(file, bytes);
      ftruncateSync(file, bytes.length);
    } finally {
      closeSync(file);
    }
  });
}

/** Sets outputs that action.yml reads. The last value of each counts. */
export function setOutputs(outputs) {
  const lines = Object.entries(outputs).map(([key, value]) => `${key}=${value}\n`);
  if (env.GITHUB_OUTPUT) attempt('set the outputs', () => appendFileSync(env.GITHUB_OUTPUT, lines.join('')));
}

/**
 * Keeps room for the summary, the caches and the archive, but at most a tenth of the free disk. Returns the function that frees it. The
 * file has no name, so its room is also freed if this process is killed.
 */
export function reserveRoom() {
  const folder = env.RUNNER_TEMP || '.';
  let file = null;
  attempt('reserve room for the results', () => {
    const path = join(folder, `.ballotproof-${randomUUID()}`);
    const { bavail, bsize } = statfsSync(folder);
    file = openSync(path, 'wx');
    unlinkSync(path);
    writeFileSync(file, Buffer.alloc(Math.min(reservedBytesMax, Math.floor((bavail * bsize) / 10))));
  });
  return () => {
    if (file !== null) attempt('free the reserved room', () => closeSync(file));
  };
}

function attempt(purpose, action) {
  try {
    action();
  } catch (error) {
    if (!failures.has(purpose)) console.error(`Could not ${purpose}: ${error.message}`);
    failures.add(purpose);
  }
}
