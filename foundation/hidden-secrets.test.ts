import { expect, test } from 'vitest';
import { hiddenSecrets } from './hidden-secrets.ts';

test('secrets are replaced by their names, longest first', () => {
  const secrets = { USER_KEY: 'abc', PASSWORD: 'abc$&def' };
  expect(hiddenSecrets('login abc with abc$&def', secrets)).toBe('login [USER_KEY] with [PASSWORD]');
});

test('individual lines of a secret are also hidden', () => {
  expect(hiddenSecrets('read line two.', { KEY: 'line one\nline two\n' })).toBe('read [KEY].');
});

test('an empty secret hides nothing', () => {
  expect(hiddenSecrets('text', { NONE: '' })).toBe('text');
});
