import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { contextFolder, ignoredBy } from './context-folder.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-context-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(...names: readonly string[]): void {
  for (const name of names) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), name);
  }
}

async function names(): Promise<readonly string[]> {
  return (await contextFolder(folder, join(folder, 'store'))).map(({ name }) => name);
}

test('the build context has the files next to the Dockerfile, but not stored runs or .git', async () => {
  write('Dockerfile', 'src/server.py', 'store/register/1/plan.json', '.git/HEAD', 'store.py');
  expect(await names()).toEqual(['Dockerfile', 'src/server.py', 'store.py']);
});

test('runs stored next to the Dockerfile are excluded from the image', async () => {
  write('Dockerfile', 'plan.json', 'register/7/plan.json', 'register/7/history.jsonl', 'register/7/nodes/n1/node.log');
  const files = await contextFolder(folder, folder);
  expect(files.map(({ name }) => name)).toEqual(['Dockerfile', 'plan.json']);
});

test('.dockerignore excludes files', async () => {
  write('Dockerfile', 'a.log', 'src/b.log', 'src/c.py', 'node_modules/x/index.js');
  writeFileSync(join(folder, '.dockerignore'), '# none\n**/*.log\nnode_modules\n.dockerignore\nDockerfile\n');
  expect(await names()).toEqual(['Dockerfile', 'src/c.py']);
});

test.each([
  ['*.log', 'a.log', true],
  ['*.log', 'src/a.log', false],
  ['/build/', 'build/x/y', true],
  ['notes/**/*.md', 'notes/a.md', true],
  ['notes/**/*.md', 'notes/a/b/c.md', true],
  ['*\n!keep.txt', 'keep.txt', false],
  ['a?c', 'abc', true],
  ['a+b', 'aab', false],
])('applies the rules %j to %s', (rules, name, expected) => {
  expect(ignoredBy(rules)(name)).toBe(expected);
});
