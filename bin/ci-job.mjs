#!/usr/bin/env node
import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { reserveRoom, setOutputs, trustWorkspace, writeSummary } from './ci-files.mjs';

// One job of a user's CI: installs this checkout, prepares the runner, runs BALLOTPROOF_COMMAND in the working directory, writes the job
// summary, and ends with the status of the command. action.yml and examples/ci/gitlab-ci.yml call it; docs/ci.md has its rules.
// It starts before anything is installed, so it can import a package only after the installation.

const checkout = fileURLToPath(new URL('..', import.meta.url));
const { env } = process;
const wrongUsage = 254;
const harnessFailed = 255;
const meanings = new Map([
  [0, 'passed'],
  [1, 'found a problem'],
  [2, 'reached no verdict'],
  [wrongUsage, 'refused the command'],
]);
/** GitHub drops a summary of more than 1 MiB. It has up to two parts, and a character takes up to three bytes. */
const charactersMax = 150_000;
const errorLinesMax = 20;
const summaryEveryMs = 500;
/** The programs of a killed command may keep its output open. */
const outputGraceMs = 1000;
/** The progress lines with which hunts, nights and certifications announce a failure. */
const announcement = /\bhas failed: |^ {2}files: |^INVALID (?!canary: )|: invalid$/;
const isGitHub = Boolean(env.GITHUB_OUTPUT || env.GITHUB_ACTIONS);
/** A fix on another branch must close no ticket. */
const isDefaultBranch = env.BALLOTPROOF_IS_DEFAULT_BRANCH !== 'false';
/** The job is a re-run of an old one, whose commit says nothing about today's bugs. */
const isOutdated = env.BALLOTPROOF_IS_OUTDATED === 'true';
/** GitHub reads the two streams in any order, so only standard output is sure to come while its commands are stopped. */
const errorStream = isGitHub ? process.stdout : process.stderr;
/** The first word of the lines that are the reason for a status. A command with several results prints a line for each. */
const reasonWords = new Map([
  [1, 'INVALID'],
  [2, 'UNKNOWN'],
  [wrongUsage, 'REFUSED'],
  [harnessFailed, 'FAILED'],
]);

/** The program that runs, or ran last, with its output so far. */
let current = null;
let isCancelled = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    isCancelled = true;
    current?.child.kill(signal);
  });
}
// A runner may stop reading the log of a cancelled job.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});

// GitHub takes a line that begins with "::", or contains "##[", for a command. The output has values of the system under test.
const resumeToken = randomUUID();
if (isGitHub) console.log(`::stop-commands::${resumeToken}`);
const job = await runJob().catch((error) => {
  errorStream.write(`${error.stack}\n`);
  return { status: harnessFailed, stdout: '', stderr: error.message }; // Node's own 1 would mean a violation
});
if (isGitHub) console.log(`\n::${resumeToken}::`);
if (isGitHub && job.status !== 0) console.log(annotation(job));
process.exitCode = job.status;

async function runJob() {
  const command = (env.BALLOTPROOF_COMMAND ?? '').replace(/^\s*(?:npx\s+)?ballotproof\s/, '');
  const name = env.BALLOTPROOF_JOB_NAME ?? 'job';
  const earlierNights = nightVersions();
  const objection = objectionTo(command, name);

  // The runner may kill this script at any time, so the outputs and the summary always describe a command that did not finish.
  if (objection === null)
    setOutputs({ status: harnessFailed, 'has-started': true, 'has-memory': true, 'has-nights': true });
  const updates = setInterval(() => {
    // The command creates the store, because only then Git ignores it.
    if (env.GITHUB_STEP_SUMMARY || existsSync('store'))
      writeSummary(() => jobSummary({ ...current.output, status: harnessFailed }, earlierNights));
  }, summaryEveryMs).unref();
  const freeRoom = reserveRoom();
  const ended = objection === null ? await installAndRun(command) : refusal(objection);
  clearInterval(updates);
  freeRoom();

  writeSummary(() => jobSummary(ended, earlierNights));
  setOutputs({
    status: ended.status,
    'has-memory': existsSync('store/memory'),
    'has-nights': nightFiles('summary.json').length > 0,
    ...bugOutputs(ownNight(earlierNights)),
  });
  return ended;
}

/** Why the job cannot start; null: it can. */
function objectionTo(command, name) {
  if (command.trim() === '')
    return 'The job has no command. Set the input "command", or BALLOTPROOF_COMMAND, for example to "nightly nightly.yaml".';
  return /^[\w.-]+$/.test(name)
    ? null
    : 'The name of the job may have only letters, digits, dots, dashes and underscores.';
}

