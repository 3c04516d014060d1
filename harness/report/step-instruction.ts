import type { Voice } from './cause/fault-phrase.ts';

/** `stopped`: the number of nodes that it stops. `restarts`: its words tell of a restart. `isSingle`: they name one fault. */
export type StepWords = Readonly<{ words: string; stopped: number; restarts: boolean; isSingle: boolean }>;

/** `kind`: that of the violation (default: it is not known). */
export type StepPlace = Readonly<{ isLast: boolean; kind?: string | undefined }>;

/** Gives orders after the first `nouns` faults. No words can follow nodes that have an event, because they would seem to be about that. */
export function orderVoice(nouns: number, hasEvent = (): boolean => false): Voice {
  let count = 0;
  return (noun, order = `cause ${noun}`, nodesLast = order) =>
    count++ < nouns ? noun : hasEvent() ? nodesLast : order;
}

/** An order as an instruction: `kill a node` becomes `Kill a node. Then start it again.` */
export function stepInstruction(
  { words, stopped, restarts, isSingle }: StepWords,
  { isLast, kind = '' }: StepPlace,
): string {
  const who = isSingle ? (stopped > 1 ? 'them' : 'it') : `the stopped ${stopped > 1 ? 'nodes' : 'node'}`;
  // The next step may come while the node is down, and a system may be stuck only as long as it is.
  const restart =
    isLast && !/^(?:stuck|deadlock)\b/.test(kind) ? ` Then start ${who} again.` : ` Start ${who} again later.`;
  return `${words.replace(/^./, (letter) => letter.toUpperCase())}.${stopped === 0 || restarts ? '' : restart}`;
}
