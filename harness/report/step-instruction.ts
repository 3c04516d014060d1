import type { WindowFault } from '#interfaces';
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

/** `nodesMax`: the fault hits at most so many of its nodes. */
export function stepWords(words: string, fault: WindowFault | null, nodesMax: number = Infinity): StepWords {
  const parts = fault === null ? [] : fault.kind === 'overlap' ? fault.faults : [fault];
  const stopped = parts.flatMap((part) => {
    if ('rules' in part) return part.kind === 'crash' || part.ending !== null ? part.nodes : [];
    return part.kind === 'kill' || part.kind === 'power' || part.kind === 'stop' ? part.nodes : [];
  });
  const restarts = parts.some((part) => part.kind === 'kill' && (part.variant ?? 'vanish') !== 'vanish');
  return { words, stopped: Math.min(stopped.length, nodesMax), restarts, isSingle: parts.length === 1 };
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
