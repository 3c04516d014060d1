import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { DiskCall, Place, ReachedPlace } from '#interfaces';
import { violationOfKind } from '../../../judge/failure/testing/violation-of-kind.ts';
import { lostService, type Reach, reachProofs, reachShown } from './reach.ts';
import { failingReach, recordedReach } from './recorded-reach.ts';

const entry = (name: string): Place => ({ kind: 'function', name });
const call = (kind: DiskCall, files: string, ...stack: readonly string[]): Place => ({
  kind: 'call',
  call: kind,
  files,
  stack,
});
const idle = (name: string): ReachedPlace => ({ place: entry(name), count: 0, occurrences: [], fingerprint: '' });
const seen = (place: Place, atMs = 0, isStarting = false): ReachedPlace => ({
  ...idle(''),
  place,
  count: 1,
  occurrences: [{ node: 'n1', atNs: atMs * 1e6, isStarting }],
});
const ops: readonly Op[] = [
  { index: 0, process: 1, type: 'invoke', f: 'write', value: 1, timeNs: 10e6 },
  { index: 1, process: 1, type: 'ok', f: 'write', value: 1, timeNs: 20e6 },
];
const reach: Reach = {
  operations: { write: 30 },
  code: [['function=compact', 'truncate of data/log'], ['function=evict'], ['function=append', 'write of data/log']],
};

test('the record has the code that needs work, and not that of a start, of a report or of one run', () => {
  const crash = { ...violationOfKind('crash'), family: 'report', atMs: 5000 } as const;
  const run = (write: number, compactMs: number, ...more: readonly ReachedPlace[]) => {
    const places = [
      seen(call('write', 'data/log', 'append'), 15),
      seen(call('truncate', 'data/log', 'compact', 'append'), compactMs),
      seen(entry('append'), 15),
      seen(entry('compact'), compactMs),
      seen(entry('empty'), compactMs),
      seen(entry('evict'), 2000),
      seen(entry('load'), 3000, true),
      seen(entry('die'), 4999),
      ...more,
    ];
    return failingReach({ served: { write }, places }, crash, { ops, exits: [] });
  };
  expect(recordedReach([run(40, 900, seen(entry('retry'), 4000)), run(30, 1300)])).toEqual(reach);
  // A request may arrive while a node starts.
  const early = seen(call('write', 'data/log', 'append'), 3000, true);
  expect(recordedReach([run(40, 900, early), run(30, 1300)])).toEqual(reach);
});

const [append, evict, compact] = [seen(entry('append')), seen(entry('evict')), seen(entry('compact'))];
const [write, truncate] = [seen(call('write', 'data/log')), seen(call('truncate', 'data/log'))];

test.each([
  ['the same code', [append, evict, compact], []],
  ['a later compaction', [append, evict, idle('compact')], [['function=compact', true]]],
  [
    'only the call of a start',
    [append, evict, idle('compact'), seen(truncate.place, 0, true)],
    [['function=compact', true]],
  ],
  ['only the function of a start', [append, evict, seen(compact.place, 0, true)], [['function=compact', true]]],
  ['a later eviction', [append, idle('evict'), compact], [['function=evict', true]]],
  ['a copy that is renamed', [append, evict, seen(call('rename', 'data/log'))], []],
  [
    'its compaction removed, or renamed and later',
    [append, evict, seen(truncate.place, 0, true)],
    [['function=compact', true]],
  ],
  [
    'a later compaction and no names',
    [write],
    [
      ['function=compact', true],
      ['function=evict', false],
    ],
  ],
  ['a later compaction that is inlined', [idle('append'), write, evict], [['function=compact', true]]],
  ['no names', [write, truncate], [['function=evict', false]]],
  ['inlined functions', [idle('append'), write, idle('evict'), compact], [['function=evict', false]]],
] as const)('a build with %s', (_, places, missing) => {
  const run = { served: { write: 30 }, places };
  const lacking = reachProofs(reach, [run], 1).filter(({ subject }) => !reachShown(reach, run).includes(subject));
  expect(lacking.map(({ subject, isRequired }) => [subject.replace('part:', ''), isRequired])).toEqual(missing);
});

test('a stored plan has to serve about half as much in one of its runs', () => {
  const lost = (was: number, ...now: readonly number[]) =>
    lostService(
      { write: was },
      now.map((write) => ({ write })),
    )?.sentence;
  expect(lost(100, 20, 30)).toBe('"write" succeeded 100 times in the stored run, and only 30 times now');
  expect(lostService({ write: 9 }, [{ read: 9 }])).not.toBeNull();
  expect([lost(100, 20, 50), lost(6, 2), lost(100)]).toEqual([undefined, undefined, undefined]);
});
