import { expect, test } from 'vitest';
import { diskFolders } from './prepare-services.ts';

test('the disk also has the volumes of the image that "data" leaves out', () => {
  expect(diskFolders(['/data/'], ['/data', '/data/wal', '/datalog'])).toEqual(['/data/', '/datalog']);
});
