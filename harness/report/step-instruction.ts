/** The nodes of a fault end where its moment, its variant or the next fault begins. They may be a list, and have an event with a quote. */
const nodes = '((?:"[^"]*"|[^"])+?)(?=, just |(?<! that has) just | that leaves | with a restart |; then |$)';
/** No words can follow nodes that have an event, because they would seem to be about that. */
const withEvent = '(?=.* that has just )';

/** The beginnings that `faultPhrase` gives a fault, each with its verb. The first that fits is taken. */
const verbs: readonly (readonly [noun: RegExp, verb: string])[] = [
  [/^a kill of (.+?) that leaves connections half-open/, 'kill $1 so that connections stay half-open'],
  [/^a kill of /, 'kill '],
  [/^a power failure of /, 'cut the power of '],
  [new RegExp(`^a clean stop of ${withEvent}`), 'cleanly stop '],
  [new RegExp(`^a clean stop of ${nodes}`), 'stop $1 cleanly'],
  [/^a new container for /, 'recreate the container of '],
  [/^a pause of /, 'pause '],
  [new RegExp(`^quick restarts of ${withEvent}`), 'quickly and repeatedly restart '],
  [new RegExp(`^quick restarts of ${nodes}`), 'restart $1 several times in quick succession'],
  [/^an upgrade of /, 'upgrade '],
  [new RegExp(`^the removal of ${withEvent}`), 'remove from the cluster '],
  [new RegExp(`^the removal of ${nodes}`), 'remove $1 from the cluster'],
  [/^the replacement of /, 'replace '],
  [/^stalled threads of /, 'stall the threads of '],
  [/^a wrong clock on /, 'set a wrong time on '],
  [/^the action /, 'run the action '],
  [/^a partition of (.+? that has just .+?) from the rest/, 'cut the network between the rest of the cluster and $1'],
  [/^a partition of (.+?) from the rest/, 'cut $1 off from the rest'],
  [/^a partition that cuts /, 'cut '],
  [/^a cut of the messages /, 'drop the messages '],
  [/^the loss of a message /, 'drop a message '],
  [/^a reset of connections,/, 'reset the connections'],
  [/^data that is held back and arrives late,/, 'delay the data'],
  [/^a delay of /, 'delay '],
  [/^the error /, 'return the error '],
  [/^threads that wait in /, 'delay each thread for a moment in '],
  [/^/, 'cause '],
];

const endedNodes = new RegExp(`(?:a kill|a power failure|a clean stop) of ${nodes}`, 'g');

/** `kind`: that of the violation (default: it is not known). */
export type StepPlace = Readonly<{ isLast: boolean; kind?: string | undefined }>;

/**
 * A step of an explanation as an instruction: `a kill of a node` becomes `Kill a node. Then start it again.` The files of runs store
 * the nouns, so this works for those of earlier releases too.
 */
export function stepInstruction(step: string, { isLast, kind = '' }: StepPlace): string {
  const faults = step.split(' together with ');
  const orders = faults.map((fault) => {
    const [noun = '', verb = ''] = verbs.find(([one]) => one.test(fault)) ?? [];
    return fault.replace(noun, verb);
  });
  const ended = faults.flatMap((fault) =>
    [...fault.matchAll(endedNodes)].map(([, who = '']) => who.replaceAll(/"[^"]*"/g, '')),
  );
  const whom = ended.length > 1 || ended.some((who) => /\b(?:nodes|followers|and)\b/.test(who)) ? 'them' : 'it';
  const isClear = faults.length === 1 && !step.startsWith('threads ');
  const who = isClear ? whom : `the stopped ${whom === 'it' ? 'node' : 'nodes'}`;
  // The next step may come while the node is down, and a system may be stuck only as long as it is.
  const restart =
    isLast && !/^(?:stuck|deadlock)\b/.test(kind) ? ` Then start ${who} again.` : ` Start ${who} again later.`;
  const order = orders.join(', and at the same time ').replace(/^./, (letter) => letter.toUpperCase());
  return `${order}.${ended.length === 0 || step.includes(' with a restart ') ? '' : restart}`;
}
