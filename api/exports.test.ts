import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

const manifest = JSON.parse(read('package.json')) as { exports: Record<string, string | { default: string }> };
const entries = Object.entries(manifest.exports).flatMap(([name, files]) =>
  typeof files === 'string' ? [] : [[`ballotproof${name.slice(1)}`, files.default] as const],
);
const pages = globSync(['README.md', 'docs/*.md', 'docs/{reference,paxos}/*.md'], { cwd: root }).map(read);

/** The names that the manual imports from `entry`, and those that stand alone in backticks on a page that mentions it. */
function shownNames(entry: string): readonly string[] {
  const shown = new RegExp(`import \\{([^}]*)\\} from '${entry}'|\`(\\w+)\``, 'g');
  return pages
    .filter((page) => page.includes(entry))
    .flatMap((page) => [...page.matchAll(shown)])
    .flatMap(([, imported, name = '']) => imported?.match(/\w+/g) ?? name);
}

test.each(entries)('%s exports only values that the manual shows', async (entry, bundle) => {
  const source = bundle.replace(/^\.\/dist\/(.*)\.js$/, '$1.ts');
  const names = Object.keys((await import(join(root, source))) as object);
  const shown = shownNames(entry);
  expect(names).not.toEqual([]);
  expect(names.filter((name) => !shown.includes(name))).toEqual([]);
});
