import type { ProcessIdentity } from '#foundation';
import type { CallRule, RuleHits } from '#interfaces';

/** `arm`: traces `processes` and all their descendants. Paths below `directory` are reported relative to it. */
export type TracerQuestion =
  | Readonly<{ kind: 'arm'; rules: readonly CallRule[]; processes: readonly ProcessIdentity[]; directory: string }>
  | Readonly<{ kind: 'disarm' | 'state' }>;

/** `isPaused`: a signal has stopped the node. */
export type TracerState = Readonly<{ hits: readonly RuleHits[]; isPaused: boolean }>;

/** The tracer answers each question once, in order. */
export type TracerAnswer = TracerState | Readonly<{ error: string }>;
