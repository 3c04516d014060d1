import type { RunContext } from '#interfaces';
import type { Link } from '#nemesis';

/** The additional delay of each message on a link between nodes, in milliseconds. */
export type LinkDelays = (link: Link) => number;

export const noDelays: LinkDelays = () => 0;

/** The delays that a run asks for; `noDelays`: none. */
export function linkDelays(
  nodes: readonly string[],
  { linkDelayMs = 0, linkDelaysMs }: Pick<RunContext, 'linkDelayMs' | 'linkDelaysMs'>,
): LinkDelays {
  if (linkDelaysMs === undefined) return linkDelayMs === 0 ? noDelays : () => linkDelayMs;
  return ({ from, to }) => linkDelaysMs[nodes.indexOf(from)]?.[nodes.indexOf(to)] ?? 0;
}
