import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { FaultWindow } from '../fault-windows.ts';
import { earlyRecoveries } from './early-recoveries.ts';

type Read = readonly [seconds: number, type: Op['type'], errorKind?: Op['errorKind']];

/** The first fault is healed at second 10, and the second begins at 20. The node has 3 s to recover. */
function recovered(reads: readonly Read[]): readonly [timely: number, late: string | undefined] {
  const ops = reads
    .flatMap(([seconds, type, errorKind]) => {
      const op = { process: seconds, f: 'read', value: null, node: 'n1', timeNs: seconds * 1e9 };
      return [
        { ...op, type: 'invoke' as const },
        { ...op, type, ...(errorKind && { errorKind }) },
      ];
    })
    .map((op, index) => ({ ...op, index }));
  const windows = [5, 20].map((seconds) => {
    const endNs = (seconds + 5) * 1e9;
    return { outcome: 'effective', injectedNs: seconds * 1e9, endNs, healedNs: endNs } as FaultWindow;
  });
  const { timely, late } = earlyRecoveries({ ops, windows, nodes: ['n1'], reads: ['read'], withinMs: 3000 });
  return [timely, late?.node];
}

test.for<[string, Read[], ReturnType<typeof recovered>]>([
  [
    'serves in time',
    [
      [11, 'fail'],
      [12, 'ok'],
    ],
    [1, undefined],
  ],
  ['answers as a follower', [[11, 'fail', 'not-leader']], [1, undefined]],
  [
    'still fails after its time',
    [
      [11, 'fail'],
      [14, 'fail'],
      [15, 'ok'],
    ],
    [0, 'n1'],
  ],
  [
    'is not asked in time',
    [
      [11, 'fail'],
      [15, 'ok'],
    ],
    [0, undefined],
  ],
  [
    'fails under the next fault',
    [
      [11, 'fail'],
      [21, 'fail'],
    ],
    [0, undefined],
  ],
])('a node that %s', ([, reads, expected]) => {
  expect(recovered(reads)).toEqual(expected);
});
