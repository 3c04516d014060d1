import { expect, test } from 'vitest';
import { isPreparing } from './new-change.ts';

test.each([
  [[['initdb'], ['/bin/sh', '-c', 'initdb && exec server']], true],
  [[['initdb'], ['sh', 'start.sh']], true],
  [[['initdb'], ['sh', 'start.sh'], ['/bin/sh', '-c', 'sh start.sh']], true],
  [[['/bin/sh', '-c', 'echo 1 >id; server']], true],
  [[['server'], ['/bin/sh', '-c', 'sh start.sh']], false],
  [[['cp'], ['sh', 'archive.sh'], ['server']], false],
])('%j only prepares the data: %s', (lineage, expected) => {
  expect(isPreparing(lineage)).toBe(expected);
});
