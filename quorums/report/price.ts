import {
  availability,
  availabilityOfWrites,
  type CrashTolerance,
  collisionProbability,
  crashTolerance,
  expectedLatencies,
  expectedWaitingTimes,
  type Latency,
  type MessageCosts,
  membersOf,
  messageCosts,
  nodeNames,
  nodeSetOf,
  type QuorumPath,
  type QuorumSystem,
  stoppedWithout,
  type WriteCase,
  writesStoppedWithout,
  writesSurvive,
} from '#quorums';
import { type Circumstances, writeNeeds } from './circumstances.ts';
import { geographyOf } from './delay-table.ts';
import { pathsByPhases } from './price-by-phases.ts';
import { zonesOf } from './zones-kept.ts';

/** The fault tolerance of writes or of one path. Unless stated otherwise, null means that a value is too expensive to compute. */
export type Survival = Readonly<{
  /** Number of crashes that it survives in the worst case. */
  crashesSurvived: number | null;
  /** A smallest set of nodes whose crash stops it. */
  stoppedBy: readonly string[] | null;
  /** Whether it survives the loss of any one zone; null: no zones are known. */
  survivesAnyZone: boolean | null;
  /** The probability that enough nodes are up. */
  available: number | null;
}>;

/** The costs and the fault tolerance of one path by itself. Writes need several paths, so they may survive fewer crashes. */
export type PathPrice = Survival &
  Readonly<{
    costs: MessageCosts;
    /** Average time until the quorum has answered, in mean reply times of a node. */
    waiting: number | null;
    /** Null: the delays between nodes are unknown. */
    latency: Latency | null;
  }>;

/** The costs and the fault tolerance of a system, by path; null if the path exists only with fast rounds. */
export type Price = Readonly<{
  circumstances: Readonly<{ failure: number; zoneFailure: number | null; leader: string }>;
  writes: Readonly<Record<WriteCase, Survival>>;
  paths: Readonly<Record<QuorumPath, PathPrice | null>>;
  /** Probability that two simultaneous proposals collide; null without fast rounds, or if too expensive to compute. */
  collisionProbability: number | null;
}>;

/** The paths, in the order of the tables. */
export const quorumPaths: readonly QuorumPath[] = ['fast', 'classic', 'leaderChange', 'collisionRecovery'];

/** The names of the paths in reports. */
export const pathNames: Readonly<Record<QuorumPath, string>> = {
  fast: 'fast path',
  classic: 'classic path',
  leaderChange: 'leader change',
  collisionRecovery: 'collision recovery',
};

/**
 * The costs of a system, safe or not.
 * @throws UsageError when the delays do not fit the nodes
 */
export function priceOf(system: QuorumSystem, circumstances: Circumstances): Price {
  const { failure, zoneFailure, delays, protocol } = circumstances;
  const nodes = nodeNames(system);
  const zones = system.kind === 'zones' && zoneFailure !== null ? system.zones : [];
  const geography = delays === null ? null : geographyOf(nodes, delays);
  const leader = geography?.leader ?? 0;
  const crashes = crashTolerance(system);
  const probabilities = {
    nodes: nodes.map(() => failure),
    zones: zones.map((zone) => ({ nodes: nodeSetOf(zone.nodes, nodes), probability: zoneFailure ?? 0 })),
  };
  const available = availability(system, probabilities);
  const costs = messageCosts(system, leader);
  const waiting = expectedWaitingTimes(system, leader);
  const latencies = geography === null ? null : expectedLatencies(system, geography);
  const knownZones = zonesOf(system, circumstances);
  const stops = knownZones?.map((zone) => stoppedWithout(system, zone));
  const crashesOf = (tolerance: CrashTolerance | null): Pick<Survival, 'crashesSurvived' | 'stoppedBy'> => ({
    crashesSurvived: tolerance?.survived ?? null,
    stoppedBy: tolerance === null ? null : membersOf(tolerance.blockedBy, nodes),
  });
  const priceOfPath = (path: QuorumPath): PathPrice | null => {
    const pathCosts = costs[path];
    if (pathCosts === null) return null;
    return {
      ...crashesOf(crashes[path]),
      survivesAnyZone: stops?.every((paths) => !paths.includes(path)) ?? null,
      available: available[path],
      costs: pathCosts,
      waiting: waiting[path],
      latency: latencies?.[path] ?? null,
    };
  };
  const needs = writeNeeds(circumstances);
  const writeCrashes = writesSurvive(system, needs);
  const writesAvailable = availabilityOfWrites(system, probabilities, needs);
  const writeStops = knownZones?.flatMap((zone) => writesStoppedWithout(system, zone, needs));
  const survivalOf = (writeCase: WriteCase): Survival => ({
    ...crashesOf(writeCrashes[writeCase]),
    survivesAnyZone: writeStops === undefined ? null : !writeStops.includes(writeCase),
    available: writesAvailable[writeCase],
  });
  const paths = {
    fast: priceOfPath('fast'),
    classic: priceOfPath('classic'),
    leaderChange: priceOfPath('leaderChange'),
    collisionRecovery: priceOfPath('collisionRecovery'),
  };
  return {
    circumstances: { failure, zoneFailure, leader: nodes[leader] ?? '' },
    writes: {
      leaderCrashed: survivalOf('leaderCrashed'),
      leaderAlive: survivalOf('leaderAlive'),
      leaderAliveRevised: survivalOf('leaderAliveRevised'),
      classicRound: survivalOf('classicRound'),
    },
    paths:
      protocol === undefined
        ? paths
        : pathsByPhases(paths, protocol, { system, geography, available: writesAvailable.leaderCrashed }),
    collisionProbability: collisionProbability(system),
  };
}
