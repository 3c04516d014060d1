import { connect } from 'node:net';
import { waitUntil } from '#foundation';
import type { Address, CutLink, LinkObservation } from '#interfaces';
import { clientsSender } from '#nemesis';
import type { DialOutcome } from './holder/protocol.ts';
import type { LinkFilter } from './link-filter.ts';
import { counterName, type LinkCounters, probePort, probeSources } from './rule-set.ts';

const quietMs = 250;
const decisionTimeoutMs = 2_000;
/** Each probe of a port has another source port, because the one before may still be in TIME_WAIT. */
let portProbes = 0;

/**
 * Dials each link like its sender and counts the packets on it for a quarter of a second. Cut: no packet of any connection passed,
 * the dial got no response, and its packets were dropped. Undecided: no packet was passed or dropped.
 */
export async function probeLinks(links: readonly CutLink[], filter: LinkFilter): Promise<readonly LinkObservation[]> {
  const before = await countersOf(links, filter);
  const dials = await Promise.all(links.map((link) => dialLink(link, filter)));
  let seen: readonly LinkObservation[] = [];
  await waitUntil(
    async () => {
      const after = await countersOf(links, filter);
      const own = links.map((_, index) => observation(dials[index], before[index], after[index]));
      // No probe gets an answer from a port that it cannot reach. Then the rule for the answers only has to be there.
      const isUnreached = ({ from, to, port }: CutLink): boolean =>
        port?.at === 'from' &&
        links.some(
          (other, at) => other.from === to && other.to === from && other.port?.at === 'to' && own[at] === 'cut',
        );
      seen = links.map((link, index) =>
        own[index] === 'undecided' && after[index] !== undefined && isUnreached(link)
          ? 'cut'
          : (own[index] ?? 'undecided'),
      );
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
  links: readonly CutLink[],
  filter: LinkFilter,
): Promise<readonly (LinkCounters | undefined)[]> {
  const receivers = [...new Set(links.map(({ to }) => to))];
  const counters = new Map(
    await Promise.all(receivers.map(async (node) => [node, await filter.holderOf(node).counters()] as const)),
  );
  return links.map((link) => {
    const all = counters.get(link.to);
    // A cut of the whole link takes the place of those at its ports.
    return link.port !== undefined && filter.isCut({ from: link.from, to: link.to })
      ? all?.get(link.from)
      : all?.get(counterName(link));
  });
}

async function dialLink({ from, to, port }: CutLink, filter: LinkFilter): Promise<DialOutcome> {
  if (port !== undefined) {
    const [caller, owner] = port.at === 'to' ? [from, to] : [to, from];
    const source = probeSources.first + (portProbes++ % probeSources.count);
    return filter.holderOf(caller).dial(filter.holderOf(owner).address, Number(port.id), quietMs, source);
  }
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
