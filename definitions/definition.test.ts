import { expect, test } from 'vitest';
import { NotConnected } from './definition.ts';

test('a definite failure has its cause but no stack trace, and later errors keep theirs', () => {
  const failure = new NotConnected('refused', { cause: 'closed' });
  expect(failure).toMatchObject({ name: 'DefiniteFailure', message: 'refused', cause: 'closed', isSent: false });
  expect(failure.stack).not.toContain('definition.test.ts');
  expect(new Error('other').stack).toContain('definition.test.ts');
});
