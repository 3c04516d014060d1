import { expect, test } from 'vitest';
import { places } from '#simulator';
import { upgradeSimulation } from '#upgrade';
import { cleanedRecord } from './cleaned-record.ts';

test('of the listed folders, an exported record keeps only the project and those above it', () => {
  const kept = { [`${places.project}/`]: '1', [`${places.aboveProject}/`]: '2' };
  const listings = { ...kept, '/srv/customer/': '3', [`${places.home}/clients/`]: '4' };
  const record = upgradeSimulation({ files: {}, variables: {}, machine: {}, listings });
  expect(cleanedRecord(record, (text) => text).listings).toEqual(kept);
});
