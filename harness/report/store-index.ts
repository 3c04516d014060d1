import { existsSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { VerdictKind } from '#checker';
import {
  type Content,
  fileTextOrNull,
  htmlList,
  htmlPage,
  htmlRow,
  isObject,
  jsonOrNull,
  lacksRoom,
  type Markup,
  markup,
  orElse,
  styleOf,
  wayBack,
  wideTable,
} from '#foundation';
import { storeEssential, triesFolder } from '#harness/stored';
import { readCache, writeCache } from './index-cache.ts';
import { appendRun, type IndexedRun, latestRuns, runListPath, runsShownMax } from './run-list.ts';
import type { RunResults } from './stored-results.ts';
import { indexTitle, linkToJob, storeAround, triesTitle } from './way-back.ts';

/** A hunt, a nightly run or a certificate in the index: the content of `listed.json` in its folder. `word`: its own word for the verdict. Pages are relative to the store. */
export type IndexedJob = Readonly<{
  kind: 'hunt' | 'night' | 'certificate';
  startedAt: string;
  page: string;
  what: string;
  verdict: VerdictKind | 'running';
  word: string;
  sentence: string;
  findings: readonly Readonly<{ sentence: string; page: string | null }>[];
  /** The pages of its other runs. Like those of the findings, they get a link back. */
  runs?: readonly string[];
}>;

const triesPage = `${triesFolder}/index.html`;
const triesMeaning = 'the runs that hunts, replays and shrinking have made, and have kept';
const listedName = 'listed.json';
/** Of each verdict. */
const huntsShownMax = 100;

/** `olderHunts`: the number of hunts that are left out. */
type ShownJobs = Readonly<{ jobs: readonly IndexedJob[]; olderHunts: number }>;

/** Lists the job that has this folder, and rewrites the index page if that changes it. */
export function listInIndex(store: string, directory: string, job: IndexedJob): void {
  const path = join(directory, listedName);
  if (JSON.stringify(jsonOrNull(fileTextOrNull(path) ?? '')) === JSON.stringify(job)) return;
  if (storeEssential(path, `${JSON.stringify(job, null, 2)}\n`)) writeIndex(store);
  // Until then, a worker may be writing the same pages.
  if (job.word !== 'running') linkRunsTo(job, resolve(store));
}

/** A link is not worth an error. */
function linkRunsTo(job: IndexedJob, store: string): void {
  const link = { page: join(store, job.page), text: jobName(job) };
  for (const page of [...job.findings.flatMap((one) => one.page ?? []), ...(job.runs ?? [])]) {
    const directory = dirname(resolve(store, page));
    if (directory.startsWith(store + sep)) orElse(() => linkToJob(directory, job.kind, link), undefined);
  }
}

/** A link to a page of the store, by its relative path. */
export function pageLink(path: string, text: string): Markup {
  return markup`<a href="${path.split('/').map(encodeURIComponent).join('/')}">${text}</a>`;
}

/** Adds a run to the list of its store, and rewrites the index page. */
export function addToIndex(store: string, results: RunResults): void {
  const { verdict, sentence, directory, commit, plan, facts } = results;
  const run: IndexedRun = {
    directory: relative(store, directory),
    verdict,
    sentence,
    what: `${plan.scenario}, ${facts.system.title}, ${plan.environment}`,
    seed: plan.seed,
    commit,
  };
  try {
    appendRun(store, run);
  } catch (error) {
    // The run has its verdict, which a full disk must not take away.
    if (!lacksRoom(error)) throw error;
  }
  writeIndex(store);
}

/** Rewrites the index page of a store. On a full disk, the page stays as it is. */
export function writeIndex(store: string): void {
  const path = join(store, 'index.html');
  const { jobs: hunts, olderHunts } = latestHunts(store);
  const others = ['nights', 'certificates'].flatMap((folder) =>
    namesIn(join(store, folder)).flatMap((name) => listedIn(join(store, folder, name)) ?? []),
  );
  const jobs = [...hunts, ...others].toSorted((one, other) => (one.startedAt < other.startedAt ? 1 : -1));
  const hasTries = existsSync(join(store, triesPage));
  if (jobs.length === 0 && !hasTries && !existsSync(runListPath(store))) return rmSync(path, { force: true });
  const outer = storeAround(store);
  storeEssential(path, indexPage(latestRuns(store), { jobs, olderHunts }, { hasTries, isOfTries: outer !== null }));
  if (outer !== null && fileTextOrNull(join(outer, 'index.html'))?.includes(`href="${triesPage}"`) !== true)
    writeIndex(outer);
}

/** The cache has the verdicts of the hunts that were left out, so their files are not read again. */
function latestHunts(store: string): ShownJobs {
  const cached = readCache(store, 'hunts');
  const counts = new Map<unknown, number>();
  const isFull = (verdict: unknown): boolean => counts.get(verdict) === huntsShownMax;
  const jobs: IndexedJob[] = [];
  const older: [name: string, verdict: unknown][] = [];
  let needlessReads = 0;
  for (const name of namesIn(join(store, 'hunts'))) {
    if (isObject(cached) && isFull(cached[name])) {
      older.push([name, cached[name]]);
      continue;
    }
    const job = listedIn(join(store, 'hunts', name));
    if (job === null) continue;
    if (job.verdict !== 'running' && isFull(job.verdict)) {
      older.push([name, job.verdict]);
      needlessReads++;
    } else {
      jobs.push(job);
      counts.set(job.verdict, (counts.get(job.verdict) ?? 0) + 1);
    }
  }
  if (needlessReads > huntsShownMax / 10) writeCache(store, 'hunts', Object.fromEntries(older));
  return { jobs, olderHunts: older.length };
}

/** The latest first, because each name begins with a time. */
function namesIn(folder: string): readonly string[] {
  return orElse(() => readdirSync(folder), [])
    .toSorted()
    .toReversed();
}

function listedIn(directory: string): IndexedJob | null {
  return orElse(() => jsonOrNull(fileTextOrNull(join(directory, listedName)) ?? 'null') as IndexedJob | null, null);
}

/** The jobs and runs of a store as one page. Only the search needs a script. */
function indexPage(
  runs: readonly IndexedRun[],
  jobs: ShownJobs,
  { hasTries, isOfTries }: Readonly<Record<'hasTries' | 'isOfTries', boolean>>,
): string {
  const byVerdict = Map.groupBy(runs, ({ verdict }) => verdict);
  const shown = new Set([...byVerdict.values()].flatMap((some) => some.slice(0, runsShownMax)));
  const folders = [...new Set(runs.map(({ directory }) => dirname(directory)))];
  const more =
    shown.size < runs.length &&
    markup` These are the latest ${runsShownMax} of each; index.jsonl has all, and so do the folders ${folders.map((name) => pageLink(`${name}/`, name))}.`;
  const rows = runs
    .filter((run) => shown.has(run))
    .map(({ directory, verdict, sentence, what, seed, commit }) => {
      const link = pageLink(`${directory}/report.html`, directory);
      return htmlRow([markup`<strong>${verdict.toUpperCase()}</strong>`, link, what, seed, sentence, commit], verdict);
    });
  const count = (verdict: VerdictKind): string => {
    const { length } = byVerdict.get(verdict) ?? [];
    return length > runsShownMax ? `over ${runsShownMax}` : String(length);
  };
  return htmlPage(
    { title: indexTitle, style: styleOf('hunt') },
    markup`${isOfTries && wayBack('..', triesTitle)}
<h1>${isOfTries ? triesTitle : indexTitle}</h1>
${isOfTries ? markup`<p>These are ${triesMeaning}.</p>` : latestLines(jobs.jobs, runs[0])}
${hasTries && markup`<p><a href="${triesPage}">${triesTitle}</a>: ${triesMeaning}.</p>`}
<p class="tools"><label>Search <input id="search" type="search"></label></p>
${jobsSection(jobs)}
${
  runs.length > 0 &&
  markup`<h2>Runs</h2>
<p>${count('invalid')} invalid, ${count('unknown')} unknown, ${count('valid')} valid.${more}</p>
${wideTable(['Verdict', 'Run', 'What', 'Seed', 'Result', 'Ballotproof commit'], rows)}`
}
<script>
const rows = [...document.querySelectorAll('tbody tr')];
const search = document.getElementById('search');
function filter() {
  const words = search.value.toLowerCase().split(/\\s+/);
  for (const row of rows) row.hidden = !words.every((word) => row.textContent.toLowerCase().includes(word));
}
function restore() {
  search.value = new URLSearchParams(location.hash.slice(1)).get('search') ?? '';
  filter();
}
search.addEventListener('input', () => {
  filter();
  history.replaceState(null, '', '#' + new URLSearchParams({ search: search.value }));
});
addEventListener('hashchange', restore);
restore();
</script>`,
  );
}

/** The verdict of the latest job of each kind, and of the latest run. */
function latestLines(jobs: readonly IndexedJob[], run: IndexedRun | undefined): Content {
  const line = (link: Markup, verdict: string, word: string): Markup =>
    markup`<p class="verdict ${verdict}">The ${link} is <strong>${word.toUpperCase()}</strong>.</p>`;
  return [
    jobs
      .filter((job) => jobs.find(({ kind }) => kind === job.kind) === job)
      .map(({ kind, page, verdict, word }) =>
        line(markup`<a href="${page}">latest ${kindNames[kind]}</a>`, verdict, word),
      ),
    run !== undefined && line(pageLink(`${run.directory}/report.html`, 'latest run'), run.verdict, run.verdict),
  ];
}

const kindNames = { hunt: 'hunt', night: 'nightly run', certificate: 'certificate' } as const;

function jobName({ kind, startedAt }: IndexedJob): string {
  return `${kindNames[kind]} of ${startedAt.replace('T', ' ').slice(0, 16)} UTC`;
}

function jobsSection({ jobs, olderHunts }: ShownJobs): Content {
  const rows = jobs.map((job) => {
    const { page, what, verdict, word, sentence, findings } = job;
    const found = findings.map((one) => (one.page === null ? one.sentence : pageLink(one.page, one.sentence)));
    const link = markup`<a href="${page}">${jobName(job)}</a>`;
    return htmlRow([markup`<strong>${word.toUpperCase()}</strong>`, link, what, [sentence, htmlList(found)]], verdict);
  });
  const table = wideTable(['Verdict', 'Page', 'What', 'Result'], rows);
  const more =
    olderHunts > 0 &&
    markup`<p>These are the latest ${huntsShownMax} hunts of each verdict; the folder <a href="hunts/">hunts</a> has ${olderHunts} more.</p>`;
  return (
    jobs.length > 0 && markup`<h2>Hunts, nightly runs and certificates</h2>${more}<div class="wide">${table}</div>`
  );
}
