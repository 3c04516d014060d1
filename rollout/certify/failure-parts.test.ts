import { expect, test } from 'vitest';
import type { Trial } from './certificate.ts';
import { failureParts } from './failure-parts.ts';

const failed: Trial = { what: 'kills', command: '', verdict: 'invalid', sentence: 'Lost write' };
const refused: Trial = { what: 'the change in containers', command: '', verdict: 'unknown', sentence: '"add" failed' };

test.each<[readonly Trial[], readonly string[]]>([
  [[refused, refused], ['"add" failed']],
  [[refused, { ...refused, verdict: 'valid' }], []],
])('beside a failed test, the screen says why the change was never made: %#', (others, expected) => {
  const parts = failureParts({ trials: [failed, ...others], controls: [], missing: [], isNotForRaft: false });
  expect(parts.find(({ label }) => label === 'Not proved')?.items).toEqual(expected);
});
