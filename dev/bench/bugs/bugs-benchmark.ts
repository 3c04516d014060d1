import { statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { temporaryDirectory } from '../temporary-directory.ts';
import { type BugsOptions, parseBugsOptions } from './bugs-options.ts';
import { type BugHunt, bugsHeading, huntLines, isFalseAlarm, sumLines } from './bugs-report.ts';
import { type HuntLimit, measureHunt } from './measure-hunt.ts';
import { buildStore, plantStore } from './planted-store.ts';
import { renewedScore, scoreLosses } from './score.ts';
import { readScore, writeScore } from './score-file.ts';
import { yieldLines } from './yield-table.ts';

/** `builds`: the options of `hunt` that name the definitions. */
type Subject = Pick<BugHunt, 'name' | 'hasBug'> & Readonly<{ cwd: string; builds: readonly string[] }>;

/** Each folder of the PATH adds system calls to a run, and a wrapper such as that of pyenv adds thousands. */
const caseVariables = { PATH: '/usr/bin:/bin:/usr/sbin:/sbin' } as const;

/** The limits of scored hunts. A hunt without a bug uses all its runs, so it gets few, but enough to try each fault beside an old bug. */
const scoredRuns = { withBug: 24, withoutBug: 6 } as const;

/**
 * Hunts in each store with the checkouts by turns. Prints the cost of each hunt, and then what each rule of the last checkout has earned.
 * Returns false after a false alarm, or if the hunts are worse than the score.
 */
export async function benchmarkBugs(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const options = parseBugsOptions(args);
  const { seeds, checkouts, scoring, huntArgs } = options;
  say(bugsHeading);
  const hunts: BugHunt[] = [];
  for await (const { cwd, builds, ...subject } of subjects(options)) {
    const runs = subject.hasBug === true ? scoredRuns.withBug : scoredRuns.withoutBug;
    const limit: HuntLimit = scoring === null ? options.limit : { clock: 'runs', runs };
    for (const seed of seeds) {
      for (const checkout of checkouts) {
        const order = {
          checkout,
          cwd,
          env: subject.hasBug === null ? {} : caseVariables,
          limit,
          args: [...builds, '--seed', String(seed), ...huntArgs],
        };
        const hunt = { ...subject, checkout, seed, ...(await measureHunt(order)) };
        hunts.push(hunt);
        for (const line of huntLines(hunt)) say(line);
      }
    }
  }
  const ofLast = hunts.filter(({ checkout }) => checkout === checkouts.at(-1));
  for (const line of [...sumLines(hunts), '', ...yieldLines(ofLast.map(({ yields }) => yields))]) say(line);
  return scoring === null ? !hunts.some(isFalseAlarm) : applyScore(hunts, options, say);
}

/** Prints the losses against the score. A renewal accepts all of them but false alarms. */
function applyScore(hunts: readonly BugHunt[], { cases, scoring }: BugsOptions, say: (line: string) => void): boolean {
  const scored = cases.flatMap((one) =>
    hunts.filter(({ name }) => name === one.name).map((hunt) => ({ ...hunt, ...one })),
  );
  const score = readScore();
  const losses = scoreLosses(score, scored);
  for (const line of ['', ...losses]) say(line);
  if (hunts.some(isFalseAlarm)) return false;
  if (scoring === 'renew') {
    writeScore(renewedScore(score, scored));
    say('The score is renewed. Commit dev/bench/bugs/score.json.');
    return true;
  }
  say(
    losses.length === 0 ? 'The score holds.' : 'To accept this, repeat the command with --renew in place of --score.',
  );
  return losses.length === 0;
}

/** A hunt starts in the folder of its definition. A planted store exists until the next subject is taken. */
async function* subjects({ cases, systems }: BugsOptions): AsyncGenerator<Subject> {
  for (const name of systems) {
    const isFile = statSync(name, { throwIfNoEntry: false })?.isFile() === true;
    yield {
      name,
      hasBug: null,
      cwd: isFile ? dirname(name) : '.',
      builds: ['--system', isFile ? `./${basename(name)}` : name],
    };
  }
  for (const { name, hasBug, store, patches, baseline } of cases) {
    using directory = temporaryDirectory();
    const build = async (folder: string, applied: readonly string[]): Promise<string> => {
      await plantStore(store, applied, join(directory.path, folder));
      await buildStore(store, join(directory.path, folder), baseline !== undefined);
      return `../${folder}/${store}.yaml`;
    };
    const builds = ['--system', await build('tested', patches)];
    if (baseline !== undefined) builds.push('--baseline', await build('baseline', baseline));
    yield { name, hasBug, cwd: join(directory.path, 'tested'), builds };
  }
}
