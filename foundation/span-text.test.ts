import { expect, test } from 'vitest';
import { spanText } from './span-text.ts';

test.each([
  [-5, '0 s'],
  [119_400, '119 s'],
  [185_000, '3 min 5 s'],
  [180_000, '3 min'],
  [1_530_000, '25 min'],
  [7_800_000, '2 h 10 min'],
])('%i ms are %s', (ms, text) => expect(spanText(ms)).toBe(text));
