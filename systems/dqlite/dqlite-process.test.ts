import { expect, test } from 'vitest';
import type { LocalNode } from '#interfaces';
import { dqliteProcess } from './dqlite-process.ts';

function node(index: number, listening = 7001 + index): LocalNode {
  const all = ['n1', 'n2'];
  const ports = { port: 6000, namedPorts: { db: listening }, peers: {} };
  const advertised = { db: { n1: '127.0.0.1:7001', n2: '127.0.0.1:7002' } };
  return { name: `n${index + 1}`, index, all, address: '127.0.0.1', data: '/data', advertised, ...ports };
}

test('the first node founds the cluster, and the second joins it', () => {
  expect(dqliteProcess(node(0), {})).not.toContain('--join');
  expect(dqliteProcess(node(1), {})).toMatch(/^exec dqlite-demo .*--db 127.0.0.1:7002 .*--join 127.0.0.1:7001$/m);
});

test('an unpacked version runs with its own loader and libraries', () => {
  expect(dqliteProcess(node(0), { version: '1.18.7' })).toMatch(
    /^exec "\$BALLOTPROOF_UNPACKED"\S+ld-linux\S+ --library-path "\$BALLOTPROOF_UNPACKED"\S+ \S+dqlite-demo /,
  );
});

test('a node behind a proxy does not start, and says why', () => {
  expect(dqliteProcess(node(0, 8000), {})).toMatch(/^.*no proxy fits in; use --environment sim.*exit 127/);
});

// A hunt kills nodes only if a sample of their command names the data directory, and that sample has other ports than it advertises.
test('every command names the data directory', () => {
  for (const at of [node(0), node(0, 8000)]) expect(dqliteProcess(at, {})).toMatch(/--dir '?\/data/);
});
