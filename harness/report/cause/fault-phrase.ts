import type { Fault, WindowFault } from '#interfaces';
import { describeFault } from '#nemesis';

/** A fault as a noun, such as `a power failure of n1`. */
export function faultPhrase(window: WindowFault): string {
  if (window.kind === 'quorum') return 'a fault along the quorums';
  const fault = gravestPart(window);
  const nodes = 'nodes' in fault ? fault.nodes.join(', ') : '';
  const noun = nodeNoun(fault);
  if (noun !== null) return `${noun} of ${nodes}`;
  if (fault.kind === 'action' || fault.kind === 'own') return `"${fault.name}" on ${nodes}`;
  if (fault.kind === 'clock') return `a wrong clock on ${Object.keys(fault.skews).join(', ')}`;
  if (fault.kind === 'link') return `a bad link, with ${fault.variant}`;
  if (fault.kind === 'connection')
    return fault.variant === 'reset' ? 'a reset of connections' : 'a delay of connections';
  if (fault.kind !== 'partition') return describeFault(fault).text;
  const [smallest = '', ...others] = describeFault(fault).targets.split(' | ');
  const hasSides = others.length === 1 && !others[0]?.includes(',');
  return hasSides ? `a partition of ${smallest.replaceAll(' ', ', ')} from the rest` : 'a partition';
}

/** What happened to the nodes of a fault, without them; null: it has no such noun. */
export function nodeNoun(fault: Fault): string | null {
  const ending = 'ending' in fault ? fault.ending : null;
  return ending === null ? (nouns[fault.kind] ?? null) : ending === 'power' ? 'a power failure' : 'a crash';
}

const nouns: Readonly<Partial<Record<Fault['kind'], string>>> = {
  kill: 'a kill',
  stop: 'a clean stop',
  pause: 'a pause',
  restart: 'restarts',
  power: 'a power failure',
  disk: 'a disk fault',
  error: 'an injected disk error',
  delay: 'a slow system call',
  stall: 'a stall',
  starve: 'a lack of resources',
  upgrade: 'an upgrade',
  'remove-member': 'the removal',
  'replace-member': 'the replacement',
};

/** Faults that lose data come first, then those that lose memory, and those that only delay come last. */
const byGravity =
  'power disk error upgrade replace-member crash kill stop restart remove-member clock quorums action own partition pause connection'
    .split(' ')
    .toReversed();

/** The higher, the likelier it is the cause of harm. */
export function gravityOf(window: WindowFault): number {
  if (window.kind === 'quorum') return byGravity.length;
  const fault = gravestPart(window);
  const ending = 'ending' in fault ? fault.ending : null;
  return byGravity.indexOf(ending ?? fault.kind);
}

function gravestPart(fault: Exclude<WindowFault, { kind: 'quorum' }>): Fault {
  return fault.kind === 'overlap'
    ? fault.faults.reduce((most, part) => (gravityOf(part) > gravityOf(most) ? part : most))
    : fault;
}
