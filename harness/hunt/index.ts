/**
 * `hunt`: draws runs, learns from them, and reports their findings. docs/contributing/search.md explains how.
 *
 * Entry point: `huntSystem`.
 *
 * Invariant: each run follows from its options and its seed, so it can be repeated alone.
 */

export { type FixedOptions, likelyCombinations } from './draws/combinations.ts';
export { type HuntContext, huntSystem } from './hunt-system.ts';
export type { HuntedSystem } from './report/hunt-report.ts';
export { huntScreen } from './report/hunt-screen.ts';
export { nothingTried, triedLines, triedTogether } from './runs/tried.ts';
