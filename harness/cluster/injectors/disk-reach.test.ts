import { expect, test } from 'vitest';
import { fullReach, withinReach } from './disk-reach.ts';

const seen = { effective: true, healed: false, evidence: 'lost' };

test('a fault of the disk counts only if the disk has files, and no written volume is elsewhere', () => {
  expect(withinReach(seen, fullReach)).toEqual(seen);
  expect(withinReach(seen, { isEmpty: true, spared: [] })).toMatchObject({ isIdle: true });
  expect(withinReach(seen, { isEmpty: false, spared: ['/wal'] })).toMatchObject({ effective: false, evidence: '/wal' });
});
