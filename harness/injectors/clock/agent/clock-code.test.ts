import { expect, test } from 'vitest';
import { assembledListing, lacksTool } from '#simulator/testing';
import { clockCode, listing } from './clock-code.ts';

test.skipIf(lacksTool('x64', 'as'))('the listing has the bytes of its instructions', () => {
  expect(clockCode.length).toBeGreaterThan(0);
  expect(clockCode.toString('hex')).toBe(assembledListing('x64', listing));
});
