import { expect, test } from 'vitest';
import { upgradeCertificate } from './certificate.ts';

test('a certificate gets the fields that it lacks, and loses its steps', () => {
  const stored = { version: 1, addedSettings: ['sync=write'], change: { steps: [] }, changeOver: 'Wait.' };
  expect(upgradeCertificate(stored)).toEqual({
    version: 1,
    model: {},
    addedSettings: ['sync=write'],
    softwareFindings: [],
  });
});
