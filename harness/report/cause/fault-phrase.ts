import { skewText } from '#harness/judge';
import type { ClockSkew, Fault, WindowFault } from '#interfaces';
import { describeFault, describePartition, faultTraits, hitLinks, placeText, portText } from '#nemesis';
import { clockErrorText } from '../clock-margin.ts';
import { quorumPhrase } from './quorum-phrase.ts';

/** Puts the nodes of a fault into words, for example "n1 and n2", or "the leader and a follower". */
export type NodeWords = (nodes: readonly string[]) => string;

/** Chooses between the noun for a fault and the order to cause it. `nodesLast`: that order with its nodes at the end. */
export type Voice = (noun: string, order?: string, nodesLast?: string) => string;

const orders: Partial<Record<Fault['kind'], (who: string) => readonly [order: string, nodesLast?: string]>> = {
  kill: (who) => [`kill ${who}`],
  power: (who) => [`cut the power of ${who}`],
  stop: (who) => [`stop ${who} cleanly`, `cleanly stop ${who}`],
  pause: (who) => [`pause ${who}`],
  suspend: (who) => [`suspend ${who}`],
  restart: (who) => [`restart ${who} several times in quick succession`, `quickly and repeatedly restart ${who}`],
  upgrade: (who) => [`upgrade ${who}`],
  'remove-member': (who) => [`remove ${who} from the cluster`, `remove from the cluster ${who}`],
  'replace-member': (who) => [`replace ${who}`],
  stall: (who) => [`stall the threads of ${who}`],
};

const spells = {
  writes: ['a time without writes', 'stop writing'],
  all: ['a time without requests', 'stop writing and reading'],
  agree: ['a time without requests until the replicas agree', 'stop writing and reading until the replicas agree'],
} as const;

/** A fault in words, such as `a power failure of n1`. `hasRoles`: the nodes differ, so both ends of its links matter. */
export function faultPhrase(fault: WindowFault, who: NodeWords, hasRoles = false, say: Voice = (noun) => noun): string {
  if (fault.kind === 'quorum') return say(quorumPhrase(fault.variant));
  if (fault.kind === 'overlap')
    return fault.faults
      .map((part) => faultPhrase(part, who, hasRoles, say))
      .join(say(' together with ', ', and at the same time '));
  if (fault.kind === 'quiet') return say(spells[fault.variant][0], spells[fault.variant][1]);
  if ('rules' in fault) return callPhrase(fault, who(fault.nodes), say);
  if (fault.kind === 'action' || fault.kind === 'own')
    return `${say('the', 'run the')} action "${fault.name}" on ${who(fault.nodes)}${'other' in fault && fault.other !== undefined ? `, with ${who([fault.other])} as the other node` : ''}`;
  if (fault.kind === 'clock') return clockPhrase(fault.skews, who, say);
  if (fault.kind === 'partition' && fault.port !== undefined) {
    const { port, ...whole } = fault;
    return `${faultPhrase(whole, who, true, say)}, only at ${portText(port.name)} of ${who(port.of)}`;
  }
  const sides = hasRoles ? sidesOf(fault) : null;
  if (sides?.isMutual === true && fault.kind === 'partition')
    return `${say('a partition that cuts', 'cut')} ${who(sides.from)} off from ${who(sides.to)}`;
  const where = (): string => {
    if (sides === null) return '';
    return sides.isMutual
      ? ` between ${who(sides.from)} and ${who(sides.to)}`
      : ` from ${who(sides.from)} to ${who(sides.to)}`;
  };
  if (fault.kind === 'link') return say(`bad links (${fault.variant})${where()}`);
  if (fault.kind === 'connection') {
    const senders = [...new Set(Object.values(fault.links).flat())];
    const receivers = Object.keys(fault.links).filter((node) => (fault.links[node] ?? []).length > 0);
    if (fault.variant === 'lose')
      return `${say('the loss of', 'drop')} a message from ${who(senders)} to ${who(receivers)}, with its connection`;
    const what =
      fault.variant === 'reset'
        ? say('a reset of connections,', 'reset the connections')
        : say('data that is held back and arrives late,', 'delay the data');
    return `${what}${where() || ` from ${who(senders)} to ${who(receivers)}`}`;
  }
  if (fault.kind === 'partition') return partitionPhrase(fault, who, say);
  if (fault.kind === 'kill' && fault.variant !== undefined) {
    const [whom, moved] = [who(fault.nodes), 'with a restart at another address'];
    if (fault.variant === 'move') return `${say('a kill of', 'kill')} ${whom} ${moved}`;
    const kill = say(`a kill of ${whom} that leaves connections`, `kill ${whom} so that connections stay`);
    return `${kill} half-open${fault.variant === 'vanish' ? '' : `, ${moved}`}`;
  }
  if (fault.kind === 'stall' && fault.variant === 'sync')
    return `${say('a sync that waits for the disk', 'let a sync wait for the disk')} on ${who(fault.nodes)}`;
  if (fault.kind === 'recreate')
    return `${say('a new container for', 'recreate the container of')} ${who(fault.nodes)}`;
  const { noun } = faultTraits(fault.kind);
  if (noun === undefined || !('nodes' in fault)) return say(describeFault(fault).text);
  const whom = who(fault.nodes);
  const [order, nodesLast] = orders[fault.kind]?.(whom) ?? [];
  return say(`${noun} of ${whom}`, order, nodesLast);
}

