/** The links from the pages of a run to the pages above them: the index, and the hunt, nightly run or certificate that names the run. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { fileTextOrNull, isObject, jsonOrNull, orElse, type PageAbove, wayBack } from '#foundation';
import { runFiles, storeWhole, triesFolder } from '#harness/stored';

/** The content of `parents.json`: the first job of each kind that has named the run. */
type Parents = Readonly<Partial<Record<(typeof kinds)[number], PageAbove>>>;

/** From the top down. */
const kinds = ['night', 'certificate', 'hunt'] as const;

/** The title of the index of a store. */
export const indexTitle = 'Results';
/** The name of the index of `tries` in links. */
export const triesTitle = 'Tries';

/** A page of the run in `directory`, with its breadcrumb. A run outside a store has no index above it. */
export function withWayBack(page: string, directory: string, name: 'report' | 'violation'): string {
  const own = dirname(dirname(directory));
  const outer = storeAround(own);
  if (outer === null && !['latest', 'index.jsonl'].some((entry) => existsSync(join(own, entry)))) return page;
  const parents = parentsOf(directory);
  const run = `Run ${basename(directory)}`;
  const jobs = kinds.flatMap((kind) => parents[kind] ?? []);
  const between = [
    ...(outer !== null && jobs.length === 0 ? [{ href: '../../index.html', text: triesTitle }] : jobs),
    ...(name === 'violation' ? [{ href: 'report.html', text: run }] : []),
  ];
  const { text } = wayBack(relative(directory, outer ?? own), name === 'violation' ? 'Violation' : run, between);
  return page.replace(/<body>\n(?:<nav class="way-back".*?<\/nav>\n)?/s, () => `<body>\n${text}\n`);
}

/** Lets the pages of a run lead to a job, also after they are written again. `page`: the path of the job's page, with its fragment. */
export function linkToJob(directory: string, kind: keyof Parents, job: Readonly<{ page: string; text: string }>): void {
  const files = runFiles(directory);
  const parents = parentsOf(directory);
  if (parents[kind] !== undefined || !existsSync(files.plan)) return;
  const link: PageAbove = { href: relative(directory, job.page), text: job.text };
  storeWhole(files.parents, `${JSON.stringify({ ...parents, [kind]: link })}\n`);
  for (const name of ['report', 'violation'] as const) {
    const page = fileTextOrNull(files[name].html);
    if (page !== null) storeWhole(files[name].html, withWayBack(page, files.directory, name));
  }
}

/** The store whose tries are in `folder`. Null: there is none, as when users have named their own store `tries`. */
export function storeAround(folder: string): string | null {
  if (basename(resolve(folder)) !== triesFolder) return null;
  const outer = dirname(resolve(folder));
  const [index, ignored] = ['index.html', '.gitignore'].map((name) =>
    orElse(() => fileTextOrNull(join(outer, name)), null),
  );
  return (index?.includes(`<title>${indexTitle}</title>\n<style>.page`) ?? ignored === '*\n') ? outer : null;
}

function parentsOf(directory: string): Parents {
  const stored = orElse(() => jsonOrNull(fileTextOrNull(runFiles(directory).parents) ?? ''), null);
  const isLink = (one: unknown): boolean =>
    isObject(one) &&
    typeof one['text'] === 'string' &&
    typeof one['href'] === 'string' &&
    one['href'].startsWith('../');
  return Object.fromEntries(Object.entries(isObject(stored) ? stored : {}).filter(([, one]) => isLink(one)));
}
