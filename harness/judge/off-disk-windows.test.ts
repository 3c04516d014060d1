import { expect, test } from 'vitest';
import type { WindowFault } from '#interfaces';
import { offDiskDoubt } from './off-disk-windows.ts';

const log = { node: 'n1', path: '/shared/log', volume: '/shared', isState: false };
const power = { kind: 'power', nodes: ['n1'] } as const;

test.each<[WindowFault, boolean, boolean]>([
  [power, true, true],
  [power, false, false],
  [{ kind: 'overlap', faults: [{ kind: 'pause', nodes: ['n2'] }, power] }, true, true],
  [{ kind: 'disk', variant: 'full', nodes: ['n1'] }, false, true],
  [{ kind: 'power', nodes: ['n2'] }, true, false],
  [{ kind: 'kill', nodes: ['n1'] }, true, false],
])('%j, with state outside the disk of n1 (%s), is in doubt: %s', (fault, isState, isInDoubt) => {
  expect(offDiskDoubt({ fault, outcome: 'effective' }, [{ ...log, isState }])?.includes('/shared') === true).toBe(
    isInDoubt,
  );
});

test('scenes are in doubt only if the node with state outside its disk has lost its power', () => {
  const window = { fault: { kind: 'quorum', variant: 'scenes', stages: [] }, outcome: 'effective' } as const;
  const doubts = ['n1', 'n2'].map((node) =>
    offDiskDoubt({ ...window, powerless: [node] }, [{ ...log, isState: true }]),
  );
  expect(doubts).toEqual([expect.stringContaining('/shared'), null]);
});
