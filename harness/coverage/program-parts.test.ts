import { expect, test } from 'vitest';
import { type Blocks, LineRows } from './blocks.ts';
import { programParts } from './program-parts.ts';

/** The first file has the function `main`. */
function partsOf(language: Blocks['language'], paths: readonly string[]): readonly string[] {
  const rows = new LineRows();
  for (const [place, path] of paths.entries()) rows.add(place, rows.file(path), 1);
  const parts = programParts(rows.blocks(language, [{ name: 'main', address: 0, size: 1 }]));
  return parts.map(({ name, isDependency }) => (isDependency ? `(${name})` : name));
}

test('a Go program has packages, and those of other modules are dependencies', () => {
  const own = ['cmd/main.go', 'log/read.go', 'log/write.go', 'votes/count.go'];
  const expected = ['cmd', 'log', 'votes', '(github.com/they/raft)'];
  const other = 'github.com/they/raft@v1.2.3/raft.go';
  expect(partsOf('go', [...own.map((path) => `/work/kv/${path}`), `/go/pkg/mod/${other}`])).toEqual(expected);
  expect(partsOf('go', [...own.map((path) => `github.com/we/kv/${path}`), other])).toEqual(expected);
});

test('a single crate and a C program have files', () => {
  const crate = '/cargo/registry/src/index-1/bytes-1.0.0/src/buf/take.rs';
  expect(partsOf('rust', ['/kv/src/main.rs', '/kv/src/log.rs', crate])).toEqual(['main.rs', 'log.rs', '(bytes-1.0.0)']);
  expect(partsOf('c', ['/kv/main.c', '/kv/log/log.c', '/kv/deps/lua.c'])).toEqual([
    'main.c',
    'log/log.c',
    '(/kv/deps/lua.c)',
  ]);
});