/** The noun has no sizes, because findings are compared by it, and each run draws other ones. */
function clockPhrase(skews: Readonly<Record<string, ClockSkew>>, who: NodeWords, say: Voice): string {
  const whom = who(Object.keys(skews));
  const all = Object.values(skews);
  const [skew] = all;
  const noun = `a wrong clock on ${whom}`;
  const errors = [...new Set(all.map(clockErrorText))];
  const own = /^the same (leader|node|follower)$/.test(whom);
  const clocks = own ? 'its clock' : `the ${all.length === 1 ? 'clock' : 'clocks'} of ${whom}`;
  if (skew?.kind === 'jump' && errors.length === 1) {
    const amount = `${skew.offsetMs < 0 ? 'back' : 'ahead'} by ${skewText(Math.abs(skew.offsetMs))}`;
    return say(noun, `set ${clocks} ${amount}`, `set ${amount} ${clocks}`);
  }
  const verb = skew?.kind === 'jump' ? 'set' : skew?.kind === 'rate' ? 'run' : 'keep';
  const amounts = errors.join(errors.length === 2 ? ', and ' : ', ');
  return say(noun, `${verb} ${clocks} ${amounts}`, `cause a wrong time (${amounts}) on ${whom}`);
}

type Sides = Readonly<{ from: readonly string[]; to: readonly string[]; isMutual: boolean }>;

/** The two groups between which a fault hits all links, the smaller first if it hits both directions. Null: it has another shape. */
function sidesOf(fault: Fault): Sides | null {
  const links = hitLinks(fault);
  const [first] = links;
  if (first === undefined) return null;
  const from = links.flatMap((link) => (link.to === first.to ? link.from : []));
  const to = links.flatMap((link) => (link.from === first.from ? link.to : []));
  const count = (one: readonly string[], other: readonly string[]): number =>
    links.filter((link) => one.includes(link.from) && other.includes(link.to)).length;
  const [forth, back] = [count(from, to), count(to, from)];
  if (forth !== from.length * to.length || forth + back !== links.length || (back > 0 && back < forth)) return null;
  return back > 0 && to.length <= from.length
    ? { from: to, to: from, isMutual: true }
    : { from, to, isMutual: back > 0 };
}

function callPhrase(
  { kind, ending, rules: [rule] }: Extract<Fault, { rules: unknown }>,
  who: string,
  say: Voice,
): string {
  if (rule === undefined) return say(`a fault of ${who}`);
  const files = rule.files === null ? (rule.call === 'write' ? ' to the disk' : '') : ` of ${rule.files}`;
  const where =
    rule.place === undefined
      ? `a ${rule.call}${files}`
      : `${rule.place.kind === 'call' ? 'the ' : ''}${placeText(rule.place)}`;
  const end = `${ending === 'power' ? 'a power failure' : 'a kill'} of ${who}`;
  if (kind === 'crash')
    return `${say(end, orders[ending === 'power' ? 'power' : 'kill']?.(who)[0])} just ${rule.outcome === 'halt-after' ? 'after' : 'before'} ${where}`;
  const trouble =
    kind === 'delay'
      ? `${say('a delay of', 'delay')} ${where}`
      : `${say('the', 'return the')} error ${rule.outcome} for ${where}`;
  return ending === null ? `${trouble} on ${who}` : `${trouble}, followed by ${end}`;
}

function partitionPhrase(
  { variant, grudge }: Extract<Fault, { kind: 'partition' }>,
  who: NodeWords,
  say: Voice,
): string {
  const { smallerSide } = describePartition(grudge);
  if (smallerSide !== undefined) {
    const side = who(smallerSide);
    const nodesLast = `cut the network between the rest of the cluster and ${side}`;
    return say(`a partition of ${side} from the rest`, `cut ${side} off from the rest`, nodesLast);
  }
  const deaf = Object.keys(grudge).filter((node) => (grudge[node] ?? []).length > 0);
  const senders = [...new Set(Object.values(grudge).flat())];
  return deaf.some((node) => senders.includes(node))
    ? say(`a partition between ${who(deaf)} (${variant})`)
    : `${say('a cut of', 'drop')} the messages from ${who(senders)} to ${who(deaf)}`;
}
