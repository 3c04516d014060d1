import { existsSync } from 'node:fs';
import { basename, relative } from 'node:path';
import type { Content } from '#foundation';
import { pageLink } from '#harness/report';
import { runFiles } from '#harness/stored';
import type { Certificate } from './certificate.ts';

/** Links the run in a directory. `text`: by default the name of that directory. */
export type RunLink = (directory: string, text?: string) => Content;

/** Links for a page in `folder`: to the report of a run, or else to its directory. A run that is gone gets no link. */
export function runLinks(folder: string): RunLink {
  return (directory, text = basename(directory)) => {
    const { html } = runFiles(directory).report;
    if (existsSync(html)) return pageLink(relative(folder, html), text);
    return existsSync(directory) ? pageLink(`${relative(folder, directory)}/`, text) : `${text} (removed)`;
  };
}

/** The directories of the tests and of the measurements. Pure. */
export function runDirectories({
  trials,
  clusters = [],
  gain = null,
}: Pick<Certificate, 'trials'> & Partial<Pick<Certificate, 'clusters' | 'gain'>>): readonly string[] {
  return [...trials, ...clusters, ...(gain?.runs ?? [])].flatMap(({ directory }) => directory ?? []);
}
