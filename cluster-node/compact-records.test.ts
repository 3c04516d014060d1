import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { compactRecords } from './compact-records.ts';
import type { Effect } from './protocol/effects.ts';
import type { Message } from './protocol/messages.ts';
import { changeCommand, settledCommand } from './protocol/quorum-changes.ts';
import type { JournalRecord } from './protocol/records.ts';
import { Replica } from './protocol/replica.ts';
import { roundOf } from './protocol/round.ts';
import { paxosRules } from './protocol/rules.ts';
import { noOp, type Value } from './protocol/value.ts';
import { encodeCommand } from './state-machine/command.ts';
import { KeyValueStore } from './state-machine/key-value-store.ts';

const sizes = { nodes: 3, phase1: 2, classic: 2, fast: null };
const round = roundOf(2, 0, 0);
const add = (sequence: number): Value =>
  encodeCommand({ client: 'a', sequence, acknowledged: 0, operation: { f: 'txn', micros: [['add', 'n', 1]] } });
const log = [
  add(1),
  encodeCommand({ client: 'b', sequence: 1, acknowledged: 0, operation: { f: 'write', key: 'x', value: 7 } }),
  noOp,
  changeCommand({ id: 'q', number: 1, system: { kind: 'cardinality', ...sizes, phase1: 3 } }),
  settledCommand(1),
  add(1),
  add(2),
];
const records: readonly JournalRecord[] = [
  { kind: 'start', node: 'n1', incarnation: 1, promised: 0, votes: 0 },
  { kind: 'began', round },
  { kind: 'promise', round },
  ...log.flatMap((value, index): JournalRecord[] => [
    { kind: 'vote', instance: index + 1, round: index === 0 ? roundOf(5, 1, 0) : round, value },
    { kind: 'chosen', instance: index + 1, value },
  ]),
  { kind: 'vote', instance: 8, round, value: add(3) },
];

function restarted(journal: readonly JournalRecord[]): Readonly<{ replica: Replica; store: KeyValueStore }> {
  const store = new KeyValueStore();
  const cluster = { self: 0, names: ['n1', 'n2', 'n3'], quorums: cardinalityFamily(sizes) };
  const replica = new Replica(
    { ...cluster, onBrokenPick: 'stop', reads: 'log', roundsBy: 'request' },
    paxosRules,
    store,
  );
  for (const record of journal) replica.restore(record);
  replica.step({ kind: 'start' }, 0);
  return { replica, store };
}

function answerTo(message: Message, journal: readonly JournalRecord[]): readonly Effect[] {
  return restarted(journal).replica.step({ kind: 'message', from: 2, message }, 0);
}

function behaviourOf(journal: readonly JournalRecord[]): unknown {
  const { replica, store } = restarted(journal);
  const answers = [1, 4, 6].map((number) =>
    answerTo({ kind: 'phase1a', round: roundOf(number, 2, 0), from: 8 }, journal),
  );
  return { state: store.state(), status: replica.status, memory: replica.memory, answers };
}

test.each([1, 2, 3, 4, 5, 6, 7])(
  'a snapshot of %i instances keeps data, sessions, quorums, promises and later votes',
  (through) => {
    const once = compactRecords(records, through, paxosRules);
    expect(once.filter(({ kind }) => kind === 'chosen')).toHaveLength(log.length - through);
    expect(behaviourOf(once)).toEqual(behaviourOf(records));
    expect(behaviourOf(compactRecords(once, 7, paxosRules))).toEqual(behaviourOf(records));
  },
);

test('a snapshot ends before the first instance whose value is not on disk', () => {
  expect(compactRecords(records, 100, paxosRules)[0]).toMatchObject({ kind: 'snapshot', instance: 7, votes: 7 });
});

test('a node never reports "no vote" for an instance covered by its snapshot', () => {
  const question = { kind: 'phase1a-instance', round: roundOf(9, 2, 2), instance: 2 } as const;
  const isReport = (effect: Effect): boolean => effect.kind === 'send' && effect.message.kind === 'phase1b-instance';
  expect(answerTo(question, compactRecords(records, 7, paxosRules)).filter(isReport)).toEqual([]);
});
