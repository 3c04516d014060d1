import { appendFileSync, existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { VerdictKind } from '#checker';
import { htmlPage, htmlRow, htmlTable, jsonOrNull, markup } from '#foundation';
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

/** Rewrites the index page of a store that has a list of runs. */
export function writeIndex(store: string): void {
  const path = join(store, 'index.html');
  writeFileSync(`${path}.${process.pid}`, indexPage(indexedRuns(store)));
  renameSync(`${path}.${process.pid}`, path); // other runs may write it concurrently
}

/** The runs that still exist, latest first. If a run was judged again, its latest verdict is used. */
function indexedRuns(store: string): readonly IndexedRun[] {
  const lines = readFileSync(join(store, 'index.jsonl'), 'utf8').split('\n');
  const runs = new Map<string, IndexedRun>();
  for (const line of lines) {
    const run = jsonOrNull(line) as IndexedRun | null;
    if (run === null) continue; // an incomplete line
    runs.delete(run.directory);
    runs.set(run.directory, run);
  }
  return [...runs.values()].filter(({ directory }) => existsSync(join(store, directory, 'report.html'))).reverse();
}

/** All runs of a store as one page. Only the search needs a script. */
export function indexPage(runs: readonly IndexedRun[]): string {
  const rows = runs.map(({ directory, verdict, sentence, what, seed, commit }) => {
    const link = markup`<a href="${encodeURI(`${directory}/report.html`)}">${directory}</a>`;
    return htmlRow([markup`<strong>${verdict.toUpperCase()}</strong>`, link, what, seed, sentence, commit], verdict);
  });
  const count = (verdict: VerdictKind): number => runs.filter((run) => run.verdict === verdict).length;
  return htmlPage(
    { title: 'Runs' },
    markup`<h1>Runs</h1>
<p>${count('invalid')} invalid, ${count('unknown')} unknown, ${count('valid')} valid.</p>
<p class="tools"><label>Search <input id="search" type="search"></label></p>
<div class="scroll">${htmlTable(['Verdict', 'Run', 'What', 'Seed', 'Result', 'Ballotproof commit'], rows)}</div>
<script>
const rows = [...document.querySelectorAll('tbody tr')];
document.getElementById('search').addEventListener('input', ({ target }) => {
  const words = target.value.toLowerCase().split(/\\s+/);
  for (const row of rows) row.hidden = !words.every((word) => row.textContent.toLowerCase().includes(word));
});
</script>`,
  );
}
