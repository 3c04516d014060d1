import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The seconds of each test file, by its path in the project. */
export type TestTimes = Readonly<Record<string, number>>;

const committedFile = 'dev/scripts/test-times.json';
/** It has one line for each measurement, so that runs side by side and interrupted runs lose none. */
const measuredFile = 'node_modules/.cache/test-times.jsonl';

/** The times that are committed in the project at `root`. */
export function committedTimes(root: string): TestTimes {
  return JSON.parse(readFileSync(join(root, committedFile), 'utf8')) as TestTimes;
}

/** Notes the time of one test file, for the next `renewTimes`. */
export function recordTime(root: string, file: string, seconds: number): void {
  const path = join(root, measuredFile);
  mkdirSync(dirname(path), { recursive: true });
  appendFileSync(path, `${JSON.stringify([file, Math.round(seconds * 10) / 10])}\n`);
}

/** Writes the latest time of each measured file to the committed times, and drops the files that are gone. Returns what it has done. */
export function renewTimes(root: string): string {
  const path = join(root, measuredFile);
  const lines = existsSync(path) ? (readFileSync(path, 'utf8').match(/.+/g) ?? []) : [];
  const measured: TestTimes = Object.fromEntries(lines.map((line) => JSON.parse(line) as [string, number]));
  const times = Object.entries({ ...committedTimes(root), ...measured })
    .filter(([file]) => existsSync(join(root, file)))
    .toSorted(([one], [other]) => (one < other ? -1 : 1));
  writeFileSync(join(root, committedFile), `${JSON.stringify(Object.fromEntries(times), null, 2)}\n`);
  const count = times.filter(([file]) => file in measured).length;
  return `${committedFile} has the times of ${times.length} test files. ${count} of them were measured in this checkout.`;
}
