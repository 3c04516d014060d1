import { readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isObject, orElse, shellQuoted } from '#foundation';
import { readJson, runFiles } from '../run/run-store.ts';
import type { ExportedRun } from './export-run.ts';

const missingMax = 5;

/** The output of `export`. `given`: the run as the user has named it. `directory`: its real path. */
export function exportedText(exported: ExportedRun, given: string, directory: string): string {
  const { archive, sizeBytes, page, verdict, sentence, isShrunk, trial, contents, leftOut, missing, warnings } =
    exported;
  const file = shellQuoted(shortPath(archive));
  const more = missing.length > missingMax ? ` and ${missing.length - missingMax} more` : '';
  const lines = [
    `Wrote ${file} (${Math.ceil(sizeBytes / 1024)} KiB).`,
    `  ${verdict.toUpperCase()}: ${sentence}`,
    '',
    'It contains',
    ...contents.map(({ name, purpose }) => `  - ${name}: ${purpose}`),
    '',
    'It leaves out',
    '  - your folders, user name, host name and secrets',
    ...(missing.length === 0
      ? []
      : [
          `  - ${missing.slice(0, missingMax).join(', ')}${more}: a replay needs that, so the page has the hash and the place`,
        ]),
    ...leftOut.map(({ what, why }) => `  - ${what}: ${why}`),
    '',
    ...warnings,
    ...(trial === null
      ? []
      : [
          trial.reason === null
            ? 'The cleaned copy replays as the same run.'
            : `The cleaned copy does not replay as the same run: ${trial.reason}`,
        ]),
    ...(isShrunk || verdict !== 'invalid' ? [] : [shrinkAdvice(given, directory)]),
    `Read the page before you send it: tar -xOzf ${file} ${shellQuoted(page)}`,
  ];
  return `${lines.join('\n')}\n`;
}

/** `shrink` does not move `latest`. A run lies two or three folders below its store. */
function shrinkAdvice(given: string, directory: string): string {
  const smaller = ['../../shrunk', '../../../shrunk']
    .map((path) => join(directory, path))
    .flatMap((folder) =>
      orElse(() => readdirSync(folder), [])
        .toSorted()
        .map((name) => join(folder, name)),
    )
    .findLast((link) => {
      const shrunk = orElse(() => readJson(runFiles(link).shrink), null);
      return isObject(shrunk) && shrunk['from'] === directory;
    });
  return smaller === undefined
    ? `This run is not shrunk. For a shorter report, export the result of: npx ballotproof shrink ${shellQuoted(given)}`
    : `This run is not shrunk, but you have a shrunk one: npx ballotproof export ${shellQuoted(shortPath(smaller))}`;
}

function shortPath(path: string): string {
  const short = relative('.', path);
  return dirname(short).startsWith('..') ? path : short;
}
