import { expect, test } from 'vitest';
import { unknownKind } from './unknown-kind.ts';

test('an unknown run is named by the first rule that no other run can make up for', () => {
  const finding = { verdict: 'unknown', sentence: '', exitStatus: 2 } as const;
  const idle = { ...finding, row: 'an action that never succeeded', subject: 'fault:transfer' };
  expect(unknownKind({ findings: [idle, { ...finding, row: 'a log was not searched' }] })).toBe(
    'a log was not searched',
  );
  expect(unknownKind({ findings: [idle] })).toBe('');
});
