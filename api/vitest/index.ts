/**
 * `ballotproof/vitest`: matchers for the tests of other projects. docs/library.md describes it.
 *
 * Entry point: importing this file, which registers the matchers.
 *
 * Invariant: a matcher passes only on the verdict that it names, and never on `unknown`.
 */

import { expect } from 'vitest';
import { type HistoryMatchers, historyMatchers } from './history-matchers.ts';

export type { HistoryMatchers } from './history-matchers.ts';
export { retest, type TortureOptions, torture } from './torture.ts';

// Vitest's `Matchers` has other type parameters in each major version. These two interfaces have none.
declare global {
  namespace Chai {
    interface Assertion extends HistoryMatchers<void> {}
  }
}
declare module 'vitest' {
  interface AsymmetricMatchersContaining extends HistoryMatchers<unknown> {}
}

expect.extend(historyMatchers);
