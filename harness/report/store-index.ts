import { appendFileSync, existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { VerdictKind } from '#checker';
import {
  type Content,
  fileTextOrNull,
  htmlList,
  htmlPage,
  htmlRow,
  htmlTable,
  jsonOrNull,
  type Markup,
  markup,
  orElse,
  styleOf,
} from '#foundation';
import { writeJson } from '../run/run-store.ts';
import type { RunResults } from './write-report.ts';

/** A run in the list of its store: a line of `index.jsonl`. */
export type IndexedRun = Readonly<{
  /** Relative to the store. */
  directory: string;
  verdict: VerdictKind;
  sentence: string;
  what: string;
  seed: number;
  commit: string | null;
}>;

/** A hunt or a night in the index: the content of `listed.json` in its folder. `word`: its own word for the verdict. Pages are relative to the store. */
export type IndexedJob = Readonly<{
  kind: 'hunt' | 'night';
  startedAt: string;
  page: string;
  what: string;
  verdict: VerdictKind | 'running';
  word: string;
  sentence: string;
  findings: readonly Readonly<{ sentence: string; page: string | null }>[];
}>;

const listedName = 'listed.json';
/** Of each verdict. A browser needs seconds for 10,000 rows. */
const runsShownMax = 400;

/** Lists the hunt or night that has this folder, and rewrites the index page if that changes it. */
export function listInIndex(store: string, directory: string, job: IndexedJob): void {
  const path = join(directory, listedName);
  if (JSON.stringify(jsonOrNull(fileTextOrNull(path) ?? '')) === JSON.stringify(job)) return;
  writeJson(path, job);
  writeIndex(store);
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
  appendFileSync(join(store, 'index.jsonl'), `${JSON.stringify(run)}\n`);
  writeIndex(store);
}

/** Rewrites the index page of a store. */
export function writeIndex(store: string): void {
  const path = join(store, 'index.html');
  const jobs = indexedJobs(store);
  if (jobs.length === 0 && !existsSync(join(store, 'index.jsonl'))) return rmSync(path, { force: true });
  writeFileSync(`${path}.${process.pid}`, indexPage(indexedRuns(store), jobs));
  renameSync(`${path}.${process.pid}`, path); // other runs may write it concurrently
}

/** The latest first. */
function indexedJobs(store: string): readonly IndexedJob[] {
  return ['hunts', 'nights']
    .flatMap((folder) =>
      orElse(() => readdirSync(join(store, folder)), []).map((name) => join(folder, name, listedName)),
    )
    .flatMap(
      (path) => orElse(() => jsonOrNull(fileTextOrNull(join(store, path)) ?? '') as IndexedJob | null, null) ?? [],
    )
    .toSorted((one, other) => (one.startedAt < other.startedAt ? 1 : -1));
}

/** The runs that still exist, latest first. If a run was judged again, its latest verdict is used. */
function indexedRuns(store: string): readonly IndexedRun[] {
  const lines = (fileTextOrNull(join(store, 'index.jsonl')) ?? '').split('\n');
  const runs = new Map<string, IndexedRun>();
  for (const line of lines) {
    const run = jsonOrNull(line) as IndexedRun | null;
    if (run === null) continue; // an incomplete line
    runs.delete(run.directory);
    runs.set(run.directory, run);
  }
  return [...runs.values()].filter(({ directory }) => existsSync(join(store, directory, 'report.html'))).reverse();
}

/** All hunts, nights and runs of a store as one page. Only the search needs a script. */
function indexPage(runs: readonly IndexedRun[], jobs: readonly IndexedJob[]): string {
  const byVerdict = Map.groupBy(runs, ({ verdict }) => verdict);
  const shown = new Set([...byVerdict.values()].flatMap((some) => some.slice(0, runsShownMax)));
  const more = shown.size < runs.length && ` These are the latest ${runsShownMax} of each; index.jsonl has all.`;
  const rows = runs
    .filter((run) => shown.has(run))
    .map(({ directory, verdict, sentence, what, seed, commit }) => {
      const link = pageLink(`${directory}/report.html`, directory);
      return htmlRow([markup`<strong>${verdict.toUpperCase()}</strong>`, link, what, seed, sentence, commit], verdict);
    });
  const count = (verdict: VerdictKind): number => byVerdict.get(verdict)?.length ?? 0;
  return htmlPage(
    { title: 'Results', style: styleOf('hunt') },
    markup`<h1>Results</h1>
<p class="tools"><label>Search <input id="search" type="search"></label></p>
${jobsSection(jobs)}
${
  runs.length > 0 &&
  markup`<h2>Runs</h2>
<p>${count('invalid')} invalid, ${count('unknown')} unknown, ${count('valid')} valid.${more}</p>
<div class="scroll">${htmlTable(['Verdict', 'Run', 'What', 'Seed', 'Result', 'Ballotproof commit'], rows)}</div>`
}
<script>
const rows = [...document.querySelectorAll('tbody tr')];
document.getElementById('search').addEventListener('input', ({ target }) => {
  const words = target.value.toLowerCase().split(/\\s+/);
  for (const row of rows) row.hidden = !words.every((word) => row.textContent.toLowerCase().includes(word));
});
</script>`,
  );
}

function jobsSection(jobs: readonly IndexedJob[]): Content {
  const rows = jobs.map(({ kind, startedAt, page, what, verdict, word, sentence, findings }) => {
    const found = findings.map((one) => (one.page === null ? one.sentence : pageLink(one.page, one.sentence)));
    const name = `${kind === 'night' ? 'nightly run' : kind} of ${startedAt.replace('T', ' ').slice(0, 16)} UTC`;
    const link = markup`<a href="${page}">${name}</a>`;
    return htmlRow([markup`<strong>${word.toUpperCase()}</strong>`, link, what, [sentence, htmlList(found)]], verdict);
  });
  const table = htmlTable(['Verdict', 'Page', 'What', 'Result'], rows);
  return jobs.length > 0 && markup`<h2>Hunts and nightly runs</h2><div class="scroll wide">${table}</div>`;
}