function refusal(objection) {
  console.error(objection);
  return { status: wrongUsage, stdout: '', stderr: objection };
}

/** Splits a command as a suite does, and expands nothing. Null: a quote is not closed, or a backslash comes last. */
async function commandWords(command) {
  const { split } = await import('shlex');
  try {
    return split(command);
  } catch {
    return null;
  }
}

async function installAndRun(command) {
  const installed = await run(process.execPath, [join(checkout, 'dev/scripts/install-and-run.mjs'), 'true']);
  if (isCancelled) return { status: harnessFailed, stdout: '', stderr: 'The job was cancelled before its command.' };
  if (installed.status !== 0) return { ...installed, status: harnessFailed, stdout: '' };
  const words = await commandWords(command);
  if (words === null)
    return refusal(
      'The input "command", or BALLOTPROOF_COMMAND, has a quote that is not closed or ends with a backslash. Close the quote, or put a backslash before a character that you mean literally.',
    );
  if (words.some((word) => /^--store(?:=|$)/.test(word)))
    return refusal('Leave out --store: the job caches and uploads the folder "store" of its working directory.');
  permitUserNamespaces();
  Object.assign(env, trustWorkspace(), loopbackWithoutProxy());
  // The checkout's Node is named by its path. PATH stays as it is, because the system under test may need another Node.
  const node = join(checkout, `node_modules/node-${process.platform}-${process.arch}/bin/node`);
  return run(existsSync(node) ? node : process.execPath, [join(checkout, 'bin/ballotproof.mjs'), ...words]);
}

/**
 * Ubuntu 24.04 forbids the user namespaces that the simulator needs. Only GitHub's own runners are changed, because they are thrown away
 * after the job. On other machines the owner decides, and the simulator names the setting if it needs it.
 */
function permitUserNamespaces() {
  if (env.RUNNER_ENVIRONMENT !== 'github-hosted') return;
  const setting = 'kernel.apparmor_restrict_unprivileged_userns';
  if (spawnSync('sysctl', ['-n', setting], { encoding: 'utf8' }).stdout?.trim() !== '1') return;
  const { status } = spawnSync('sudo', ['-n', 'sysctl', '-w', `${setting}=0`], { stdio: 'inherit' });
  if (status !== 0) console.error(`Could not set ${setting}=0, so the simulator may not work on this runner.`);
}

/** The variables that keep the requests of nodes and clients on this machine. A proxy cannot reach their ports. */
function loopbackWithoutProxy() {
  const hosts = (env.no_proxy || env.NO_PROXY || '').trim();
  if (hosts === '*' || !Object.keys(env).some((name) => /^(?:https?|all)_proxy$/i.test(name))) return {};
  const all = [hosts, 'localhost', '127.0.0.1'].filter(Boolean).join(',');
  return { no_proxy: all, NO_PROXY: all };
}

/** Runs a program as the current one, and shows its output as it comes. Resolves with its status and its output. */
function run(file, args) {
  // In a session of its own, the program gets a signal once, also if the runner sends it to the whole process group.
  const child = spawn(file, args, { stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  const output = { stdout: '', stderr: '', firstLines: new Map(), announced: [] };
  current = { child, output };
  child.stdout.setEncoding('utf8').on('data', (text) => {
    process.stdout.write(text);
    if (output.stdout.length <= charactersMax) output.stdout += text;
  });
  // The reason may come after the part of the output that is kept.
  createInterface({ input: child.stdout }).on('line', (line) => {
    for (const [status, word] of reasonWords)
      if (line.startsWith(word) && !output.firstLines.has(status)) output.firstLines.set(status, line);
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    errorStream.write(text);
    output.stderr = (output.stderr + text).slice(-charactersMax);
  });
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (announcement.test(line)) output.announced.push(line);
  });
  child.once('exit', () => {
    const closeOutput = () => {
      for (const stream of [child.stdout, child.stderr]) stream.destroy();
    };
    // Before an immediate, Node reads the output that is still waiting.
    setTimeout(() => setImmediate(closeOutput), outputGraceMs).unref();
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (status, signal) => resolve({ ...output, status: status ?? 128 + constants.signals[signal] }));
  });
}

/** The paths of this file in all nights that have it, oldest first. */
function nightFiles(file) {
  const nights = existsSync('store/nights') ? readdirSync('store/nights').toSorted() : [];
  return nights.map((night) => join('store/nights', night, file)).filter((path) => existsSync(path));
}

