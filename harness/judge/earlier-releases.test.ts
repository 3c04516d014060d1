import { expect, test } from 'vitest';
import { withExitOfEarlierRelease } from './earlier-releases.ts';

test.each([
  ['exited with status 0', { code: 0 }],
  ['was ended by SIGSEGV', { signal: 'SIGSEGV' }],
  ['is no longer watched: exited with status 1', undefined],
  ['halted', undefined],
])('the stored status "%s" is the exit %j', (status, exit) => {
  expect(withExitOfEarlierRelease({ node: 'n1', status, logTail: '' }).exit).toEqual(exit);
});
