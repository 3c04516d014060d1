import { describe, test } from 'vitest';
import { expectStatus } from '../../cli/testing/declared-checks.ts';

// Both formats and each way of hiding. Without the correct store, a check that is always `unknown` would pass.

describe.for([
  ['yaml leader', 'late'],
  ['yaml digest', 'same'],
  ['yaml localRead', 'same'],
  ['yaml register.cas', 'late'],
  ['yaml actions', 'other'],
  ['yaml members', 'silent'],
  ['yaml claims', 'late'],
  ['module workloads', 'other'],
] as const)('%s', { tags: ['simulator', 'python3'] }, ([name, hiding]) => {
  test('accepts the correct store', () => expectStatus(name, { hasBug: false, hiding: 'none' }, [0]));
  test(`does not pass the bug, hidden as "${hiding}"`, () => expectStatus(name, { hasBug: true, hiding }, [1, 2]));
});