/** When each summary of a night was written. A continued night replaces its summary. */
function nightVersions() {
  return new Map(nightFiles('summary.md').map((path) => [path, statSync(path, { throwIfNoEntry: false })?.mtimeMs]));
}

/** The path of the `summary.md` that this job has written; undefined: it has made no night. */
function ownNight(earlierNights) {
  return [...nightVersions()].findLast(
    ([one, version]) => version !== undefined && version !== earlierNights.get(one),
  )?.[0];
}

/** The lists of bugs, each as one line of JSON. A job without today's ledger has no open ones, so that no workflow takes it for an empty one. */
function bugOutputs(night) {
  if (isOutdated) return { 'new-bugs': '[]', 'fixed-bugs': '[]' };
  try {
    const { bugs, startedAt } = JSON.parse(readFileSync(join(dirname(night), 'summary.json'), 'utf8'));
    const list = (some) =>
      JSON.stringify(
        some.map(({ id, fingerprint, sighting }) => ({
          id,
          fingerprint,
          sentence: sighting.sentence.replaceAll(/\s+/g, ' '),
        })),
      );
    const open = bugs.filter(({ state, isKnown }) => state !== 'fixed' && !isKnown);
    return {
      'new-bugs': list(open.filter(({ state }) => state !== 'open')),
      'open-bugs': list(open),
      'fixed-bugs': list(bugs.filter(({ fixed }) => isDefaultBranch && fixed?.at === startedAt)),
    };
  } catch {
    return {};
  }
}

/** The summary of this job's night, or the report of the command. A night that was cut short gets both. */
function jobSummary(ended, earlierNights) {
  const path = ownNight(earlierNights);
  const night = path === undefined ? '' : forSummary(readFileSync(path, 'utf8'));
  if (night !== '' && !isCancelled && meanings.has(ended.status)) return night;
  return `${commandSummary(ended)}\n\n${night}`.trimEnd();
}

/** The report of the command. If it ended without a verdict, the failures that it announced and its last messages follow. */
function commandSummary({ status, stdout, stderr, announced = [] }) {
  const hasReport = status <= 2 && stdout.trim() !== '';
  const last = lastLines(stderr, errorLinesMax);
  const messages = [...announced.filter((line) => !last.includes(line)), last].join('\n');
  const text = forSummary(hasReport ? stdout : `${stdout}${messages}`);
  const longest = (text.match(/`+/g) ?? []).reduce((length, ticks) => Math.max(length, ticks.length), 2);
  const fence = '`'.repeat(longest + 1);
  return `# ${headline(status)}\n\n${fence}text\n${text}\n${fence}`;
}

function headline(status) {
  return `Ballotproof ${meanings.get(status) ?? 'did not finish'} (exit status ${status})`;
}

/** Makes paths relative, so that they fit wherever the archive is unpacked, and cuts a text that is too long. */
function forSummary(text) {
  const relative = text.replaceAll(join(process.cwd(), 'store/'), 'store/').trimEnd();
  if (text.length <= charactersMax) return relative;
  return `${relative.slice(0, charactersMax)}\n… The log of the job has the rest.`;
}

function lastLines(text, count) {
  return text.trimEnd().split('\n').slice(-count).join('\n');
}

/** The command that makes the checks of a pull request show why the job failed. */
function annotation(ended) {
  const reason = reasonOf(ended)
    .replaceAll(/[%\r\n]/g, encodeURIComponent)
    .replaceAll('##[', '## [');
  return `::error title=${headline(ended.status)}::${reason}`;
}

function reasonOf({ status, stdout, stderr, firstLines }) {
  // An answer wraps a long sentence, and gives each further line of it this indent.
  const lines = stdout
    .trim()
    .replaceAll(/\n {14}(?=\S)/g, ' ')
    .split('\n');
  const [first = '', second = ''] = lines;
  if (second.startsWith('New: ')) return `${first} ${second.replace(/^New: +/, '')}`;
  if (first.startsWith('RED:')) return first; // a night, whatever its status
  if (/^(?:INVALID|UNKNOWN)(?: as [^:]*)?$/.test(first) && status <= 2)
    return `${first}: ${second.replace(/^(?:Violation:|Missing:)?[\s-]+/, '')}`;
  const reason = lines.find((line) => line.startsWith(reasonWords.get(status))) ?? firstLines?.get(status);
  return reason ?? ((status <= 2 && first) || lastLines(stderr, 1));
}
