import type { Fault, Grudge } from '#interfaces';

/** Cuts only one of each pair of links. */
export function oneDirection(fault: Fault): Fault {
  return fault.kind === 'partition' ? { ...fault, grudge: half(fault.grudge) } : fault;
}

/** Keeps one link of each pair: the one to the node with the lower name. */
export function half(grudge: Grudge): Grudge {
  return Object.fromEntries(Object.entries(grudge).map(([to, senders]) => [to, senders.filter((from) => from > to)]));
}
