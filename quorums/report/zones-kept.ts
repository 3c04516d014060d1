import {
  type CardinalitySystem,
  majority,
  majorityOf,
  nodeNames,
  type QuorumPath,
  type QuorumSystem,
  safeSettings,
  settingText,
  stoppedWithout,
  systemJson,
  systemText,
  usesFastRounds,
  type WriteCase,
  type WriteNeeds,
  whyUnsettable,
  writesStoppedWithout,
  type Zone,
} from '#quorums';
import { type Circumstances, writeNeeds } from './circumstances.ts';
import { isAdvisable, isNotForRaft } from './for-raft.ts';
import { otherMembers } from './other-members.ts';

/** A path that stops while a zone is down. */
export type StoppedPath = Readonly<{ path: QuorumPath; zone: string }>;

/** Writes that stop while a zone is down, even if the leader lives. `isRevisionEnough`: they go on with the revised recovery. */
export type StoppedWrites = Readonly<{ zone: string; isRevisionEnough: boolean }>;

/** The paths and the writes that survive a zone loss today but would stop. */
export type ZoneLosses = Readonly<{ lost: readonly StoppedPath[]; lostWrites: readonly StoppedWrites[] }>;

/** The effect of losing one zone, compared with the current quorums. */
export type ZonesKept = ZoneLosses &
  Readonly<{
    hasFastRounds: boolean;
    zones: readonly Readonly<{
      name: string;
      nodes: readonly string[];
      stops: readonly QuorumPath[];
      stopsWrites: readonly WriteCase[];
    }>[];
    /** The baseline. `isAssumed`: none was given, so the majorities of classic Paxos are used. */
    today: Readonly<{ text: string; isAssumed: boolean }>;
    /** The nearest safe sizes that lose nothing, and the paths that stop with them; null: nothing is lost, or there are none. */
    keeping: Readonly<{ system: object; text: string; isNotForRaft: boolean; stops: readonly StoppedPath[] }> | null;
    /** The members to remove instead, and the majority of the rest, which loses nothing. Absent: nothing is lost, or there are none. */
    otherRemoval?: Readonly<{ removed: readonly string[]; system: object }>;
  }>;

/** Null if no zones are known. @throws QuorumSettingError for an invalid system */
export function zonesKept(system: QuorumSystem, circumstances: Circumstances): ZonesKept | null {
  const zones = zonesOf(system, circumstances);
  if (zones === null) return null;
  const today = todayOf(system, circumstances);
  const needs = writeNeeds(circumstances);
  const losses = zoneLosses(system, today, zones, needs);
  const ownZones = zones
    .map(({ name, nodes }) => ({ name, nodes: nodes.filter((node) => nodeNames(system).includes(node)) }))
    .filter(({ nodes }) => nodes.length > 0);
  return {
    hasFastRounds: usesFastRounds(system),
    zones: ownZones.map((zone) => ({
      ...zone,
      stops: stoppedWithout(system, zone),
      stopsWrites: writesStoppedWithout(system, zone, needs),
    })),
    today: {
      text:
        circumstances.today === null
          ? settingText({ ...majority(nodeNames(today).length), fast: null })
          : systemText(today),
      isAssumed: circumstances.today === null,
    },
    ...losses,
    keeping:
      lossCount(losses) === 0 || system.kind !== 'cardinality'
        ? null
        : nearestThatKeeps(system, today, zones, circumstances),
    ...(lossCount(losses) > 0 && otherRemoval(system, today, zones)),
  };
}

/** The zones from the circumstances, or else the system's own. */
export function zonesOf(system: QuorumSystem, { zones }: Circumstances): readonly Zone[] | null {
  return zones ?? (system.kind === 'zones' ? system.zones : null);
}

/** The quorums with which others are compared. Unless they are given, they are the majorities of the nodes that vote. */
export function todayOf(system: QuorumSystem, { today }: Circumstances): QuorumSystem {
  const observers = system.kind === 'groups' ? system.observers : [];
  return today ?? majorityOf(nodeNames(system).filter((node) => !observers.includes(node)));
}

/** What survives a zone loss with the quorums of `today`, but not with those of `system`. */
export function zoneLosses(
  system: QuorumSystem,
  today: QuorumSystem,
  zones: readonly Zone[],
  needs: WriteNeeds = {},
): ZoneLosses {
  return {
    lost: lostPaths(system, today, zones),
    lostWrites: needs.repeatsPhase1 === true ? [] : lostWrites(system, today, zones),
  };
}

/** 0 if nothing is lost. */
export function lossCount(losses: ZoneLosses): number {
  return losses.lost.length + losses.lostWrites.length;
}

/** New fast rounds can stop writes although no path of today is lost, because the leader cannot leave them. */
function lostWrites(system: QuorumSystem, today: QuorumSystem, zones: readonly Zone[]): readonly StoppedWrites[] {
  return zones.flatMap((zone) => {
    const stops = writesStoppedWithout(system, zone);
    const isLost = stops.includes('leaderAlive') && !writesStoppedWithout(today, zone).includes('leaderAlive');
    return isLost ? [{ zone: zone.name, isRevisionEnough: !stops.includes('leaderAliveRevised') }] : [];
  });
}

function lostPaths(system: QuorumSystem, today: QuorumSystem, zones: readonly Zone[]): readonly StoppedPath[] {
  return zones.flatMap((zone) => {
    const stopsToday = stoppedWithout(today, zone);
    return stoppedWithout(system, zone)
      .filter((path) => isPathOf(path, today) && !stopsToday.includes(path))
      .map((path) => ({ path, zone: zone.name }));
  });
}

function isPathOf(path: QuorumPath, system: QuorumSystem): boolean {
  return path === 'classic' || path === 'leaderChange' || usesFastRounds(system);
}

function otherRemoval(
  system: QuorumSystem,
  today: QuorumSystem,
  zones: readonly Zone[],
): Pick<ZonesKept, 'otherRemoval'> {
  if (whyUnsettable(system, { settable: 'members' }) !== null) return {};
  const members = otherMembers(system, today, zones);
  const other = majorityOf(members);
  const removed = nodeNames(today).filter((node) => !members.includes(node));
  if (removed.length === 0 || lossCount(zoneLosses(other, today, zones)) > 0) return {};
  return { otherRemoval: { removed, system: systemJson(other) } };
}

function nearestThatKeeps(
  system: CardinalitySystem,
  today: QuorumSystem,
  zones: readonly Zone[],
  circumstances: Circumstances,
): ZonesKept['keeping'] {
  const { model } = circumstances;
  const needs = writeNeeds(circumstances);
  const distance = ({ phase1, classic, fast }: CardinalitySystem): number =>
    Math.abs(phase1 - system.phase1) + Math.abs(classic - system.classic) + Math.abs((fast ?? 0) - (system.fast ?? 0));
  const [nearest] = safeSettings(system.nodes)
    .map(
      (setting): CardinalitySystem => ({
        kind: 'cardinality',
        ...setting,
        ...(system.fast === null && { fast: null }),
      }),
    )
    .filter((candidate) => isAdvisable(candidate, model) && lossCount(zoneLosses(candidate, today, zones, needs)) === 0)
    .toSorted((one, other) => distance(one) - distance(other));
  if (nearest === undefined) return null;
  const stops = zones.flatMap((zone) =>
    stoppedWithout(nearest, zone).map((path): StoppedPath => ({ path, zone: zone.name })),
  );
  return { system: systemJson(nearest), text: systemText(nearest), isNotForRaft: isNotForRaft(nearest, model), stops };
}
