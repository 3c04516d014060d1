import { expect, test } from 'vitest';
import { changeCommand, encodeCommand, type JournalRecord, paxosRules, roundOf } from '#cluster-node';
import { executedLog } from '../executed-log.ts';
import { DurableMemory } from './durable-memory.ts';
import { SnapshotOracle } from './snapshot-oracle.ts';

const system = { kind: 'cardinality', nodes: 2, phase1: 1, classic: 2, fast: null } as const;
const executed = (values: readonly string[]) => executedLog(system, paxosRules, values);
const promised = roundOf(1, 0, 0);
const higher = roundOf(2, 1, 0);
const snapshot: JournalRecord = { kind: 'snapshot', instance: 1, state: '', quorumCommands: [], votes: 1 };
const replaced: readonly JournalRecord[] = [
  { kind: 'vote', instance: 1, round: higher, value: 'x' },
  { kind: 'chosen', instance: 1, value: 'x' },
];
const kept: readonly (readonly [words: string, record: JournalRecord])[] = [
  ['the number of its latest start', { kind: 'start', node: 'n1', incarnation: 1, promised: 0, votes: 0 }],
  ['that it began round 1 of n1', { kind: 'began', round: promised }],
  ['its promise of round 1 of n1', { kind: 'promise', round: promised }],
  ['that it took part in round 2 of n2', { kind: 'promise-instance', instance: 1, round: higher }],
  ['its vote for y in instance 2', { kind: 'vote', instance: 2, round: promised, value: 'y' }],
  ['its promise of round 1 of n1, recovery', { kind: 'promise-instance', instance: 3, round: promised + 2 }],
  ['the chosen value of instance 2', { kind: 'chosen', instance: 2, value: 'y' }],
];
const records = kept.map(([, record]) => record);

/** n1 has all records on disk, and n2 has `ofOther`. */
function oracleWith(ofOther = replaced): SnapshotOracle {
  const memories = [[...replaced, ...records], ofOther].map((journal) => {
    const memory = new DurableMemory();
    for (const record of journal) memory.add(record);
    return memory;
  });
  return new SnapshotOracle(['n1', 'n2'], memories, executed);
}

test('a snapshot may replace an instance only if every node has it on disk', () => {
  expect(() => oracleWith().onSnapshot(0, 1, [snapshot, ...records])).not.toThrow();
  expect(() => oracleWith([]).onSnapshot(0, 1, [snapshot, ...records])).toThrow('which n2 does not have on disk');
});

test.each(kept)('a snapshot must not lose %s', (words, lost) => {
  const rest = records.filter((record) => record !== lost);
  expect(() => oracleWith().onSnapshot(0, 1, [snapshot, ...rest])).toThrow(`loses ${words}`);
});

const write = (sequence: number, value: number): string =>
  encodeCommand({ client: 'c1', sequence, acknowledged: 0, operation: { f: 'write', key: 'k', value } });
const change = changeCommand({ id: 'a', number: 1, system });

test.each([
  ['a wrong number of executed instances', [write(1, 1), write(2, 2)]],
  ['wrong quorums', [write(1, 1), write(2, 2), '']],
  ['a wrong outcome', [write(3, 1), write(2, 2), change]],
  ['wrong data', [write(2, 2), write(1, 1), change]],
])('a node must not restart with %s', (words, restored) => {
  const log = [write(1, 1), write(2, 2), change];
  const oracle = oracleWith();
  for (const value of log) oracle.onChosen(value);
  expect(() => oracle.onRestored(0, 3, executed(log))).not.toThrow();
  expect(() => oracle.onRestored(0, 3, executed(restored))).toThrow(words);
});
