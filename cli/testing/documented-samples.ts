import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExpectStatic } from 'vitest';
import { unwrapped } from '#foundation';
import { missingLine } from './documented-output.ts';
import { type Printout, renewedPage } from './documented-renewal.ts';

/** `npm run docs:samples` sets this to `tested`, or to `all` for the blocks marked `not run` too. Null: samples are only compared. */
export const renewal: string | null = process.env['RENEW_SAMPLES'] ?? null;

/** Reports a sample that was not printed, unless it is about to be renewed. */
export function expectSample({ script, printed }: Printout, expect: ExpectStatic): void {
  if (renewal !== null) return;
  const sample = script.output ?? '';
  // Other numbers can move the place at which a long sentence is wrapped.
  const line = missingLine(unwrapped(sample), unwrapped(printed), script.numbers);
  expect.soft(line, `${script.place} shows a line that is not in:\n${printed}\n`).toBeNull();
}

/** Writes the samples of a page, if `npm run docs:samples` has asked for that. */
export function renewSamples(page: string, printouts: readonly Printout[]): void {
  if (renewal === null) return;
  const path = join(import.meta.dirname, '../..', page);
  writeFileSync(path, renewedPage(readFileSync(path, 'utf8'), printouts));
}
