import type { Op } from '#checker';
import { maskedText } from '#foundation';
import { type Absence, type Core, isolate, type NemesisEvent } from '#nemesis';
import type { AnyPlan } from './plan.ts';

const wordsOfFollower =
  /\b(not|no longer)[\s_-]*(the |a |writable ?)?(leader|primary|master)|\b421\b|\bmoved\b|redirect/i;
/** A lost comparison, an empty queue and a held lock. */
const wordsOfData = /another value|no value|mismatch|empty|held/i;
/** The operations of bundled workloads that both their data and their node can refuse. */
const comparing: readonly string[] = ['cas', 'dequeue', 'drain', 'attach', 'renew', 'revoke', 'txn', 'compact'];

/**
 * A stored history with today's fields. The first releases recorded the meaning of an error only in its words. `storedPlan`: the content of
 * its `plan.json`, before any upgrade.
 */
export function upgradeHistory(stored: readonly Op[], storedPlan: object): readonly Op[] {
  const ops = withAddedFaults(stored);
  const plan = storedPlan as AnyPlan;
  if (plan.version !== 1) return ops;
  const withCodes = plan.system?.source?.startsWith('maelstrom:') === true ? ops.map(withReplyCode) : ops;
  const withKinds = withCodes.map((op) => (op.process === 'nemesis' ? withUnready(op) : withErrorKind(op)));
  return plan.triesEachKind === true && plan.judgesRefusals !== true ? withReasons(withKinds, plan) : withKinds;
}

type Away = Core & Readonly<{ phase: 'away'; by: 'pause' | 'partition'; purpose: Absence['use'] }>;

/** The test of recovery wrote `away` when its fault was in force, and `back` before the heal. Each line keeps its index. */
function withAddedFaults(ops: readonly Op[]): readonly Op[] {
  let last: Extract<NemesisEvent, { phase: 'added' }> | null = null;
  return ops.map((op) => {
    const event = op.process === 'nemesis' ? (op.value as Away | Readonly<{ phase: 'back' }> | null) : null;
    if (event?.phase === 'back' && last !== null) return { ...op, f: last.fault.kind, value: last };
    if (event?.phase !== 'away') return op;
    const { nodes, reliedOn, without, by, purpose: use } = event;
    const fault =
      by === 'pause'
        ? { kind: by, nodes: without }
        : { kind: by, variant: 'isolate', grudge: isolate([...nodes, ...without].toSorted(), without) };
    const added = { phase: 'added', purpose: 'recovery', fault } as const;
    last = { ...added, stage: 'healing', begun: op.index };
    return { ...op, f: by, value: { ...added, stage: 'injected', absence: { nodes, reliedOn, without, use } } };
  });
}

/** The words of a node for Maelstrom begin with the code of its reply. */
function withReplyCode(op: Op): Op {
  const replyCode = op.errorKind === undefined ? /^malformed|(?<=^error )\d+/.exec(op.error ?? '')?.[0] : undefined;
  return replyCode === undefined ? op : { ...op, replyCode };
}

/** Any other kind stays unknown. */
function withErrorKind(op: Op): Op {
  return op.errorKind === undefined && wordsOfFollower.test(op.error ?? '') ? { ...op, errorKind: 'not-leader' } : op;
}

/** A node in state T is still paused, which is more than not being ready. */
function withUnready(op: Op): Op {
  const event = op.value as NemesisEvent | null;
  if (event?.phase !== 'heal-all' && event?.phase !== 'audit' && event?.phase !== 'failed') return op;
  const words = (event.phase === 'audit' ? event.evidence : event.error) ?? '';
  const isUnready = event.isUnready ?? (words.includes('not ready') && !words.includes('in state T'));
  return isUnready ? { ...op, value: { ...event, isUnready } } : op;
}

/**
 * Adds `refusedBy`. The data may explain an error that also came before the faults, and any error of a custom workload, whose words
 * nobody knows.
 */
function withReasons(ops: readonly Op[], { nodes, system }: AnyPlan): readonly Op[] {
  const wording = ({ f, error = '' }: Op): string => `${f} ${maskedText(error, nodes)}`;
  const faultAt = ops.findIndex(({ process }) => process === 'nemesis');
  const calm = faultAt < 0 ? ops : ops.slice(0, faultAt);
  const usual = new Set(calm.filter(({ type }) => type === 'fail').map(wording));
  return ops.map((op): Op => {
    if (op.process === 'nemesis' || op.error === undefined) return op;
    if (system?.hasOwnWorkload === true) return { ...op, refusedBy: 'value' };
    if (op.type !== 'fail' || !comparing.includes(op.f)) return op;
    return { ...op, refusedBy: usual.has(wording(op)) || wordsOfData.test(op.error) ? 'value' : 'node' };
  });
}
