import { counted } from '#foundation';
import type { Op } from '../history/op.ts';
import { held, type OracleVerdict, type RunRecords, violated } from './oracle.ts';

const checker = 'revisions';

type Answer = Op & Readonly<{ revision: number }>;

/**
 * An answer has at least the revision of each answer about its key that came before its operation began. That is true of revisions of the
 * whole store, and of versions of single keys.
 */
export function revisionsGrow({ ops }: RunRecords): readonly OracleVerdict[] {
  const highest = new Map<Op['key'], Answer>();
  /** For each process, the highest answer when its operation began. */
  const floors = new Map<Op['process'], Answer | undefined>();
  let count = 0;
  for (const op of ops) {
    const best = highest.get(op.key);
    if (op.type === 'invoke') floors.set(op.process, best);
    if (!hasRevision(op)) continue;
    const floor = floors.get(op.process);
    if (floor !== undefined && op.revision < floor.revision) {
      const sentence = `for the key ${op.key}, ${answerText(floor)}, and then ${answerText(op)}.`;
      return [violated(checker, 'Revision went back', sentence)];
    }
    if (best === undefined || op.revision > best.revision) highest.set(op.key, op);
    count += 1;
  }
  return count === 0 ? [] : [held(checker, `${counted(count, 'answer')} had a revision, and none went back.`)];
}

function hasRevision(op: Op): op is Answer {
  return op.type === 'ok' && op.key !== undefined && op.revision !== undefined;
}

function answerText({ f, node, answeredBy = node, revision, index }: Answer): string {
  return `a ${f} on ${answeredBy} got the revision ${revision} (line ${index + 1} of the history)`;
}
