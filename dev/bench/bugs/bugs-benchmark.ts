import { statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { temporaryDirectory } from '../temporary-directory.ts';
import { type BugsOptions, parseBugsOptions } from './bugs-options.ts';
import { type BugHunt, bugsHeading, huntLines, isFalseAlarm, sumLines } from './bugs-report.ts';
import { measureHunt } from './measure-hunt.ts';
import { buildStore, findGo, plantBug } from './planted-store.ts';
import { yieldLines } from './yield-table.ts';

type Subject = Pick<BugHunt, 'name' | 'isGiven'> & Readonly<{ cwd: string; system: string }>;

/**
 * Hunts in each store with the checkouts by turns. Prints the cost of each hunt, and then what each rule of the last checkout has earned.
 * Returns false if the correct store was reported as invalid.
 */
export async function benchmarkBugs(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const options = parseBugsOptions(args);
  const { seeds, checkouts, limit, huntArgs } = options;
  say(bugsHeading);
  const hunts: BugHunt[] = [];
  for await (const { cwd, system, ...subject } of subjects(options)) {
    for (const seed of seeds) {
      for (const checkout of checkouts) {
        const order = { checkout, cwd, limit, args: ['--system', system, '--seed', String(seed), ...huntArgs] };
        const hunt = { ...subject, checkout, seed, ...(await measureHunt(order)) };
        hunts.push(hunt);
        for (const line of huntLines(hunt)) say(line);
      }
    }
  }
  const ofLast = hunts.filter(({ checkout }) => checkout === checkouts.at(-1));
  for (const line of [...sumLines(hunts), '', ...yieldLines(ofLast.map(({ yields }) => yields))]) say(line);
  return !hunts.some(isFalseAlarm);
}

/** A hunt starts in the folder of its definition. A planted store exists until the next subject is taken. */
async function* subjects({ bugs, systems }: BugsOptions): AsyncGenerator<Subject> {
  for (const name of systems) {
    const isFile = statSync(name, { throwIfNoEntry: false })?.isFile() === true;
    yield { name, isGiven: true, cwd: isFile ? dirname(name) : '.', system: isFile ? `./${basename(name)}` : name };
  }
  for (const name of bugs) {
    using directory = temporaryDirectory();
    await plantBug(name, directory.path);
    await buildStore(await findGo(), directory.path);
    yield { name, isGiven: false, cwd: directory.path, system: 'paxos-kv.yaml' };
  }
}
