import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setOutputs, warn } from './ci-files.mjs';
import { getFromGitHub, Refused, restartedForProxy } from './ci-github.mjs';
import { newestArtifact } from './ci-newest-artifact.mjs';

// Two steps of action.yml that keep the ledger of bugs in an artifact, because GitHub may drop a cache at any time. "restore" fetches the
// newest one into the store, and says what the job may save. "pack" writes the next one. They can import no package.

const { env } = process;
const nights = 'store/nights';
const artifactName = `ballotproof-ledger-${env.BALLOTPROOF_JOB_NAME}`;
const fileName = 'ledger.json';
const title = 'The ledger of bugs';
const unzipLimitMs = 30_000;
const bytesMax = 2 ** 28;

// ci-job.mjs refuses a wrong name.
const isNight = /(?:^|\s)nightly(?:\s|$)/.test(env.BALLOTPROOF_COMMAND ?? '') && /^[\w.-]+$/.test(artifactName);
if (process.argv[2] === 'pack') pack();
else setOutputs(isNight ? await restore() : { 'saves-cache': true });

/** Returns the outputs of the step. */
async function restore() {
  const hasCache = summaries().length > 0;
  let artifact;
  try {
    if (restartedForProxy()) return {};
    artifact = await newestArtifact(artifactName);
    if (artifact !== undefined) await unpack(artifact);
    return unlessOutdated({ 'saves-cache': true, 'saves-artifact': true }, [artifact?.workflow_run.id, cachedRun()]);
  } catch (error) {
    const isForbidden = error instanceof Refused && error.status === 403;
    const permit = 'Give the job the permission "actions: read".';
    if (isForbidden && (hasCache || artifact === undefined)) {
      if (hasCache) console.log(`Only the cache keeps the ledger of bugs. ${permit}`);
      else
        warn(
          title,
          `The cache has no ledger of bugs, so this nightly run begins a new one. An artifact would keep it. ${permit}`,
        );
      return unlessOutdated({ 'saves-cache': true }, [artifact?.workflow_run.id, cachedRun()]);
    }
    warn(
      title,
      `Could not fetch the ledger of bugs, so this job will not replace it: ${error.message}.${isForbidden ? ` ${permit}` : ''}`,
    );
    return unlessOutdated({}, []);
  }
}

/**
 * A re-run tests the commit of its first attempt. So it may save a ledger and move tickets only if no later run has saved one.
 * `savingRuns`: the ids of the runs that saved the newest artifact and cache, as far as they are known.
 */
function unlessOutdated(outputs, savingRuns) {
  const isRerun = Number(env.GITHUB_RUN_ATTEMPT) > 1;
  const known = savingRuns.filter((id) => id !== undefined);
  if (!isRerun || (known.length > 0 && known.every((id) => id <= Number(env.GITHUB_RUN_ID)))) return outputs;
  const reason = known.length > 0 ? 'has' : 'may have';
  warn(
    title,
    `This job is a re-run, and a later run ${reason} saved the ledger of bugs. So it saves none, and moves no ticket. Start a new run for that.`,
  );
  return { 'is-outdated': true };
}

/** The key of a cache ends with the run and the attempt that saved it. */
function cachedRun() {
  const [, id] = /:(\d+)-\d+$/.exec(env.BALLOTPROOF_CACHE_KEY ?? '') ?? [];
  return id === undefined ? undefined : Number(id);
}

/** A night that the cache has brought stays as it is, unless it is damaged. */
async function unpack(artifact) {
  const zip = join(env.RUNNER_TEMP, `${artifactName}.zip`);
  try {
    writeFileSync(zip, await getFromGitHub(`artifacts/${artifact.id}/zip`));
    const stored = nightsIn(zip);
    if (stored === null)
      throw new Error(
        `it is damaged. If that lasts, delete the artifact ${artifactName} of the run ${artifact.workflow_run.id}`,
      );
    for (const [name, summary] of stored.filter(([one]) => summaryOf(one) === null)) {
      mkdirSync(join(nights, name), { recursive: true });
      writeFileSync(join(nights, name, 'summary.json'), JSON.stringify(summary));
    }
  } finally {
    rmSync(zip, { force: true });
  }
}

/** The names of the nights with their summaries; null: the file is damaged. */
function nightsIn(zip) {
  try {
    const options = { maxBuffer: bytesMax, timeout: unzipLimitMs, stdio: 'pipe' };
    const stored = Object.entries(JSON.parse(execFileSync('unzip', ['-p', zip, fileName], options).toString()).nights);
    const isWhole = ([name, summary]) => /^\w[\w.-]*$/.test(name) && summary?.version !== undefined;
    return stored.length > 0 && stored.every(isWhole) ? stored : null;
  } catch (error) {
    if (error.code === 'ENOENT')
      throw new Error('"unzip" is missing. Install it on the runner, or in the container of the job', { cause: error });
    return null;
  }
}

/** The newest night that gave its answer has the whole ledger. Those after it were killed, and have only their own findings. */
function pack() {
  const all = summaries();
  const whole = all.findLastIndex(([, { bugs, isUnanswered }]) => bugs !== undefined && isUnanswered !== true);
  if (all.length === 0) return;
  const folder = join(env.RUNNER_TEMP, artifactName);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, fileName), JSON.stringify({ nights: Object.fromEntries(all.slice(Math.max(0, whole))) }));
  setOutputs({ file: join(folder, fileName) });
}

/** The names of the nights with their summaries, oldest first. */
function summaries() {
  const names = existsSync(nights) ? readdirSync(nights).toSorted() : [];
  return names.map((name) => [name, summaryOf(name)]).filter(([, summary]) => summary !== null);
}

function summaryOf(name) {
  try {
    return JSON.parse(readFileSync(join(nights, name, 'summary.json'), 'utf8'));
  } catch {
    return null;
  }
}
