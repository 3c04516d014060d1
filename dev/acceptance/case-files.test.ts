import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { caseFile, caseNamed, caseNames } from './case-files.ts';

test('every case has a file named after it', () => {
  expect(caseNames()).toContain('counterexamples');
  for (const name of caseNames()) expect(existsSync(join(import.meta.dirname, '../..', caseFile(name)))).toBe(true);
});

test('every legacy number still selects a distinct case', () => {
  const numbers = Array.from({ length: 32 }, (_, index) => index + 1).filter(
    (number) => ![10, 13, 15, 23, 24].includes(number),
  );
  const names = numbers.map((number) => caseNamed(String(number)));
  expect(names).not.toContain(null);
  expect(new Set(names).size).toBe(numbers.length);
  expect(caseNamed('25')).toBe('mutants');
});

test.each(['10', '33', 'counter', '1.0', ''])('"%s" selects no case', (unknown) => {
  expect(caseNamed(unknown)).toBeNull();
});
