import { expect, test } from 'vitest';
import { upgradeCertificate } from './certificate.ts';

test('a certificate gets the fields that it lacks, and loses its steps', () => {
  const lists = { missing: ['no time'], notCovered: ['Real nodes.'] };
  const entry = { why: '', shown: 0, excuses: [] };
  const stored = {
    version: 1,
    addedSettings: ['sync=write'],
    ...lists,
    unplayedScenes: 'No scenes.',
    change: { steps: [] },
    changeOver: 'Wait.',
  };
  expect(upgradeCertificate(stored)).toEqual({
    version: 1,
    identity: null,
    gain: null,
    clusters: [],
    model: {},
    addedSettings: ['sync=write'],
    softwareFindings: [],
    ...lists,
    account: {
      tested: [],
      missing: [
        { ...entry, subject: 'part:no time', isRequired: true },
        { ...entry, subject: 'part:No scenes.', isRequired: false },
        { ...entry, subject: 'part:Real nodes.', isRequired: false },
      ],
    },
  });
});
