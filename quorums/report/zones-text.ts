import { type AnswerPart, shellQuoted, textTable } from '#foundation';
import type { WriteCase } from '#quorums';
import { namesText } from './numbers-in-words.ts';
import { pathNames } from './price.ts';
import { withAnd } from './rolling-change.ts';
import { section } from './section.ts';
import { shownCases, writeNames } from './writes-in-words.ts';
import { lossCount, type ZoneLosses, type ZonesKept } from './zones-kept.ts';

/** A headline for the paths that a zone loss stops; null if no path that survives today would stop. */
export function lostHeadline(kept: ZonesKept | null): string | null {
  if (kept === null || lossCount(kept) === 0) return null;
  return `Before you change: ${lossesText(kept)}. With ${todayText(kept)}, this keeps working.`;
}

/** The same paths as an objection to a change, with the nearest setting that loses nothing. */
export function lostText(kept: ZonesKept | null): string | null {
  if (kept === null || lossCount(kept) === 0) return null;
  const [largest, second] = kept.zones.toSorted((one, other) => other.nodes.length - one.nodes.length);
  const name = largest?.nodes.length === second?.nodes.length ? null : largest?.name;
  const lost = lossesText(kept, (zone) => (zone === name ? `the largest zone (${zone})` : zone));
  const reason = `${lost}, which keeps working with ${todayText(kept)}`;
  if (kept.otherRemoval !== undefined) return `${reason}. ${removalText(kept.otherRemoval)}`;
  return kept.keeping === null ? reason : `${reason}. The nearest alternative: ${keepingText(kept.keeping)}`;
}

function removalText({ removed, system }: NonNullable<ZonesKept['otherRemoval']>): string {
  return `To keep that, remove ${withAnd(removed)} instead. Those quorums are ${shellQuoted(JSON.stringify(system))}`;
}

function keepingText({ text, isNotForRaft, stops }: NonNullable<ZonesKept['keeping']>): string {
  return `${text}${isNotForRaft ? ' (not for Raft)' : ''} keeps everything that works today${stops.length === 0 ? '' : `, but ${lossesText({ lost: stops, lostWrites: [] })}`}`;
}

/** A table of the writes that stop with each zone, and the nearest quorums that lose nothing. */
export function zonesText(kept: ZonesKept | null): readonly string[] {
  return kept === null ? [] : section('Loss of one zone', zoneLines(kept, shownCases(kept.hasFastRounds)));
}

/** The same for a screen, with ordinary writes only. */
export function zonesPart(kept: ZonesKept | null): AnswerPart {
  return { label: 'Zone lost', items: kept === null ? [] : zoneLines(kept, shownCases(false)) };
}

function zoneLines(kept: ZonesKept, cases: readonly WriteCase[]): readonly string[] {
  const { zones, hasFastRounds, keeping, otherRemoval } = kept;
  const row = (name: string, isStopped: (zone: ZonesKept['zones'][number]) => boolean): readonly string[] => [
    name,
    ...zones.map((zone) => (isStopped(zone) ? 'stops' : 'works')),
  ];
  return [
    ...textTable([
      ['', ...zones.map(({ name, nodes }) => `${name} (${namesText(nodes)})`)],
      ...cases.map((one) => row(writeNames[one], ({ stopsWrites }) => stopsWrites.includes(one))),
      ...(hasFastRounds ? [row(pathNames.fast, ({ stops }) => stops.includes('fast'))] : []),
    ]),
    ...(lossCount(kept) === 0 ? [`Everything that works with ${todayText(kept)} still works.`] : []),
    ...(keeping === null ? [] : [`${keepingText(keeping)}.`]),
    ...(otherRemoval === undefined
      ? []
      : [`Removing ${withAnd(otherRemoval.removed)} instead keeps everything that works today.`]),
  ];
}

function todayText({ today: { text, isAssumed } }: ZonesKept): string {
  return isAssumed ? `majorities (${text})` : `the current quorums (${text})`;
}

/** `the loss of z1 stops writes and the leader change; the loss of z1 or z2 stops the fast path`. */
export function lossesText({ lost, lostWrites }: ZoneLosses, zoneText = (zone: string): string => zone): string {
  const stopped = [
    ...lostWrites.map(({ zone, isRevisionEnough }) => ({
      zone,
      name: isRevisionEnough ? 'writes without revised recovery' : 'writes',
    })),
    ...lost.map(({ path, zone }) => ({ zone, name: `the ${pathNames[path]}` })),
  ];
  const byZones = new Map<string, string[]>();
  for (const [name, those] of Map.groupBy(stopped, (one) => one.name)) {
    const zones = those.map(({ zone }) => zoneText(zone)).join(' or ');
    byZones.set(zones, [...(byZones.get(zones) ?? []), name]);
  }
  return [...byZones].map(([zones, names]) => `the loss of ${zones} stops ${names.join(' and ')}`).join('; ');
}
