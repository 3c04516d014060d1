import { expect, test } from 'vitest';
import { BegunLine } from './begun-line.ts';
import { hiddenSecrets } from './hidden-secrets.ts';

const secrets = {
  PASSWORD: { value: 'a-long-password-without-any-digit-in-it', kind: 'rare' },
  PIN: { value: '4711', kind: 'short' },
} as const;

test('a line is held back until it ends', () => {
  const line = new BegunLine(secrets);
  expect([line.add('one\ntw'), line.add('o'), line.add('\nthree'), line.end()]).toEqual([
    'one\n',
    '',
    'two\n',
    'three',
  ]);
});

test('a very long line comes in pieces, and no cut goes through a secret or a character', () => {
  const part = ` ${secrets.PASSWORD.value} password=4711 ${'😀'.repeat(80)}`;
  const start = 'x'.repeat(2 ** 20);
  for (let shift = 0; shift < part.length; shift += 7) {
    const line = new BegunLine(secrets);
    const tail = part.repeat(12) + 'x'.repeat(shift);
    const pieces = [line.add(start + tail).slice(start.length), line.end()];
    expect(pieces.map((piece) => piece !== '' && Buffer.from(piece).toString() === piece)).toEqual([true, true]);
    expect(pieces.map((piece) => hiddenSecrets(piece, secrets)).join('')).toBe(hiddenSecrets(tail, secrets));
  }
});
