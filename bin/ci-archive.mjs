import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

// The step of action.yml that packs the folder "store". It follows ci-job.mjs, because a cancelled step has only ten seconds. GitHub's own
// archives lose links, modes and hidden files, and refuse names with a colon, which the data of a node may have.

const { env } = process;
const file = `ballotproof-${env.BALLOTPROOF_JOB_NAME}.tar.gz`;
const archive = join(env.RUNNER_TEMP, file);
/** A cancelled job has five minutes for all its further steps, and the upload needs a part of them. */
const timeoutMs = env.BALLOTPROOF_JOB_STATUS === 'cancelled' ? 50_000 : undefined;
/** The archive has the first of these contents for which the disk and the time suffice. */
const contents = [
  { lacks: null, leftOut: () => [] },
  { lacks: 'the passed runs', leftOut: () => runsIn('store').filter(hasPassed) },
  { lacks: 'all runs', leftOut: () => runsIn('store') },
];

if (existsSync('store')) {
  // These lines take their room on the disk before the archive does.
  appendFileSync(env.GITHUB_OUTPUT, 'archive=\n');
  appendFileSync(env.GITHUB_STEP_SUMMARY, '\n');
  const packed = contents.find(({ leftOut }) => pack(leftOut()));
  if (packed !== undefined) appendFileSync(env.GITHUB_OUTPUT, `archive=${archive}\n`);
  appendFileSync(env.GITHUB_STEP_SUMMARY, `${advice(packed)}\n`);
}

/** Returns whether the archive is complete. */
function pack(leftOut) {
  const args = ['--ignore-failed-read', '--anchored', '--no-wildcards', '--exclude-from=-', '-czf', archive, 'store'];
  const options = { input: leftOut.join('\n'), timeout: timeoutMs, maxBuffer: Infinity, encoding: 'utf8' };
  const { status, stderr } = spawnSync('tar', args, options);
  // The system under test chooses the names in these messages, and GitHub takes "##[" for a command.
  process.stdout.write((stderr ?? '').replaceAll('##[', '## ['));
  if (status === 0 || status === 1) return true; // 1: a file changed while it was read
  rmSync(archive, { force: true });
  return false;
}

function runsIn(folder) {
  if (existsSync(join(folder, 'plan.json'))) return [folder];
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).flatMap(({ name }) => runsIn(join(folder, name)));
  } catch {
    return [];
  }
}

/** The summary of a run begins with its verdict. */
function hasPassed(run) {
  try {
    return readFileSync(join(run, 'summary.txt'), 'utf8').startsWith('VALID');
  } catch {
    return false;
  }
}

function advice(packed) {
  if (packed === undefined) return 'Could not pack the folder "store", so the job has no archive.';
  const limit = packed.lacks === null ? '' : ` It lacks ${packed.lacks}, because the disk or the time did not suffice.`;
  return `To see the pages, download \`${file}\` from the artifacts of this run, and unpack it in your project with \`tar -xzf ${file}\`.${limit}`;
}
