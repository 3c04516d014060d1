import { hash } from 'node:crypto';
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import {
  claimFolder,
  counted,
  durationMs,
  exitStatus,
  fileTextOrNull,
  isObject,
  jsonOrNull,
  makeFolder,
  oneLine,
  oneScreen,
  shellQuoted,
  textIn,
  toCopy,
  UsageError,
  visibleText,
} from '#foundation';
import { type CommitSearch, runsOfSearch, searchCommit, searchSentence, shortCommit } from '#harness/nightly';
import { makeStore, storeJson } from '#harness/stored';
import { programOrigin } from '#systems';
import { upgradeCommitSearch } from '#upgrade';
import { type HelpPage, withHelp } from '../help-page.ts';
import { jsonHelp, storeDefault, storeHelp } from '../help-texts.ts';
import { Interrupts } from '../interrupts.ts';
import { printResult, say } from '../print.ts';

type BisectOptions = Readonly<{ bad?: string; good?: string; timeLimit: string; store: string; json?: boolean }>;

/** Adds options and the action to the `bisect` command. */
export function addBisect(command: Command, end: (status: number) => void): void {
  withHelp(command, bisectHelp)
    .argument('<file>', 'regression test of the bug')
    .option('--bad <commit>', 'a commit that has the bug (default: that of the last search with this file, or HEAD)')
    .option('--good <commit>', 'a commit that probably lacks it (default: search backwards for one)')
    .option('--time-limit <time>', 'stop after this time; the same command goes on from there', '30m')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (file: string, options: BisectOptions) => end(await bisectCommand(file, options)));
}

async function bisectCommand(testPath: string, options: BisectOptions): Promise<number> {
  const deadline = performance.now() + durationMs('--time-limit', options.timeLimit, { bare: 'seconds' });
  // A path such as store/latest/test.yaml names one bug after another.
  const name = hash('sha256', `${resolve(testPath)}\n${textIn(testPath)}`);
  const folder = join(options.store, 'bisect', name.slice(0, 12));
  makeStore(options.store);
  makeFolder(folder);
  using claim = claimFolder(folder);
  if (claim === null) throw new UsageError(`another search with ${testPath} is running; wait for its end.`);
  const statePath = join(folder, 'search.json');
  const stored = jsonOrNull(fileTextOrNull(statePath) ?? '');
  const state = isObject(stored) && isObject(stored['tallies']) ? upgradeCommitSearch(stored as CommitSearch) : null;
  using interrupts = new Interrupts(say, { stopping: 'stopping: the same command goes on from here' });
  const search = await searchCommit({
    testPath,
    bad: options.bad ?? (state === null || state.failingSeed === null ? 'HEAD' : state.bad),
    successors: options.bad === undefined ? ['HEAD'] : [],
    good: options.good,
    state,
    deadline,
    signal: interrupts.stop,
    originOf: programOrigin,
    onProgress: (sofar, line) => {
      storeJson(statePath, sofar);
      say(oneLine(visibleText(line)));
    },
  });
  if (search.obstacle !== null) throw new UsageError(search.obstacle);
  storeJson(statePath, search);
  const result = { version: 1, file: testPath, sentence: searchSentence(search), ...search };
  printResult(options, result, () => searchText(search, testPath, options));
  return search.end?.kind === 'commit' ? exitStatus.valid : exitStatus.unknown;
}

function searchText(search: CommitSearch, testPath: string, { store }: BisectOptions): string {
  const { end, tallies, bad, good } = search;
  const flags = ['--bad', shortCommit(bad), ...(good === null ? [] : ['--good', shortCommit(good)])];
  const again = [
    'npx',
    'ballotproof',
    'bisect',
    testPath,
    ...flags,
    ...(store === storeDefault ? [] : ['--store', store]),
  ];
  const runs = `${counted(runsOfSearch(search), 'run')} on ${counted(Object.keys(tallies).length, 'commit')}`;
  const range =
    end?.kind === 'range' && end.good !== null ? `${shortCommit(end.good.commit)}..${shortCommit(end.commit)}` : null;
  return oneScreen([
    [
      { items: [`${end?.kind === 'commit' ? 'FOUND' : 'UNKNOWN'}: ${searchSentence(search)}`] },
      { label: 'Searched', items: end === null ? [] : [`${runs}, from ${shortCommit(bad)} backwards.`] },
    ],
    [
      toCopy('Change', end?.kind === 'commit' ? `git show ${shortCommit(end.commit)}` : null),
      toCopy('Commits', range && `git log --oneline ${range}`),
      toCopy('Go on', end === null ? again.map(shellQuoted).join(' ') : null),
    ],
  ]);
}

const bisectHelp: HelpPage = {
  notes: [
    'It runs the regression test on earlier commits in a temporary checkout, and leaves yours alone. A Dockerfile builds itself; any other definition states its command as "build".',
    'It names a commit only if the recorded failure shows there, and each parent passes often enough to rule out luck. It skips commits that do not build, and runs that end unknown or with another bug that may hide this one.',
  ],
  statuses:
    '0 a commit is named, 2 none is or the time has ended, 254 wrong usage or the system cannot be built, 255 internal error',
  condition: 'in a Git repository, after a hunt has written a regression test',
  example: ['bisect store/latest/test.yaml'],
};
