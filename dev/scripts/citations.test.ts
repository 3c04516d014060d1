import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

/** Every place in the code that cites docs/paxos/protocol.md, with the section numbers that it names. */
const citations = globSync('**/*.{ts,txt,qnt}', {
  cwd: root,
  exclude: ['node_modules/**', 'store/**', 'dist/**', '**/citations.test.ts', '**/published-links.txt'],
}).flatMap((file) => {
  // a citation may continue on the next line of its comment
  const text = readFileSync(join(root, file), 'utf8').replaceAll(/\n\s*(\*|\/\/|#)?\s*/g, ' ');
  return [...text.matchAll(/protocol\.md((?: |,|and|to|section|\d+(?:\.\d+)?)+)/g)].map(([, sections = '']) => ({
    file,
    sections: sections.match(/\d+(\.\d+)?/g) ?? [],
  }));
});

const headings = new Set(
  readFileSync(join(root, 'docs/paxos/protocol.md'), 'utf8')
    .split('\n')
    .flatMap((line) => /^#+ (\d+(?:\.\d+)?)\.? /.exec(line)?.[1] ?? []),
);

test('every section of docs/paxos/protocol.md cited in a comment exists', () => {
  const missing = citations.flatMap(({ file, sections }) =>
    sections.filter((section) => !headings.has(section)).map((section) => `${file}: ${section}`),
  );
  expect(missing).toEqual([]);
});

test('comments cite the document by section', () => {
  expect(citations.length).toBeGreaterThan(10);
  expect(citations.filter(({ sections }) => sections.length === 0)).toEqual([]);
});
