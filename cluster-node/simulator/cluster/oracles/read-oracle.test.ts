import { expect, test } from 'vitest';
import { type Effect, type Message, type ReplicaEvent, roundOf } from '#cluster-node';
import { DurableMemory } from './durable-memory.ts';
import { QuorumMasks } from './quorum-masks.ts';
import { ReadOracle } from './read-oracle.ts';
import { RoundSettings } from './round-settings.ts';

const names = ['n1', 'n2', 'n3'];
const ofN1 = roundOf(1, 0, 0);
const ofN2 = roundOf(2, 1, 0);
const quorums = new QuorumMasks({ kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: null });

/** Three nodes whose clocks the test moves. */
class Cluster {
  readonly memories: readonly DurableMemory[] = names.map(() => new DurableMemory());
  readonly clocksMs = [0, 0, 0];
  /** The instance up to which n1 lets reads pass, as leader; null: it does not lead. */
  readsThrough: number | null = null;
  readonly #oracle = new ReadOracle({
    names,
    memories: this.memories,
    quorums: new RoundSettings(quorums),
    clockMs: (node) => this.clocksMs[node] ?? 0,
    isRunning: () => true,
    readBasis: (node) => (node > 0 || this.readsThrough === null ? null : { round: ofN1, instance: this.readsThrough }),
  });

  execute(node: number, instance: number): void {
    this.#oracle.onExecuted(node, instance);
  }

  /** `node` takes in `message` of `from`, and sends `answer` to `to`. */
  step(node: number, from: number, message: Message, answer?: Message, to = from): void {
    const input: ReplicaEvent = { kind: 'message', from, message };
    const effects: Effect[] = answer === undefined ? [] : [{ kind: 'send', to, message: answer }];
    this.#oracle.onStepped(node, input, effects);
  }

  /** All nodes grant n1 a lease. */
  lease(): void {
    const request: Message = { kind: 'lease-request', round: ofN1, sentAtMs: 0 };
    this.#oracle.onStepped(0, { kind: 'timer', timer: 'tick' }, [{ kind: 'send', to: 1, message: request }]);
    for (const node of names.keys()) this.step(node, 0, request, { ...request, kind: 'lease-grant' });
  }

  promise(node: number): void {
    this.memories[node]?.add({ kind: 'promise', round: ofN2 });
  }
}

const asks: Message = { kind: 'read-request', id: 7 };
const answers: Message = { kind: 'read-index', id: 7, instance: 3 };

test('a leader may trust its lease while its acceptors honour it', () => {
  const cluster = new Cluster();
  cluster.lease();
  cluster.clocksMs.fill(999);
  expect(() => cluster.step(0, 2, asks, answers)).not.toThrow();
  cluster.clocksMs[1] = 1_000;
  expect(() => cluster.step(0, 2, asks, answers)).not.toThrow();
  cluster.clocksMs[2] = 1_000;
  expect(() => cluster.step(0, 2, asks, answers)).toThrow(
    'n1 answers a read under its lease in round 1 of n1, which has ended for n2, n3',
  );
});

test('detects an acceptor that promises another round before its lease expires', () => {
  const cluster = new Cluster();
  cluster.lease();
  const phase1a: Message = { kind: 'phase1a', round: ofN2, from: 1 };
  const phase1b: Message = { kind: 'phase1b', round: ofN2, from: 1, part: 0, parts: 1, votes: [], chosen: [] };
  expect(() => cluster.step(2, 1, phase1a, phase1b)).toThrow('n3 promises round 2 of n2, while n1 holds its lease');
  cluster.clocksMs[2] = 1_000;
  expect(() => cluster.step(2, 1, phase1a, phase1b)).not.toThrow();
});

test('detects an acceptor that confirms a leader after promising a higher round', () => {
  const cluster = new Cluster();
  const confirm: Message = { kind: 'confirm', round: ofN1, sequence: 1 };
  const confirmation: Message = { ...confirm, kind: 'confirmation' };
  expect(() => cluster.step(2, 0, confirm, confirmation)).not.toThrow();
  cluster.promise(2);
  expect(() => cluster.step(2, 0, confirm, confirmation)).toThrow('n3 confirms round 1 of n1, after it promised round');
});

test('a confirmation counts only for reads that arrived before a phase-1 quorum promised a higher round', () => {
  const confirmation: Message = { kind: 'confirmation', round: ofN1, sequence: 1 };
  const cluster = new Cluster();
  cluster.lease();
  cluster.step(0, 2, asks);
  for (const node of [1, 2]) cluster.promise(node);
  cluster.step(0, 0, confirmation);
  expect(() => cluster.step(0, 1, confirmation, answers, 2)).not.toThrow();
  cluster.step(0, 2, { kind: 'read-request', id: 8 });
  cluster.step(0, 0, confirmation);
  expect(() => cluster.step(0, 1, confirmation, { kind: 'read-index', id: 8, instance: 3 }, 2)).toThrow(
    'n1 answers a read as leader of round 1 of n1, but n2, n3 had promised a higher round',
  );
});

test('every answer to a repeated request is checked against its first arrival', () => {
  const cluster = new Cluster();
  cluster.lease();
  const confirmation: Message = { kind: 'confirmation', round: ofN1, sequence: 1 };
  cluster.step(0, 2, asks);
  cluster.step(0, 2, asks);
  cluster.step(0, 0, confirmation);
  cluster.step(0, 1, confirmation, answers, 2);
  // n2 confirmed again before it promised, and that message is still in flight
  cluster.promise(1);
  cluster.promise(2);
  cluster.step(0, 2, asks);
  expect(() => cluster.step(0, 1, { ...confirmation, sequence: 2 }, answers, 2)).not.toThrow();
});

test('detects a node that exposes an instance before the leader knows it, unless that leader is superseded', () => {
  const cluster = new Cluster();
  expect(() => cluster.execute(2, 5)).not.toThrow();
  cluster.readsThrough = 5;
  expect(() => cluster.execute(2, 5)).not.toThrow();
  cluster.promise(1);
  expect(() => cluster.execute(2, 6)).toThrow(
    'n3 exposes instance 6 to its clients, while n1, leader of round 1 of n1, serves reads at instance 5',
  );
  cluster.promise(2);
  expect(() => cluster.execute(2, 6)).not.toThrow();
});

test('a leader needs confirmations of its round that arrived after the read', () => {
  const cluster = new Cluster();
  cluster.lease();
  const confirmation: Message = { kind: 'confirmation', round: ofN1, sequence: 1 };
  for (const node of [0, 1]) cluster.step(0, node, confirmation);
  cluster.step(0, 2, asks);
  expect(() => cluster.step(0, 2, confirmation, answers, 2)).toThrow(
    'n1 answers a read as leader of round 1 of n1, which n1, n2 did not confirm after the read arrived',
  );
});
