import { getFromGitHub, Refused } from './ci-github.mjs';

// Chooses the artifact from which a job takes the ledger. A ledger decides which tickets close, and has tests that the job runs.

const { env } = process;
const [pageLength, pagesMax] = [100, 20];
/** The token of a job has 1000 requests an hour, for all jobs of the repository. */
const runsAskedMax = 200;
/** Only people who may write to the repository cause these. After other events, a run may test foreign code in the name of a branch. */
const trustedEvents = ['schedule', 'workflow_dispatch', 'repository_dispatch', 'push'];

/** Whether each run that GitHub was asked about is trusted. */
const trustOfRuns = new Map();

/** The newest trusted artifact with this name: that of this branch, or else of the default branch. Undefined: there is none. */
export async function newestArtifact(name) {
  const all = [];
  for (let page = 1; page <= pagesMax; page++) {
    const { artifacts } = JSON.parse(await getFromGitHub(`artifacts?name=${name}&per_page=${pageLength}&page=${page}`));
    all.push(...artifacts.filter((artifact) => artifact.name === name && !artifact.expired));
    // The list begins with the newest.
    const own = await newestOf(all, env.GITHUB_HEAD_REF || env.GITHUB_REF_NAME);
    if (own !== undefined) return own;
    if (artifacts.length < pageLength) break;
  }
  return newestOf(all, env.BALLOTPROOF_DEFAULT_BRANCH);
}

/** A fork can give its branch any name, so its artifacts never count. A re-run keeps the id of its run, and so its place in the order. */
async function newestOf(artifacts, branch) {
  const candidates = artifacts
    .filter(({ workflow_run: run }) => run?.head_branch === branch && run?.head_repository_id === run?.repository_id)
    .toSorted(
      (one, other) => other.workflow_run.id - one.workflow_run.id || other.created_at.localeCompare(one.created_at),
    );
  for (const artifact of candidates) {
    const { id } = artifact.workflow_run;
    if (!trustOfRuns.has(id)) trustOfRuns.set(id, await isTrusted(id));
    if (trustOfRuns.get(id)) return artifact;
  }
  return undefined;
}

/** A job also trusts its own event, so that a pull request gets the ledger of its last job. */
async function isTrusted(id) {
  if (trustOfRuns.size === runsAskedMax)
    throw new Error('too many artifacts of other workflows or events have its name. Set the input "name"');
  const { event, path } = await runWith(id);
  const [workflow, ownWorkflow] = [path, env.GITHUB_WORKFLOW_REF].map(workflowFile);
  const isOtherWorkflow = workflow !== undefined && ownWorkflow !== undefined && workflow !== ownWorkflow;
  const isOtherEvent = event !== undefined && ![...trustedEvents, env.GITHUB_EVENT_NAME].includes(event);
  if (isOtherWorkflow || isOtherEvent)
    console.log(`The ledger of the run ${id} is left out, because of its ${isOtherWorkflow ? 'workflow' : 'event'}.`);
  return !isOtherWorkflow && !isOtherEvent;
}

/** GitHub deletes the artifacts of a run together with it, so the download of one whose run is gone fails too. */
async function runWith(id) {
  try {
    return JSON.parse(await getFromGitHub(`runs/${id}`));
  } catch (error) {
    if (error instanceof Refused && error.status === 404) return {};
    // A ledger exists, so the job must not begin a new one, as it does without the permission to list artifacts.
    throw new Error(`${error.message} for the run ${id}`, { cause: error });
  }
}

/** A path of a workflow may begin with its repository, and end with "@" and its branch. */
function workflowFile(path) {
  return /\.github\/workflows\/(.+?\.ya?ml)(?:@|$)/.exec(path ?? '')?.[1] ?? (path || undefined);
}
