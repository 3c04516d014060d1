import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { anchorsOf, type DocumentLink, linksOf, pagesNamedIn } from './docs-links.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const ignored = (path: string): boolean => /^(?:node_modules|store|dist)\b/.test(path);
const documents = globSync('**/*.md', { cwd: root, exclude: ignored });
const sources = globSync('**/*.{ts,mjs}', { cwd: root, exclude: ignored });

/** Returns null if the target exists. `path` is relative to the project's directory; empty: the file itself. */
function complaint(file: string, { line, path, heading }: DocumentLink): string | null {
  if (!existsSync(join(root, path))) return `${file}:${line}: there is no ${path}`;
  if (heading === null || anchorsOf(read(path)).includes(heading)) return null;
  return `${file}:${line}: ${path} has no heading #${heading}`;
}

test('links between documents point to an existing file and heading', () => {
  const links = documents.flatMap((file) =>
    linksOf(read(file)).map((link) => ({
      file,
      link: { ...link, path: link.path === '' ? file : posix.join(posix.dirname(file), link.path) },
    })),
  );
  expect(links.length).toBeGreaterThan(50);
  expect(links.flatMap(({ file, link }) => complaint(file, link) ?? [])).toEqual([]);
});

// npm alone takes 20 CPU seconds to list the files.
test('the pages of the package link only to files of the package', () => {
  // The copy has no bundles, because npm needs up to a minute to sort out those of earlier builds.
  const copy = testFolder('ballotproof-pages-');
  const { files }: { files: string[] } = JSON.parse(read('package.json'));
  const patterns = files.filter((pattern) => !/^!?dist\b/.test(pattern));
  for (const path of globSync(['package.json', '*.md', 'LICENSE*', ...patterns], { cwd: root }))
    cpSync(join(root, path), join(copy, path), { recursive: true });
  const listing = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: copy,
    encoding: 'utf8',
  });
  const packed: readonly string[] = JSON.parse(listing.slice(listing.indexOf('[')))[0].files.map(
    ({ path }: { path: string }) => path,
  );
  const isPacked = (path: string): boolean =>
    packed.some((file) => file === path || file.startsWith(posix.join(path, '/')));
  const dead = packed
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) =>
      linksOf(read(file)).flatMap(({ path, line }) =>
        path === '' || isPacked(posix.join(posix.dirname(file), path)) ? [] : `${file}:${line}: ${path}`,
      ),
    );
  expect([packed.includes('docs/tutorial.md'), dead]).toEqual([true, []]);
});

test('pages referenced in source files exist', () => {
  const named = sources
    .filter((file) => !file.startsWith('dev/scripts/docs-links'))
    .flatMap((file) => pagesNamedIn(read(file)).map((link) => ({ file, link })));
  expect(named.length).toBeGreaterThan(10);
  expect(named.flatMap(({ file, link }) => complaint(file, link) ?? [])).toEqual([]);
});

test.each([
  ['docs', 'docs/README.md'],
  ['docs/reference', 'docs/README.md'],
  ['docs/paxos', 'docs/paxos/README.md'],
  ['docs/contributing', 'docs/contributing/README.md'],
])('every page in %s is linked from %s', (folder, index) => {
  const linked = [index, ...linksOf(read(index)).map(({ path }) => posix.join(posix.dirname(index), path))];
  const pages = documents.filter((file) => posix.dirname(file) === folder);
  expect(pages.filter((page) => !linked.includes(page))).toEqual([]);
});

test('links and heading anchors are parsed the way GitHub does', () => {
  const text =
    '# Why `no` snapshots?\n[a](b.md#c) [d](https://e.f) [g](#h)\n```\n# [i](j)\n```\n## 2.3 PICK: what\n## 2.3 PICK: what';
  expect(anchorsOf(text)).toEqual(['why-no-snapshots', '23-pick-what', '23-pick-what-1']);
  expect(linksOf(text)).toEqual([
    { line: 2, path: 'b.md', heading: 'c' },
    { line: 2, path: '', heading: 'h' },
  ]);
  expect(pagesNamedIn('// see docs/protocol.md#x, or docs/a.txt')).toEqual([
    { line: 1, path: 'docs/protocol.md', heading: 'x' },
  ]);
});
