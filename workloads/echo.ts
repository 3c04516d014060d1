import { checkEcho, type HistoryVerdict, type Op, pairOps, plantWrongEcho } from '#checker';
import { numbered } from './generator/drawn.ts';
import { updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Every operation sends a new text, and expects it back. */
export const echo: Workload = {
  name: 'echo',
  description: 'texts that come back unchanged',
  operations: { echo: updateAndReturn },
  generator: () => numbered((number) => ({ f: 'echo', value: `Please echo ${number}` })),
  hasReads: false,
  hasIndependentOps: true,
  check,
  plantings: { 'wrong echo': plantWrongEcho },
};

/** The error of an operation whose node has exited. Stored histories have it as a code, so it must never change. */
export function nodeDownError(node: string): string {
  return `${node} is down`;
}

/** A node has to answer, unless a fault may have stopped it. The exit of a node has a rule of its own. */
async function check(ops: readonly Op[]): Promise<HistoryVerdict> {
  const hasFaults = ops.some(({ process, f }) => process === 'nemesis' && f !== 'heal-all');
  const verdict = checkEcho(
    pairOps(ops),
    ({ error, node }) => hasFaults || [null, 'interrupted', nodeDownError(node ?? '')].includes(error),
  );
  return { ...verdict, model: 'echo' };
}
