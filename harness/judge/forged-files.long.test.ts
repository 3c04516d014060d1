import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Grudge } from '#interfaces';
import type { AskedPaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { half } from './testing/one-direction.ts';
import { type Forgery, judgeForged, sabotagedRun } from './testing/sabotaged-run.ts';

const asked: AskedPaxosRun = {
  seed: '1',
  rate: '80',
  nodes: '3',
  timeLimit: '16',
  nemesisInterval: '5',
  nemesis: 'partition,kill',
};

/** Each changes the files of a good run to look as if a broken harness had written them. */
const forgeries: Readonly<Record<string, readonly [Forgery, sentence: string]>> = {
  'operations without a response are dropped': [{ ops: withoutUnknown }, 'which is missing from the history'],
  'two keys are one in the history': [
    { ops: (ops) => ops.map((op) => (op.key === 'r1' ? { ...op, key: 'r0' } : op)) },
    'values were written twice',
  ],
  'the operations of one client are not recorded': [
    { ops: (ops) => ops.filter(({ process }) => process !== 3) },
    'commands that are missing from the history',
  ],
  'operations are recorded to end at once': [{ ops: endingAtOnce }, 'recorded as ending before a node answered them'],
  'operations are recorded when they end': [{ ops: beginningLate }, 'reached a node before their recorded start time'],
  'all clients use the same node': [
    { ops: (ops) => ops.map((op) => (op.node === undefined ? op : { ...op, node: 'n1' })) },
    'clients should have used 3 nodes, but used only n1',
  ],
  'a window is skipped': [
    { ops: (ops) => ops.filter(({ value }) => !isOfWindow(value, 1)) },
    'window 2 was planned, but the history has no fault for it',
  ],
  'the schedule lacks a kind of fault': [
    {
      ops: (ops) => ops.filter(({ f }) => f !== 'kill'),
      plan: (plan) => ({ ...plan, faultKinds: ['partition'], schedule: plan.schedule.slice(0, 0) }),
    },
    'kill was requested, but the schedule has no such fault',
  ],
  'the list of links has one direction only': [
    {
      ops: (ops) => ops.map((op) => ({ ...op, value: withOneDirection(op.value) })),
      plan: (plan) => ({ ...plan, schedule: withOneDirection(plan.schedule) as typeof plan.schedule }),
    },
    'is cut in only one',
  ],
};

test('files forged to mimic a broken harness never yield a verdict', async () => {
  const { judgement, files } = await sabotagedRun('register', asked);
  expect(judgement.findings.map(({ sentence }) => sentence)).toEqual([]);
  expect(judgement.verdict).toBe('valid');
  for (const [name, [forgery, sentence]] of Object.entries(forgeries)) {
    const forged = await judgeForged(files, forgery);
    expect(forged.verdict, name).toBe('unknown');
    expect(forged.findings.map((finding) => finding.sentence).join('\n'), name).toContain(sentence);
  }
});

function withOneDirection(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (name: string, part: unknown) =>
    name === 'grudge' ? half(part as Grudge) : part,
  );
}

/** Joins each completion with its invocation. */
function invocations(ops: readonly Op[]): ReadonlyMap<Op, Op> {
  const open = new Map<Op['process'], Op>();
  const found = new Map<Op, Op>();
  for (const op of ops) {
    const invoke = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op);
    else if (op.process !== 'nemesis' && invoke !== undefined) found.set(op, invoke);
  }
  return found;
}

function withoutUnknown(ops: readonly Op[]): readonly Op[] {
  const dropped = new Set([...invocations(ops)].filter(([{ type }]) => type === 'info').flat());
  return ops.filter((op) => !dropped.has(op));
}

function endingAtOnce(ops: readonly Op[]): readonly Op[] {
  const ends = new Map([...invocations(ops)].map(([end, invoke]) => [invoke, end]));
  const early = new Set(ends.values());
  return ops.flatMap((op) => {
    const end = ends.get(op);
    if (early.has(op)) return [];
    return end === undefined ? [op] : [op, { ...end, timeNs: op.timeNs }];
  });
}

function beginningLate(ops: readonly Op[]): readonly Op[] {
  const begins = invocations(ops);
  const late = new Set(begins.values());
  return ops.flatMap((op) => {
    const invoke = begins.get(op);
    if (late.has(op)) return [];
    return invoke === undefined ? [op] : [{ ...invoke, timeNs: op.timeNs }, op];
  });
}

function isOfWindow(value: unknown, window: number): boolean {
  return typeof value === 'object' && value !== null && 'window' in value && value.window === window;
}
