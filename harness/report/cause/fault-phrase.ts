import type { Fault, WindowFault } from '#interfaces';
import { describeFault, describePartition, faultTraits, hitLinks, placeText, portText } from '#nemesis';

/** Puts the nodes of a fault into words, for example "n1 and n2", or "the leader and a follower". */
export type NodeWords = (nodes: readonly string[]) => string;

const killWords = {
  vanish: 'that leaves connections half-open',
  move: 'with a restart at another address',
  'vanish-move': 'that leaves connections half-open, with a restart at another address',
} as const;

/** A fault as a noun, such as `a power failure of n1`. `hasRoles`: the nodes differ, so both ends of its links matter. */
export function faultPhrase(fault: WindowFault, who: NodeWords, hasRoles = false): string {
  if (fault.kind === 'quorum') return `the staged fault "quorum ${fault.variant}"`;
  if (fault.kind === 'overlap')
    return fault.faults.map((part) => faultPhrase(part, who, hasRoles)).join(' together with ');
  if ('rules' in fault) return callPhrase(fault, who(fault.nodes));
  if (fault.kind === 'action' || fault.kind === 'own')
    return `the action "${fault.name}" on ${who(fault.nodes)}${'other' in fault && fault.other !== undefined ? `, with ${who([fault.other])} as the other node` : ''}`;
  if (fault.kind === 'clock') return `a wrong clock on ${who(Object.keys(fault.skews))}`;
  if (fault.kind === 'partition' && fault.port !== undefined) {
    const { port, ...whole } = fault;
    return `${faultPhrase(whole, who, true)}, only at ${portText(port.name)} of ${who(port.of)}`;
  }
  const sides = hasRoles ? sidesOf(fault) : null;
  if (sides?.isMutual === true && fault.kind === 'partition')
    return `a partition that cuts ${who(sides.from)} off from ${who(sides.to)}`;
  const where = (): string => {
    if (sides === null) return '';
    return sides.isMutual
      ? ` between ${who(sides.from)} and ${who(sides.to)}`
      : ` from ${who(sides.from)} to ${who(sides.to)}`;
  };
  if (fault.kind === 'link') return `bad links (${fault.variant})${where()}`;
  if (fault.kind === 'connection') {
    const senders = [...new Set(Object.values(fault.links).flat())];
    const receivers = Object.keys(fault.links).filter((node) => (fault.links[node] ?? []).length > 0);
    if (fault.variant === 'lose')
      return `the loss of a message from ${who(senders)} to ${who(receivers)}, with its connection`;
    const what = fault.variant === 'reset' ? 'a reset of connections' : 'data that is held back and arrives late';
    return `${what},${where() || ` from ${who(senders)} to ${who(receivers)}`}`;
  }
  if (fault.kind === 'partition') return partitionPhrase(fault, who);
  if (fault.kind === 'kill' && fault.variant !== undefined)
    return `a kill of ${who(fault.nodes)} ${killWords[fault.variant]}`;
  if (fault.kind === 'recreate') return `a new container for ${who(fault.nodes)}`;
  const { noun } = faultTraits(fault.kind);
  return noun === undefined || !('nodes' in fault) ? describeFault(fault).text : `${noun} of ${who(fault.nodes)}`;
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

function callPhrase({ kind, ending, rules: [rule] }: Extract<Fault, { rules: unknown }>, who: string): string {
  if (rule === undefined) return `a fault of ${who}`;
  const files = rule.files === null ? (rule.call === 'write' ? ' to the disk' : '') : ` of ${rule.files}`;
  const where =
    rule.place === undefined
      ? `a ${rule.call}${files}`
      : `${rule.place.kind === 'call' ? 'the ' : ''}${placeText(rule.place)}`;
  const end = `${ending === 'power' ? 'a power failure' : 'a kill'} of ${who}`;
  if (kind === 'crash') return `${end} just ${rule.outcome === 'halt-after' ? 'after' : 'before'} ${where}`;
  const trouble = kind === 'delay' ? `a delay of ${where}` : `the error ${rule.outcome} for ${where}`;
  return ending === null ? `${trouble} on ${who}` : `${trouble}, followed by ${end}`;
}

function partitionPhrase({ variant, grudge }: Extract<Fault, { kind: 'partition' }>, who: NodeWords): string {
  const { smallerSide } = describePartition(grudge);
  if (smallerSide !== undefined) return `a partition of ${who(smallerSide)} from the rest`;
  const deaf = Object.keys(grudge).filter((node) => (grudge[node] ?? []).length > 0);
  const senders = [...new Set(Object.values(grudge).flat())];
  return deaf.some((node) => senders.includes(node))
    ? `a partition between ${who(deaf)} (${variant})`
    : `a cut of the messages from ${who(senders)} to ${who(deaf)}`;
}
