/**
 * `ballotproof/system`: how users describe their own system. Other folders import more of it through internal.ts.
 *
 * Entry point: `defineSystem`.
 *
 * Invariant: YAML files and modules pass the same schema, so they get the same errors.
 */

export type {
  Action,
  ActionTools,
  ClusterNode,
  CustomFault,
  LocalNode,
  Members,
  NodeControl,
  Rng,
  StartOccasion,
} from '#interfaces';
export type {
  HeldKeys,
  KeyRange,
  LeaseAnswer,
  LeaseGrant,
  LeaseRequest,
  RangeAnswer,
  RangeEntry,
  RangeRequest,
} from '#workloads';
export type { Claim } from './claims/claim.ts';
export { type WatchClient, type WatchEvent, watchSession } from './clients/watch-session.ts';
export {
  DefiniteFailure,
  defineFault,
  defineSystem,
  type Load,
  type RoleDefinition,
  type Session,
  type Settings,
  type StateHash,
  type SystemDefinition,
} from './definition.ts';
export { defineWorkload, type HistoryJudge, type Operation, type WorkloadDefinition } from './workload-definition.ts';
