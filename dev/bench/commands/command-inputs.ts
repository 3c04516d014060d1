import { execFileSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { tinyDefinition, tinySource, type Workshop } from './workshop.ts';

/** A simulated run of the tiny store, with 100 operations a second and a pause every four seconds. With `forgets` it is invalid. */
export function tinyRun(seconds: number, workshop: Workshop, forgets = false): readonly string[] {
  const options = `--environment sim --nemesis pause --nemesis-interval 2 --rate 100 --time-limit ${seconds} --seed 1`;
  return ['run', 'register', '--system', workshop.tinyStore(forgets), ...options.split(' ')];
}

/** A results folder with copies of one short run. */
export async function filledStore(runs: number, workshop: Workshop): Promise<string> {
  const run = await workshop.storedRun(tinyRun(4, workshop));
  const store = workshop.newFolder();
  for (let copy = 0; copy < runs; copy += 1)
    cpSync(run, join(store, basename(dirname(run)), `${basename(run)}-${copy}`), { recursive: true });
  return store;
}

/** A test file that finds the bug of the tiny store. */
export function testFile(definition: string, workshop: Workshop): string {
  const lines = [
    `system: ${JSON.stringify(definition)}`,
    'environment: sim',
    'options: { rate: 100, nemesis-interval: 0.5 }',
    'rounds: 2',
    'steps: [{ fault: pause, wait: 300ms }, none]',
    'failure: Lost or stale data',
  ];
  return workshop.file('test.yaml', lines.join('\n'));
}

/** The definition in a repository of the tiny store, whose bug came after a third of its commits. */
export function repository(commits: number, workshop: Workshop): string {
  const definition = workshop.file('kv.yaml', tinyDefinition);
  const cwd = dirname(definition);
  const user = ['-c', 'user.name=bench', '-c', 'user.email=bench@example.com', '-c', 'commit.gpgsign=false'];
  const git = (...words: readonly string[]): unknown => execFileSync('git', [...user, ...words], { cwd });
  git('init', '--quiet');
  for (let commit = 0; commit < commits; commit += 1) {
    writeFileSync(join(cwd, 'kv.c'), `// ${commit}\n${tinySource({ forgets: commit > commits / 3 })}`);
    git('add', '--all');
    git('commit', '--quiet', '--no-verify', '--message', `change ${commit}`);
  }
  return definition;
}

/** A valid history of a hundred registers, as a file. Each operation overlaps the next one. */
export function historyFile(operations: number, workshop: Workshop): string {
  const event = (number: number, type: string): string => {
    const isWrite = Math.floor(number / 100) % 2 === 0;
    const value = isWrite ? number : type === 'ok' ? number - 100 : null;
    return `${JSON.stringify({ process: number % 10, type, f: isWrite ? 'write' : 'read', key: number % 100, value })}\n`;
  };
  const lines = Array.from(
    { length: operations },
    (_, at) => event(at, 'invoke') + (at > 0 ? event(at - 1, 'ok') : ''),
  );
  return workshop.file('history.jsonl', lines.join('') + event(operations - 1, 'ok'));
}
