import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import {
  appendFileSync,
  closeSync,
  constants,
  existsSync,
  ftruncateSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  realpathSync,
  statfsSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';

// What the steps of a job write for the runner and for Git. Nothing here throws, because a full disk must not replace the status of the command.

const { env } = process;
const gitLimitMs = 30_000;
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

/** Shows a warning on the page of the run. */
export function warn(title, text) {
  console.log(
    `::warning title=${title}::${text.replaceAll(/\s+/g, ' ').replaceAll('%', '%25').replaceAll('##[', '## [')}`,
  );
}

/**
 * The variables with which Git accepts the job's workspace, which belongs to another user if the job runs in a container. They name a new
 * file of settings that includes the user's own. Git drops settings in variables when it clones a folder, and older versions ignore them.
 */
export function trustWorkspace() {
  const variables = {};
  const options = { encoding: 'utf8', timeout: gitLimitMs };
  if (!spawnSync('git', ['rev-parse', '--git-dir'], options).stderr?.includes('safe.directory')) return variables;
  attempt('make Git accept the workspace', () => {
    const file = join(mkdtempSync(join(env.RUNNER_TEMP || tmpdir(), 'ballotproof-')), 'gitconfig');
    const add = (key, value) => execFileSync('git', ['config', '--file', file, '--add', key, value], options);
    const own = [join(env.XDG_CONFIG_HOME || join(homedir(), '.config'), 'git/config'), join(homedir(), '.gitconfig')];
    for (const path of env.GIT_CONFIG_GLOBAL ? [env.GIT_CONFIG_GLOBAL] : own) add('include.path', path);
    // The repository may begin at any folder between the workspace and the working directory.
    const workspace = realpathSync(env.GITHUB_WORKSPACE || '.');
    const names = relative(workspace, process.cwd()).split(sep);
    const folders = names.includes('..') ? [] : names.map((_, index) => join(workspace, ...names.slice(0, index + 1)));
    for (const folder of new Set([workspace, ...folders]))
      for (const path of [folder, join(folder, '.git')]) add('safe.directory', path);
    add('safe.directory', join(workspace, '*')); // from Git 2.46 on, this covers submodules and other checkouts
    variables.GIT_CONFIG_GLOBAL = file;
  });
  return variables;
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
