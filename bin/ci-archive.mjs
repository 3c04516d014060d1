import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

// The step of action.yml that packs the folder "store". It follows ci-job.mjs, because a cancelled step has only ten seconds. GitHub's own
// archives lose links, modes and hidden files, and refuse names with a colon, which the data of a node may have.

const { env } = process;
const archive = join(env.RUNNER_TEMP, `ballotproof-${env.BALLOTPROOF_JOB_NAME}.tar.gz`);
/** A cancelled job has five minutes for all its further steps, and the upload needs a part of them. */
const timeoutMs = env.BALLOTPROOF_JOB_STATUS === 'cancelled' ? 50_000 : undefined;
/** The archive has the first of these contents for which the disk and the time suffice. */
const contents = [
  { lacks: null, leftOut: () => [] },
  { lacks: 'the passed runs', leftOut: () => runsIn('store').filter(hasPassed) },
  { lacks: 'all runs', leftOut: () => runsIn('store') },
];

/** The files in the folder of a node that Ballotproof itself writes, without secrets. */
const hiddenFile = /^(?:node\.log(?:\.(?:cut|hidden|json))?|log-times\.json|version\.txt)$/;

if (existsSync('store')) {
  const unchecked = uncheckedIn('store');
  // These lines take their room on the disk before the archive does.
  appendFileSync(env.GITHUB_OUTPUT, 'archive=\n');
  appendFileSync(env.GITHUB_STEP_SUMMARY, '\n');
  const packed = contents.find(({ leftOut }) => pack(leftOut(), unchecked));
  if (packed !== undefined) appendFileSync(env.GITHUB_OUTPUT, `archive=${archive}\n`);
  if (packed?.lacks !== null) appendFileSync(env.GITHUB_STEP_SUMMARY, `${shortfall(packed)}\n`);
}

/** Returns whether the archive is complete. */
function pack(leftOut, unchecked) {
  // A node chooses these names, which may have line breaks.
  const excludes = ['--exclude-from=-', ...unchecked.map((path) => `--exclude=${path}`)];
  const args = ['--ignore-failed-read', '--anchored', '--no-wildcards', ...excludes, '-czf', archive, 'store'];
  const options = { input: leftOut.join('\n'), timeout: timeoutMs, maxBuffer: Infinity, encoding: 'utf8' };
  const { status, stderr } = spawnSync('tar', args, options);
  // The system under test chooses the names in these messages, and GitHub takes "##[" for a command.
  process.stdout.write((stderr ?? '').replaceAll('##[', '## ['));
  if (status === 0 || status === 1) return true; // 1: a file changed while it was read
  rmSync(archive, { force: true });
  return false;
}

function runsIn(folder) {
  return existsSync(join(folder, 'plan.json')) ? [folder] : foldersIn(folder).flatMap(runsIn);
}

/** What the nodes and checks of unfinished runs have written. The store may be older than this job, so nothing says that it is masked. */
function uncheckedIn(folder) {
  const inside = (...names) => join(folder, ...names);
  if (['observations.json', 'results.json'].every((name) => existsSync(inside(name)))) return [];
  const others = foldersIn(folder).filter((path) => path !== inside('nodes'));
  // The folder of a workload may have that name too.
  const nodes = foldersIn(inside('nodes')).filter((path) => !existsSync(join(path, 'plan.json')));
  if (nodes.length === 0) return foldersIn(folder).flatMap(uncheckedIn);
  const matching = (path, isWanted) => entriesIn(path).flatMap(({ name }) => (isWanted(name) ? join(path, name) : []));
  return [
    ...nodes.flatMap((node) => matching(node, (name) => !hiddenFile.test(name))),
    ...matching(folder, (name) => name === 'cores'),
    ...matching(inside('commands'), (name) => name.startsWith('history')),
    ...others.flatMap(uncheckedIn),
  ];
}

function foldersIn(folder) {
  return entriesIn(folder).flatMap((entry) => (entry.isDirectory() ? join(folder, entry.name) : []));
}

function entriesIn(folder) {
  try {
    return readdirSync(folder, { withFileTypes: true });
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

function shortfall(packed) {
  if (packed === undefined) return 'Could not pack the folder "store", so the job has no archive.';
  return `The archive is incomplete. It lacks ${packed.lacks}, because the disk or the time did not suffice.`;
}
