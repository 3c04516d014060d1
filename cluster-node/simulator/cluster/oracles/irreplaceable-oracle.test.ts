import { expect, test } from 'vitest';
import { type Effect, type Message, type Round, roundOf } from '#cluster-node';
import { IrreplaceableOracle } from './irreplaceable-oracle.ts';
import { QuorumMasks } from './quorum-masks.ts';

const round = roundOf(1, 0, 0);
const next = roundOf(2, 1, 0);
const plainBeat = { kind: 'heartbeat', round, next: 1, chosenThrough: 0 } as const;
const beat = { ...plainBeat, irreplaceable: true } as const;
const ack = { kind: 'heartbeat-ack', round, chosenThrough: 0 } as const;
const sends = (message: Message): Effect => ({ kind: 'send', to: 0, message });
const traces = (what: 'began' | 'led' | 'deposed', of: Round): Effect => ({
  kind: 'trace',
  event: { kind: 'round', round: of, roundKind: 'classic', what },
});

/** Quorums 4/3/2. n1 has led for a second, and only n2 answers. n2 knows that n1 is irreplaceable. */
function cluster() {
  let nowMs = 0;
  const quorums = new QuorumMasks({ kind: 'cardinality', nodes: 4, phase1: 3, classic: 2, fast: null });
  const oracle = new IrreplaceableOracle(quorums, ['n1', 'n2', 'n3', 'n4'], () => nowMs);
  const ticks = (node: number, ...effects: Effect[]): void => {
    nowMs += 50;
    oracle.onStepped(node, { kind: 'timer', timer: 'tick' }, effects);
  };
  const receives = (node: number, from: number, message: Message, ...effects: Effect[]): void =>
    oracle.onStepped(node, { kind: 'message', from, message }, effects);
  ticks(0, traces('began', round), traces('led', round));
  nowMs += 1_000;
  receives(0, 1, ack);
  ticks(0, sends(beat));
  receives(1, 0, beat, sends(ack));
  return { oracle, ticks, receives };
}

test('an irreplaceable leader has to say so until a phase-1 quorum answers', () => {
  expect(() => cluster().ticks(0, sends(plainBeat))).toThrow('n1 does not say that it is irreplaceable');
  const { ticks, receives } = cluster();
  receives(0, 2, ack);
  expect(() => ticks(0, sends(plainBeat))).not.toThrow();
});

test('it gives up its round only for a higher one', () => {
  expect(() => cluster().ticks(0, traces('deposed', round))).toThrow('n1 gives up round 1 of n1');
  const nack = { kind: 'nack', round, promised: next } as const;
  expect(() => cluster().receives(0, 1, nack, traces('deposed', round))).not.toThrow();
});

test('it stops its heartbeats when nobody answers', () => {
  const repeat = (message: Message): void => {
    const { ticks } = cluster();
    for (let count = 0; count < 20; count += 1) ticks(0, sends(message));
  };
  expect(() => repeat(beat)).toThrow('n1 blocks an election');
  expect(() => repeat({ kind: 'probe', round })).not.toThrow();
});

test('it does not keep a candidate waiting while it is cut off, and its probes delay no election', () => {
  const phase1a = { kind: 'phase1a', round: next, from: 1 } as const;
  const probe = { kind: 'probe', round } as const;
  const { ticks, receives } = cluster();
  expect(() => receives(0, 1, phase1a)).not.toThrow();
  ticks(0, sends(probe));
  expect(() => receives(0, 1, phase1a)).toThrow('n1 ignores the 1a of round 2 of n2');
  const timer = { kind: 'timer', timer: 'election', minMs: 300, maxMs: 600 } as const;
  expect(() => receives(1, 0, probe, timer, sends(ack))).toThrow('n2 delays an election');
});

test('its follower begins a round only when a phase-1 quorum has answered since the last heartbeat', () => {
  const begin = (...received: readonly (readonly [from: number, message: Message])[]): void => {
    const { ticks, receives } = cluster();
    for (const [from, message] of received) receives(1, from, message, sends(ack));
    ticks(1, traces('began', next));
  };
  expect(() => begin([2, ack])).toThrow('no phase-1 quorum has answered a probe');
  expect(() => begin([2, ack], [0, beat], [3, ack])).toThrow('no phase-1 quorum has answered a probe');
  expect(() => begin([2, ack], [3, ack])).not.toThrow();
  expect(() => begin([0, plainBeat])).not.toThrow();
});

test('it has to continue with a classic quorum that knows of no higher round', () => {
  const { oracle, receives } = cluster();
  expect([0b0011, 0b0001, 0b0110].map((survivors) => oracle.mustContinue(survivors))).toEqual([true, false, false]);
  receives(1, 2, { kind: 'nack', round, promised: next });
  expect(oracle.mustContinue(0b0011)).toBe(false);
});
