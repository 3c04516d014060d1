import { expect, test } from 'vitest';
import type { Exit } from '#interfaces';
import { equalNodes } from '#nemesis';
import type { NodeReports } from './clients/node-reports.ts';
import { isConvicted } from './is-convicted.ts';

type Seen = Readonly<{ exit?: Exit; deviations?: readonly string[] }> & Omit<NodeReports['records'], 'probes'>;

const hashes = (applied: number) => [
  { node: 'n1', applied: 1, digest: 'a', atMs: 0 },
  { node: 'n2', applied, digest: 'b', atMs: 0 },
];
const leaders = (term: number) => [
  { node: 'n1', term: 1, source: '' },
  { node: 'n2', term, source: '' },
];

test.each<[string, boolean, Seen]>([
  ['a crash', true, { exit: { code: 2 } }],
  ['two hashes of one index', true, { digests: hashes(1) }],
  ['two leaders of one term', true, { leaders: leaders(1) }],
  ['a kill from outside', false, { exit: { signal: 'SIGKILL' } }],
  ['a crash of a mistreated node', false, { exit: { code: 2 }, deviations: ['its port stayed open'] }],
  ['a lagging replica and a new term', false, { digests: hashes(2), leaders: leaders(2) }],
])('%s convicts: %s', (_, expected, { exit, deviations = [], ...answers }) => {
  const exits = exit === undefined ? [] : [{ node: 'n1', exit, status: '', logTail: '', atNs: 0 }];
  const cluster = { ...equalNodes(['n1', 'n2']), unexpectedExits: () => exits, deviations: () => deviations };
  const terms = { kept: 0, changed: 0 };
  const probes = { declared: [], errors: {}, settledMs: 0, lateMs: null, writesInTurn: 0, terms, roles: {} };
  expect(isConvicted(cluster, { records: { ...answers, probes } })).toBe(expected);
});
