/**
 * The types between the folders: systems, clusters, clients, faults and audits.
 *
 * Entry point: system.ts for a system under test, and cluster.ts for its running nodes.
 *
 * Invariant: it has only types, so importing it runs no code.
 */

export type { QuorumFamily, QuorumSystem } from '#quorums';
export type * from './action.ts';
export type * from './append-options.ts';
export type * from './audit.ts';
export type * from './call-faults.ts';
export type * from './capability.ts';
export type * from './client.ts';
export type * from './clock.ts';
export type * from './cluster.ts';
export type * from './costs.ts';
export type * from './custom-fault.ts';
export type * from './cuttable-links.ts';
export type * from './demand.ts';
export type * from './environment.ts';
export type * from './exchange.ts';
export type * from './fault-injector.ts';
export type { CheckAttempts, CheckTest, CommandEnd, FinalCheckRequest, SeenFinalCheck } from './final-check.ts';
export type * from './generator.ts';
export type { HuntOffer } from './hunt-offer.ts';
export type { DialInside, InnerLine, LineListener } from './inner-line.ts';
export type * from './interference.ts';
export type { KnownBug } from './known-bug.ts';
export type * from './line-router.ts';
export type * from './message-gate.ts';
export type * from './outage.ts';
export type * from './place.ts';
export type * from './promised-times.ts';
export type * from './quorum-control.ts';
export type * from './recorder.ts';
export type * from './rng.ts';
export type * from './role.ts';
export type * from './services.ts';
export type * from './steering.ts';
export type * from './system.ts';
export type * from './system-profile.ts';
export type * from './workload-definition.ts';
