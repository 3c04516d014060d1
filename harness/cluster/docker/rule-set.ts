import type { CutLink } from '#interfaces';
import { clientsSender } from '#nemesis';
import { nameServerPort } from '../outside-connections.ts';

export type RuleSetRequest = Readonly<{
  /** Address of each peer of the node; several are separated by commas. */
  peers: Readonly<Record<string, string>>;
  /** Senders whose messages are dropped: peers, or `clients`. */
  cutSenders: readonly string[];
  /** The links to the node that are cut only at a port (default: none). */
  cutPorts?: readonly CutLink[];
  /** The ports of the links; null: a link is everything that comes from its sender. */
  ports: Readonly<{ peer: number; client: number }> | null;
  /** What happens to the TCP packets of the node for its peers. `reset` also ends the socket that sends one. Absent: they pass. */
  silence?: 'drop' | 'reset' | undefined;
  /** The UDP port of a tunnel, whose packets come from the controller but not from clients. */
  tunnelPort?: number | null;
  /** The TCP port at which the controller talks to the holder. */
  controlPort?: number | null;
  /** The only addresses to which the node may open a connection. It closes a network that cannot be internal. Null or absent: any. */
  onlyTo?: readonly string[] | null;
  /** Narrows `onlyTo` to new TCP connections that are no lookups, and says what happens to those. Absent: all packets are dropped. */
  dials?: 'drop' | 'reset';
}>;

/** The numbers of received and dropped packets from one sender. `probes`: those of the dropped ones that were probes. */
export type LinkCounters = Readonly<{ passed: number; dropped: number; probes?: number }>;

/** Probes dial this port of nodes whose own ports are not known. It is the port of the discard service, which no server uses. */
export const probePort = 9;
/** Probes of bad links dial this unassigned port. A bad link disturbs them, unlike those to `probePort`. */
export const badLinkProbePort = 8;
/** The probes of a single port come from these ports, which lie above the ephemeral ones of Linux. */
export const probeSources = { first: 61_000, count: 1000 } as const;
/** The packets that `silence` has dropped are counted under this name, which no node can have. */
export const silenceCounter = '(silence)';

const actions = { drop: 'DROP', reset: 'REJECT --reject-with tcp-reset' } as const;

/**
 * All rules of a node's packet filter, for `iptables-restore`. Each link to the node has a rule that counts passing packets. A cut
 * link has two more before it: they drop incoming packets, and the node's responses on the same connections, which are therefore
 * silent in both directions. Connections that the node itself dials belong to other links.
 */
export function ruleSet(request: RuleSetRequest): string {
  const { peers, cutSenders, ports, tunnelPort = null, controlPort = null } = request;
  const rules = ports === null ? rulesByAddress(peers, cutSenders) : rulesByPort(peers, cutSenders, ports);
  const tunnel = tunnelPort === null ? [] : [`-A INPUT -p udp --dport ${tunnelPort} -j ACCEPT`];
  const control = controlPort === null ? [] : [`-A INPUT -p tcp --dport ${controlPort} -j ACCEPT`];
  const chains = ['INPUT', 'FORWARD', 'OUTPUT'].map((chain) => `:${chain} ACCEPT [0:0]`);
  return `${['*filter', ...chains, ...tunnel, ...control, ...silenceRules(request), ...portRules(request), ...rules, ...closingRules(request), 'COMMIT'].join('\n')}\n`;
}

/** The name under which the receiver counts the packets of a link. */
export function counterName({ from, port }: CutLink): string {
  return port === undefined ? from : `${from}:${port.at}:${port.id}`;
}

/** A link that is cut as a whole has to count all its packets, so it gets none of these. */
function portRules({ peers, cutSenders, cutPorts = [] }: RuleSetRequest): readonly string[] {
  const probes = `${probeSources.first}:${probeSources.first + probeSources.count - 1}`;
  return cutPorts.flatMap((link) => {
    const { from, port } = link;
    if (port === undefined || cutSenders.includes(from)) return [];
    const [own, other] = port.at === 'to' ? ['--dport', '--sport'] : ['--sport', '--dport'];
    const rule = (protocol: string, counter: string, more = ''): string =>
      `-A INPUT -s ${peers[from]} -p ${protocol} ${own} ${port.id}${more} -m comment --comment ${counter}:${counterName(link)} -j DROP`;
    return [rule('tcp', 'probes', ` ${other} ${probes}`), rule('tcp', 'dropped'), rule('udp', 'dropped')];
  });
}

