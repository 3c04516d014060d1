import type { Grudge } from '#interfaces';
import { grudgeEnds, grudgeLinks, without } from './grudge.ts';

const byName = new Intl.Collator('en', { numeric: true }).compare;

/**
 * The cut links of a partition in words. `n1 | n2 n3`: no message crosses the bar, in either direction. Links that are cut in only one
 * direction never get a bar: `n1 receives nothing from n2 n3`.
 */
export function partitionText(grudge: Grudge): string {
  return describePartition(grudge).text;
}

/** `smallerSide`: only if the partition has two sides and no bridge. */
export function describePartition(
  grudge: Grudge,
): Readonly<{ text: string; smallerSide?: readonly string[] | undefined }> {
  const isCut = (from: string, to: string): boolean => grudge[to]?.includes(from) === true;
  const ends = grudgeEnds(grudge).toSorted(byName);
  const links = grudgeLinks(grudge);
  if (links.length === 0) return { text: '' };
  if (!links.every(({ from, to }) => isCut(to, from))) return { text: oneWayText(grudge) };
  const groups = [...Map.groupBy(ends, (node) => sendersText(grudge, node)).values()];
  const isComplete = groups.every((group) => without(ends, group).every((other) => isCut(other, group[0] ?? '')));
  if (!isComplete) {
    const pairs = ends.flatMap((one, at) => ends.slice(at).flatMap((to) => (isCut(one, to) ? `${one} | ${to}` : [])));
    return { text: `cut links: ${pairs.join(', ')}` };
  }
  const sides = groups.toSorted((one, other) => one.length - other.length);
  const bridges = without(Object.keys(grudge), ends).toSorted(byName);
  const text = sides.map((side) => side.join(' ')).join(' | ');
  if (bridges.length > 0) return { text: `${text}, bridged by ${bridges.join(' ')}` };
  return { text, smallerSide: sides.length === 2 ? sides[0] : undefined };
}

function oneWayText(grudge: Grudge): string {
  const receivers = Object.keys(grudge).filter((node) => sendersText(grudge, node) !== '');
  return [...Map.groupBy(receivers.toSorted(byName), (node) => sendersText(grudge, node))]
    .map(
      ([senders, nodes]) => `${nodes.join(' ')} ${nodes.length === 1 ? 'receives' : 'receive'} nothing from ${senders}`,
    )
    .join(', ');
}

function sendersText(grudge: Grudge, node: string): string {
  return (grudge[node] ?? []).toSorted(byName).join(' ');
}
