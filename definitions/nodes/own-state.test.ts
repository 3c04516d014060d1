import { expect, test } from 'vitest';
import { valueIn } from '../yaml/answer-part.ts';
import { digestOf } from './own-state.ts';

test.each(['18112728768964226679', '"18112728768964226679"'])('the hash %s keeps all its digits', (text) => {
  const hash = valueIn({ status: 200, headers: {}, body: `{"hash":${text}}` }, { path: ['hash'], isBase64: false });
  expect(digestOf({ applied: 1, hash }, {}).digest).toBe('18112728768964226679');
});

test('a hash that a client has rounded is refused', () => {
  expect(() => digestOf({ applied: 1, hash: 2 ** 63 }, {})).toThrow('has lost digits');
});
