import { readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { type AnswerPart, oneScreen, orElse, shellQuoted, toCopy } from '#foundation';
import { failureWords, readShrunk } from '#harness/report';
import { runFiles } from '#harness/stored';
import type { ExportedRun } from './export-run.ts';

const missingMax = 5;

/** The output of `export`. `given`: the run as the user has named it. `directory`: its real path. */
export function exportedText(exported: ExportedRun, given: string, directory: string): string {
  const { archive, sizeBytes, page, verdict, isShrunk, trial, contents, leftOut, missing, warnings } = exported;
  const file = shellQuoted(shortPath(archive));
  const more = missing.length > missingMax ? ` and ${missing.length - missingMax} more` : '';
  const hashed = `${missing.slice(0, missingMax).join(', ')}${more}: a replay needs that, so the page has the hash and the place`;
  const absent = [
    'your folders, user name, host name and secrets',
    ...(missing.length === 0 ? [] : [hashed]),
    ...leftOut.map(({ what, why }) => `${what}: ${why}`),
  ];
  const replay =
    trial?.reason === null
      ? 'The cleaned copy replays as the same run.'
      : `The cleaned copy does not replay as the same run: ${trial?.reason}`;
  return oneScreen([
    [
      { items: [`Wrote ${file} (${Math.ceil(sizeBytes / 1024)} KiB).`] },
      { label: 'Run', items: [`${verdict.toUpperCase()}: ${failureWords(exported).what}`] },
      { label: 'Tried', items: trial === null ? [] : [replay] },
      { label: 'Warning', items: warnings },
    ],
    [
      { label: 'Left out', items: absent, itemsMin: 3 },
      { label: 'Contains', items: contents.map(({ name, purpose }) => `${name}: ${purpose}`), itemsMin: 2 },
    ],
    [
      ...(isShrunk || verdict !== 'invalid' ? [] : shrinkAdvice(given, directory)),
      toCopy('Read it before you send it', `tar -xOzf ${file} ${shellQuoted(page)}`),
    ],
  ]);
}

/** `shrink` does not move `latest`. A run lies two or three folders below its store. */
function shrinkAdvice(given: string, directory: string): readonly AnswerPart[] {
  const smaller = ['../../shrunk', '../../../shrunk']
    .map((path) => join(directory, path))
    .flatMap((folder) =>
      orElse(() => readdirSync(folder), [])
        .toSorted()
        .map((name) => join(folder, name)),
    )
    .findLast((link) => orElse(() => readShrunk(runFiles(link)), null)?.from === directory);
  const [advice, command] =
    smaller === undefined
      ? ['. For a shorter report, export the result of:', `shrink ${shellQuoted(given)}`]
      : [', but you have a shrunk one:', `export ${shellQuoted(shortPath(smaller))}`];
  return [{ items: [`This run is not shrunk${advice}`] }, { items: [`  npx ballotproof ${command}`], isToCopy: true }];
}

function shortPath(path: string): string {
  const short = relative('.', path);
  return dirname(short).startsWith('..') ? path : short;
}
