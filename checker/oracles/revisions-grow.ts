import { counted } from '#foundation';
import { compareCounts, type ExactCount } from '../history/exact-count.ts';
import type { Op } from '../history/op.ts';
import { held, type OracleVerdict, type Probes, type RunRecords, untested, violated } from './oracle.ts';

const checker = 'revisions';

type Answer = Op & Readonly<{ revision: ExactCount }>;

/** `floor`: the highest answer about the key when the operation of `answer` began. */
type Step = Readonly<{ floor: Answer; answer: Answer }>;

/**
 * An answer has at least the revision of each answer about its key that came before its operation began. That is true of revisions of the
 * whole store, and of versions of single keys.
 */
export function revisionsGrow({ ops, probes }: RunRecords): readonly OracleVerdict[] {
  const count = ops.filter(hasRevision).length;
  if (count === 0) {
    const reason = 'no response about a key had a whole number as its "revision"';
    return probes?.declared.includes('revision') === true ? [untested(checker, reason, 'noNumber')] : [];
  }
  const steps = stepsIn(ops);
  const back = steps.find((step) => growth(step) < 0);
  if (back !== undefined) {
    const sentence = `for the key ${back.answer.key}, ${answerText(back.floor)}, and then ${answerText(back.answer)}.`;
    return [violated(checker, 'Revision went back', sentence, [back.floor.timeNs / 1e6, back.answer.timeNs / 1e6])];
  }
  const gap = probes && (answerGap(ops) ?? writesGap(steps, probes));
  if (typeof gap === 'string') return [untested(checker, gap)];
  return [held(checker, `${counted(count, 'response')} had a revision, and none went back.`)];
}

/** A copy of the records in which two revisions have changed places. */
export function plantRevision(records: RunRecords): readonly RunRecords[] {
  const step = stepsIn(records.ops).findLast((each) => growth(each) > 0);
  if (step === undefined) return [records];
  const { floor, answer } = step;
  const swapped = (op: Op): Op =>
    op === floor ? { ...op, revision: answer.revision } : op === answer ? { ...op, revision: floor.revision } : op;
  return [{ ...records, ops: records.ops.map(swapped) }];
}

function stepsIn(ops: readonly Op[]): readonly Step[] {
  const highest = new Map<Op['key'], Answer>();
  const floors = new Map<Op['process'], Answer | undefined>();
  const steps: Step[] = [];
  for (const op of ops) {
    const best = highest.get(op.key);
    if (op.type === 'invoke') floors.set(op.process, best);
    if (!hasRevision(op)) continue;
    const floor = floors.get(op.process);
    if (floor !== undefined) steps.push({ floor, answer: op });
    if (best === undefined || compareCounts(op.revision, best.revision) > 0) highest.set(op.key, op);
  }
  return steps;
}

/** Names a node that has stopped to give revisions. Some stores give none for a key that does not exist, or for one kind of operation. */
function answerGap(ops: readonly Op[]): string | null {
  const kinds = new Set(ops.filter(hasRevision).map(({ f }) => f));
  const due = ops.filter(
    ({ type, key, f, value }) => type === 'ok' && key !== undefined && kinds.has(f) && value !== null,
  );
  const last = new Map(due.map((op) => [`${op.f} ${op.answeredBy ?? op.node}`, op]));
  const lacking = [...last.values()].find(({ revision }) => revision === undefined);
  if (lacking === undefined) return null;
  const { f, node, answeredBy = node, index } = lacking;
  return `the last ${f} on ${answeredBy} had no whole number as its "revision" (line ${index + 1} of the history)`;
}

/** Why the revisions do not show the run's writes; null: they do. */
function writesGap(steps: readonly Step[], { lateMs }: Probes): string | null {
  const last = steps.findLast((step) => growth(step) > 0)?.answer;
  if (last === undefined) return 'the "revision" of a key never grew, so it could not have gone back';
  if (last.timeNs / 1e6 >= (lateMs ?? 0)) return null;
  return `no "revision" grew after line ${last.index + 1} of the history, although writes were acknowledged`;
}

function growth({ floor, answer }: Step): number {
  return compareCounts(answer.revision, floor.revision);
}

function hasRevision(op: Op): op is Answer {
  return op.type === 'ok' && op.key !== undefined && op.revision !== undefined;
}

function answerText({ f, node, answeredBy = node, revision, index }: Answer): string {
  return `a ${f} on ${answeredBy} got the revision ${revision} (line ${index + 1} of the history)`;
}
