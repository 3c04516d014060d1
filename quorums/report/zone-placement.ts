import { nodeNames, type QuorumSystem, systemText, writesStoppedWithout, type Zone } from '#quorums';
import { countOf } from './numbers-in-words.ts';

/** What the loss of one zone does to the recommended setting, and how to survive it. */
export type ZonePlacement = Readonly<{
  /** The number of zones that were given. */
  zones: number;
  /** The zones whose loss stops writes, if the leader may be among their nodes. */
  stopping: readonly string[];
  /**
   * The nodes in each zone, and the best setting whose writes then survive the loss of any one zone. It has as few more zones as possible.
   * Null: the given placement survives, or none does.
   */
  better: Readonly<{ sizes: readonly number[]; setting: string }> | null;
}>;

/** `settings`: sizes for the same nodes, the recommended ones first. */
export function zonePlacement(
  settings: readonly [QuorumSystem, ...QuorumSystem[]],
  zones: readonly Zone[],
): ZonePlacement {
  const nodes = nodeNames(settings[0]);
  const stopping = stoppingZones(settings[0], zones);
  const known = { zones: zones.length, stopping };
  if (stopping.length === 0) return { ...known, better: null };
  // With sizes only the largest zone counts, and an even spread makes that as small as it can be.
  for (let count = Math.min(zones.length, nodes.length); count <= nodes.length; count += 1) {
    const sizes = Array.from({ length: count }, (_, place) => Math.ceil((nodes.length - place) / count));
    const largest = { name: '', nodes: nodes.slice(0, sizes[0]) };
    const setting = settings.find((one) => stoppingZones(one, [largest]).length === 0);
    if (setting !== undefined) return { ...known, better: { sizes, setting: systemText(setting) } };
  }
  return { ...known, better: null };
}

/** The names of the zones whose loss stops the writes of `system`, if the leader may be among their nodes. */
export function stoppingZones(system: QuorumSystem, zones: readonly Zone[]): readonly string[] {
  return zones.filter((zone) => writesStoppedWithout(system, zone).includes('leaderCrashed')).map(({ name }) => name);
}

/** The sentences of `quorum list`. `recommended`: the text of its first setting. */
export function placementLines(
  { zones, stopping, better }: ZonePlacement,
  { nodes, recommended }: Readonly<{ nodes: number; recommended: string }>,
): readonly string[] {
  if (stopping.length === 0) return ['With it, writes survive the loss of any one zone.'];
  const stops = `With it, the loss of ${stopping.join(' or ')} stops writes.`;
  const none = `No placement of ${countOf(nodes, 'node')}`;
  if (better === null) return [stops, `${none} survives the loss of its largest zone. That takes 3 nodes in 3 zones.`];
  const setting = better.setting === recommended ? '' : ` and ${better.setting}`;
  const advice = `--zones ${better.sizes.join()}${setting}`;
  if (better.sizes.length <= zones)
    return [stops, `To survive the loss of any one zone, place the nodes as ${advice}.`];
  return [
    stops,
    `${none} in ${countOf(zones, 'zone')} survives the loss of the largest one, with a majority or with other sizes.`,
    `To survive the loss of any one zone, place the nodes in ${better.sizes.length} zones: ${advice}.`,
  ];
}
