import { connect } from 'node:net';
import { waitUntil } from '#foundation';
import type { Address, LinkObservation } from '#interfaces';
import { clientsSender, type Link } from '#nemesis';
import type { DialOutcome } from './holder/protocol.ts';
import type { LinkFilter } from './link-filter.ts';
import { type LinkCounters, probePort } from './rule-set.ts';

const quietMs = 250;
const decisionTimeoutMs = 2_000;

/**
 * Dials each link like its sender and counts the packets on it for a quarter of a second. Cut: no packet of any connection passed,
 * the dial got no response, and its packets were dropped. Undecided: no packet was passed or dropped.
 */
export async function probeLinks(links: readonly Link[], filter: LinkFilter): Promise<readonly LinkObservation[]> {
  const before = await countersOf(links, filter);
  const dials = await Promise.all(links.map((link) => dialLink(link, filter)));
  let seen: readonly LinkObservation[] = [];
  await waitUntil(
    async () => {
      const after = await countersOf(links, filter);
      seen = links.map((_, index) => observation(dials[index], before[index], after[index]));
      return !seen.includes('undecided');
    },
    { timeoutMs: decisionTimeoutMs, everyMs: 50 },
  );
  return seen;
}

function observation(
  dial: DialOutcome | undefined,
  before: LinkCounters | undefined,
  after: LinkCounters | undefined,
): LinkObservation {
  if (dial === 'connected' || dial === 'refused') return 'passes';
  if (before === undefined || after === undefined) return 'undecided';
  if (after.passed > before.passed) return 'passes';
  return after.dropped > before.dropped ? 'cut' : 'undecided';
}

/** The counters of each link, in order; undefined if the receiver has no rule for the link. */
export async function countersOf(
  links: readonly Link[],
  filter: LinkFilter,
): Promise<readonly (LinkCounters | undefined)[]> {
  const receivers = [...new Set(links.map(({ to }) => to))];
  const counters = new Map(
    await Promise.all(receivers.map(async (node) => [node, await filter.holderOf(node).counters()] as const)),
  );
  return links.map(({ from, to }) => counters.get(to)?.get(from));
}

async function dialLink({ from, to }: Link, filter: LinkFilter): Promise<DialOutcome> {
  const receiver = filter.holderOf(to);
  const { ports } = filter;
  if (from !== clientsSender) {
    return filter.holderOf(from).dial(receiver.address, ports?.peer ?? probePort, quietMs);
  }
  await knock({ ...receiver.clientAddress, ...(ports === null && { port: probePort }) });
  return 'silent'; // the engine accepts connections on published ports, so only the counters prove something
}

/** Opens a connection and closes it after a quarter of a second. */
async function knock(address: Address): Promise<void> {
  const socket = connect(address);
  socket.on('error', () => {}); // the counters show the result
  const { promise, resolve } = Promise.withResolvers<void>();
  setTimeout(resolve, quietMs);
  await promise;
  socket.destroy();
}
