import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { recoveryReporters } from './recovery-reporters.ts';

const quorums = cardinalityFamily({ nodes: 5, phase1: 3, classic: 3, fast: 4 });

test.each([
  ['are as few as form a phase-1 quorum, without the coordinator', 0b11111, 0, 0b01110],
  ['are among the nodes that answer', 0b11010, 4, 0b11010],
  ['are any phase-1 quorum if too few answer', 0b00011, 1, 0b01101],
])('the nodes whose votes acceptors use to recover a collision %s', (_what, answering, coordinator, reporters) => {
  expect(recoveryReporters(answering, quorums, coordinator)).toBe(reporters);
});
