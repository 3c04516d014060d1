import { expect, test } from 'vitest';
import { hiddenSecrets } from './hidden-secrets.ts';

test('secrets are replaced by their names, longest first', () => {
  const secrets = { USER_KEY: 'abc', PASSWORD: 'abc$&def' };
  expect(hiddenSecrets('login abc with abc$&def', secrets)).toBe('login [USER_KEY] with [PASSWORD]');
});

test('individual lines of a secret are also hidden', () => {
  expect(hiddenSecrets('read line two.', { KEY: 'line one\nline two\n' })).toMatch(/^read ?\[KEY\]\.$/);
});

test('an empty secret hides nothing', () => {
  expect(hiddenSecrets('text', { NONE: '' })).toBe('text');
});

const token = 'p@ss w/rd+"ü"!?>>~0123456789';

test.each([
  ['URL-encoded', encodeURIComponent(token)],
  ['in a form', new URLSearchParams({ a: token }).toString().slice(2)],
  ['escaped for JSON', JSON.stringify(token).slice(1, -1)],
  ['in base64', Buffer.from(token).toString('base64')],
  ['in base64, then URL-encoded', encodeURIComponent(Buffer.from(token).toString('base64'))],
  ['cut short', token.slice(0, 14)],
  ['without its beginning', token.slice(9)],
])('a secret is hidden %s', (_how, form) => {
  expect(hiddenSecrets(`<${form}>`, { TOKEN: token })).toBe('<[TOKEN]>');
});

test.each(['u:', 'us:', 'use:'])('a secret is hidden in the base64 of a longer text: %s', (user) => {
  const header = Buffer.from(`${user}${token}`).toString('base64');
  expect(hiddenSecrets(header, { TOKEN: token })).toMatch(/^.{1,6}\[TOKEN\].{0,3}$/);
});

test.each(['k9?', 'k9?x', 'k9?x~', 'k9?x~T', 'k9?x~T2'])(
  'the short secret %s is hidden in the base64 of user:secret',
  (PIN) => {
    for (const user of ['u', 'us', 'use']) {
      for (const encoding of ['base64', 'base64url'] as const) {
        const header = Buffer.from(`${user}:${PIN}`).toString(encoding);
        expect(hiddenSecrets(header, { PIN })).toMatch(/^.{1,6}\[PIN\].{0,3}$/);
      }
    }
  },
);

test.each([
  ['hexadecimal digits', Buffer.from('Op<en>/ses&ame').toString('hex')],
  ['capital hexadecimal digits', Buffer.from('Op<en>/ses&ame').toString('hex').toUpperCase()],
  ['XML', 'Op&lt;en&gt;/ses&amp;ame'],
  ['a URL with small letters', 'Op%3cen%3e%2fses%26ame'],
  ['UTF-16', 'Op<en>/ses&ame'.replaceAll(/.(?!$)/g, '$&\0')],
])('a secret is hidden in %s', (_, form) => {
  const value = 'Op<en>/ses&ame';
  for (const secret of [value, { value, kind: 'rare' } as const])
    expect(hiddenSecrets(`got ${form}.`, { PASSWORD: secret })).toBe('got [PASSWORD].');
});