/** They come last, so that they let nothing pass that a fault drops. The answers to clients pass, whatever address those have. */
function closingRules({ onlyTo = null, dials }: RuleSetRequest): readonly string[] {
  if (onlyTo === null) return [];
  const allowed = ['-o lo', `-d ${onlyTo.filter((one) => !one.includes(':')).join(',')}`, '-p tcp ! --syn'];
  const rest = dials === undefined ? '-j DROP' : `-p tcp ! --dport ${nameServerPort} -j ${actions[dials]}`;
  return [...allowed.map((match) => `-A OUTPUT ${match} -j ACCEPT`), `-A OUTPUT ${rest}`];
}

/** The probes of partitions pass. So do datagrams, because their sender would get an error. */
function silenceRules({ peers, silence }: RuleSetRequest): readonly string[] {
  if (silence === undefined) return [];
  const counted = `-m comment --comment dropped:${silenceCounter}`;
  return [
    '-A INPUT -i lo -j ACCEPT', // such a reset has the address of the peer
    `-A OUTPUT -p tcp --dport ${badLinkProbePort}:${probePort} -j ACCEPT`,
    ...Object.values(peers).flatMap((address) => [
      `-A OUTPUT -d ${address} -p tcp ${counted} -j ${actions[silence]}`,
      `-A OUTPUT -d ${address} -p icmp -j DROP`,
    ]),
  ];
}

/**
 * For systems whose ports are not known. Any sender other than a peer or the node itself is a client. A cut drops all packets from the
 * sender, including its responses on connections that the receiver opened.
 */
function rulesByAddress(peers: RuleSetRequest['peers'], cutSenders: readonly string[]): readonly string[] {
  const links = [
    ...Object.entries(peers).map(([sender, address]) => ({ sender, from: `-s ${address}` })),
    { sender: clientsSender, from: '! -i lo' },
  ];
  return links.flatMap(({ sender, from }) => [
    ...(cutSenders.includes(sender)
      ? [
          `-A INPUT ${from} -p tcp --dport ${badLinkProbePort}:${probePort} -m comment --comment probes:${sender} -j DROP`,
          `-A INPUT ${from} -m comment --comment dropped:${sender} -j DROP`,
        ]
      : []),
    `-A INPUT ${from} -m comment --comment passed:${sender} -j ACCEPT`,
  ]);
}

function rulesByPort(
  peers: RuleSetRequest['peers'],
  cutSenders: readonly string[],
  ports: NonNullable<RuleSetRequest['ports']>,
): readonly string[] {
  const links = [
    ...Object.entries(peers).map(([sender, address]) => ({ sender, address, port: ports.peer })),
    { sender: clientsSender, address: null, port: ports.client },
  ];
  return links.flatMap(({ sender, address, port }) => {
    const incoming = `-A INPUT${address === null ? '' : ` -s ${address}`} -p tcp --dport ${port}`;
    const outgoing = `-A OUTPUT${address === null ? '' : ` -d ${address}`} -p tcp --sport ${port}`;
    const passes = `${incoming} -m comment --comment passed:${sender} -j ACCEPT`;
    if (!cutSenders.includes(sender)) return [passes];
    return [`${incoming} -m comment --comment dropped:${sender} -j DROP`, `${outgoing} -j DROP`, passes];
  });
}

/** The counters of each sender in the output of `iptables-save --counters`, without senders that have no rules. */
export function linkCounters(saved: string): ReadonlyMap<string, LinkCounters> {
  const counters = new Map<string, { passed: number; dropped: number; probes?: number }>();
  const pattern =
    /^\[(?<packets>\d+):\d+\] -A (?:IN|OUT)PUT .*--comment "?(?<what>passed|dropped|probes):(?<sender>[^"\s]+)"?/gm;
  for (const { groups } of saved.matchAll(pattern)) {
    const { packets, what, sender = '' } = groups ?? {};
    const link = counters.get(sender) ?? { passed: 0, dropped: 0 };
    link[what === 'passed' ? 'passed' : 'dropped'] += Number(packets);
    if (what === 'probes') link.probes = (link.probes ?? 0) + Number(packets);
    counters.set(sender, link);
  }
  return counters;
}

/** The names of the rules in a rule set, or in the output of `iptables-save`: `passed:n1`, `dropped:n1`. */
export function ruleNames(rules: string): readonly string[] {
  return [...new Set(Array.from(rules.matchAll(/--comment "?((?:passed|dropped):[^"\s]+)/g), ([, name = '']) => name))];
}
