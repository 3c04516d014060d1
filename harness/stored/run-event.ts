import type { Op } from '#checker';
import type { StartStage } from '#foundation';
import type { StatusReport } from '#interfaces';

/** The phases of a run, in order. */
export const runPhases = ['start', 'workload', 'heal', 'final reads', 'collect', 'judge'] as const;
export type RunPhase = (typeof runPhases)[number];

/** Progress of a run, for display. */
export type RunEvent =
  | Readonly<{ kind: 'opened'; directory: string }>
  | Readonly<{ kind: 'phase'; phase: RunPhase }>
  | Readonly<{ kind: 'stage'; stage: StartStage; detail: string }>
  | Readonly<{ kind: 'op'; op: Op }>
  | Readonly<{ kind: 'status'; reports: readonly StatusReport[] }>;
