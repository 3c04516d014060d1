import { textTable } from '#foundation';
import type { QuorumPath } from '#quorums';
import { namesText } from './numbers-in-words.ts';
import { pathNames } from './price.ts';
import { section } from './section.ts';
import type { StoppedPath, ZonesKept } from './zones-kept.ts';

/** A headline for the paths that a zone loss stops; null if no path that survives today would stop. */
export function lostHeadline(kept: ZonesKept | null): string | null {
  if (kept === null || kept.lost.length === 0) return null;
  return `Before you change: ${pathsText(kept.lost)}. With ${todayText(kept)}, this keeps working.`;
}

/** The same paths as an objection to a change, with the nearest setting that loses nothing. */
export function lostText(kept: ZonesKept | null): string | null {
  if (kept === null || kept.lost.length === 0) return null;
  const [largest, second] = kept.zones.toSorted((one, other) => other.nodes.length - one.nodes.length);
  const name = largest?.nodes.length === second?.nodes.length ? null : largest?.name;
  const lost = kept.lost.map(({ path, zone }) => ({ path, zone: zone === name ? `the largest zone (${zone})` : zone }));
  const reason = `${pathsText(lost)}, which keeps working with ${todayText(kept)}`;
  return kept.keeping === null ? reason : `${reason}. The nearest alternative: ${keepingText(kept.keeping)}`;
}

function keepingText({ text, stops }: NonNullable<ZonesKept['keeping']>): string {
  return `${text} keeps everything that works today${stops.length === 0 ? '' : `, but ${pathsText(stops)}`}`;
}

/** A table of the paths that stop with each zone, and the nearest quorums that lose nothing. */
export function zonesText(kept: ZonesKept | null, paths: readonly QuorumPath[]): readonly string[] {
  if (kept === null) return [];
  const { zones, lost, keeping } = kept;
  return section('Loss of one zone', [
    ...textTable([
      ['', ...zones.map(({ name, nodes }) => `${name} (${namesText(nodes)})`)],
      ...paths.map((path) => [
        pathNames[path],
        ...zones.map(({ stops }) => (stops.includes(path) ? 'stops' : 'works')),
      ]),
    ]),
    ...(lost.length === 0 ? [`Everything that works with ${todayText(kept)} still works.`] : []),
    ...(keeping === null ? [] : [`${keepingText(keeping)}.`]),
  ]);
}

function todayText({ today: { text, isAssumed } }: ZonesKept): string {
  return isAssumed ? `majorities (${text})` : `the current quorums (${text})`;
}

/** `the loss of z1 stops the leader change; the loss of z1 or z2 stops the fast path`. */
export function pathsText(stopped: readonly StoppedPath[]): string {
  const byZones = new Map<string, string[]>();
  for (const [path, those] of Map.groupBy(stopped, (one) => one.path)) {
    const zones = those.map(({ zone }) => zone).join(' or ');
    byZones.set(zones, [...(byZones.get(zones) ?? []), `the ${pathNames[path]}`]);
  }
  return [...byZones].map(([zones, names]) => `the loss of ${zones} stops ${names.join(' and ')}`).join('; ');
}
