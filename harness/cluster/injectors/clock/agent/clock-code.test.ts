import { expect, test } from 'vitest';
import { assembledListing } from '#simulator/testing';
import { clockCode, listing } from './clock-code.ts';

test('the listing has the bytes of its instructions', { tags: ['gcc-x64'] }, () => {
  expect(clockCode.length).toBeGreaterThan(0);
  expect(clockCode.toString('hex')).toBe(assembledListing('x64', listing));
});
