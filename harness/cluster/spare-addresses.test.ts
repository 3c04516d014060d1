import { expect, test } from 'vitest';
import { SpareAddresses } from './spare-addresses.ts';

test('an address comes again only after all others that are free', () => {
  const spare = new SpareAddresses();
  const next = (...taken: readonly number[]): string =>
    spare.next(
      '10.1.0.0/29',
      taken.map((host) => `10.1.0.${host}`),
    );
  expect([next(5), next(5), next(5), next(5), next(5)].map((address) => address.at(-1))).toEqual([
    '6',
    '4',
    '3',
    '2',
    '6',
  ]);
  expect(() => next(2, 3, 4, 5, 6)).toThrow('needs a free address');
});
