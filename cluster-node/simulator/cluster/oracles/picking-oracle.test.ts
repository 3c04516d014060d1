import { describe, expect, test } from 'vitest';
import { PickingOracle } from './picking-oracle.ts';
import { QuorumMasks } from './quorum-masks.ts';
import { RoundSettings } from './round-settings.ts';

const quorums = new QuorumMasks({ kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 });
const names = ['n1', 'n2', 'n3'];
/** Rounds of node 0 with n = 1, 2: step 0 classic, step 1 fast, steps 2 and 3 recovery. */
const first = 128;
const firstFast = 129;
const firstRecovery = 130;
const firstCoordinatedRecovery = 131;
const second = 256;

type Votes = readonly (readonly [number, number, string])[];

function reported(oracle: PickingOracle, round: number, from: number, votes: Votes = []): void {
  oracle.onReceived(0, from, { kind: 'phase1b', round, from: 1, part: 0, parts: 1, votes });
}

function oracleAfterPhase1(settings = new RoundSettings(quorums)): PickingOracle {
  const oracle = new PickingOracle(settings, names);
  oracle.onSent({ kind: 'phase1a', round: first, from: 1 });
  reported(oracle, first, 0);
  reported(oracle, first, 1);
  return oracle;
}

describe('the picking oracle', () => {
  test('allows any value when a phase-1 quorum reported no votes', () => {
    const oracle = oracleAfterPhase1();
    expect(() => oracle.onSent({ kind: 'phase2a', round: first, instance: 1, value: 'x' })).not.toThrow();
    expect(oracle.picks).toBe(1);
  });

  test('checks again when other acceptors report no votes, or when another round becomes known', () => {
    const oracle = new PickingOracle(new RoundSettings(quorums), names);
    for (const round of [first, second]) oracle.onSent({ kind: 'phase1a', round, from: 1 });
    for (const from of [0, 1]) reported(oracle, second, from);
    oracle.onSent({ kind: 'phase2a', round: second, instance: 1, value: 'x' });
    oracle.onRestart(0);
    reported(oracle, second, 2);
    expect(() => oracle.onSent({ kind: 'phase2a', round: second, instance: 2, value: 'x' })).toThrow('anything may');

    const other = new PickingOracle(new RoundSettings(quorums), names);
    reported(other, second, 0);
    other.onSent({ kind: 'phase2a', round: second, instance: 1, value: 'x' });
    other.onSent({ kind: 'phase1a', round: first, from: 1 });
    expect(() => other.onSent({ kind: 'phase2a', round: second, instance: 2, value: 'x' })).toThrow('anything may');
  });

  test('detects a second value in a round', () => {
    const oracle = oracleAfterPhase1();
    oracle.onSent({ kind: 'phase2a', round: first, instance: 1, value: 'x' });
    expect(() => oracle.onSent({ kind: 'phase2a', round: first, instance: 1, value: 'y' })).toThrow(
      'n1 sends two values in round 1 of n1, instance 1: x and y',
    );
  });

  test('detects a value other than the one that a quorum may have chosen in a lower round', () => {
    const oracle = oracleAfterPhase1();
    oracle.onSent({ kind: 'phase2a', round: first, instance: 1, value: 'x' });
    oracle.onSent({ kind: 'phase1a', round: second, from: 1 });
    reported(oracle, second, 1, [[1, first, 'x']]);
    reported(oracle, second, 2);
    expect(() => oracle.onSent({ kind: 'phase2a', round: second, instance: 1, value: 'y' })).toThrow(
      'n1 sends y in round 2 of n1, instance 1, though x may have been chosen below',
    );
  });

  test('detects a 2a without reports, because any value may have been chosen', () => {
    const oracle = oracleAfterPhase1();
    oracle.onSent({ kind: 'phase2a', round: first, instance: 1, value: 'x' });
    expect(() => oracle.onSent({ kind: 'phase2a', round: second, instance: 1, value: 'x' })).toThrow(
      'anything may have',
    );
  });

  test('counts a multi-part report only after all parts have arrived', () => {
    const oracle = new PickingOracle(new RoundSettings(quorums), names);
    oracle.onSent({ kind: 'phase1a', round: first, from: 1 });
    oracle.onSent({ kind: 'phase1a', round: second, from: 1 });
    for (const from of [0, 1]) {
      oracle.onReceived(0, from, { kind: 'phase1b', round: second, from: 1, part: 0, parts: 2, votes: [] });
    }
    expect(() => oracle.onSent({ kind: 'phase2a', round: second, instance: 1, value: 'x' })).toThrow(
      'anything may have',
    );
  });

  test('detects ANY when a report shows that a value may have been chosen', () => {
    const oracle = oracleAfterPhase1();
    oracle.onSent({ kind: 'phase2a', round: first, instance: 1, value: 'x' });
    oracle.onSent({ kind: 'phase1a', round: second, from: 1 });
    reported(oracle, second, 1, [[1, first, 'x']]);
    reported(oracle, second, 2);
    expect(() => oracle.onSent({ kind: 'any', round: second + 1, from: 1, next: 1 })).toThrow(
      'n1 sends ANY in round 2 of n1, instance 1',
    );
  });

  test('detects a 2a of a lower step after ANY, and ANY that covers a 2a of a lower step', () => {
    const oracle = oracleAfterPhase1();
    oracle.onSent({ kind: 'any', round: firstFast, from: 1, next: 1 });
    expect(() => oracle.onSent({ kind: 'phase2a', round: first, instance: 9, value: 'x' })).toThrow(
      'n1 sends a 2a of round 1 of n1, after ANY of round 1 of n1, fast',
    );
    const other = oracleAfterPhase1();
    other.onSent({ kind: 'phase2a', round: first, instance: 5, value: 'x' });
    expect(() => other.onSent({ kind: 'any', round: firstFast, from: 5, next: 5 })).toThrow(
      'ANY of round 1 of n1, fast, from instance 5, though a 2a of round 1 of n1 was sent there',
    );
  });

  test('treats votes of the collided fast round as reports for its recovery', () => {
    const oracle = oracleAfterPhase1();
    oracle.onSent({ kind: 'any', round: firstFast, from: 1, next: 1 });
    for (const from of [0, 1])
      oracle.onReceived(0, from, { kind: 'phase2b', round: firstFast, instance: 1, value: 'x' });
    expect(() => oracle.onSent({ kind: 'phase2a', round: firstRecovery, instance: 1, value: 'y' })).toThrow(
      'x may have',
    );
    expect(() => oracle.onSent({ kind: 'phase2a', round: firstRecovery, instance: 2, value: 'y' })).toThrow(
      'anything may',
    );
  });

  test('counts only step-2 votes as reports if the acceptors recover collisions first', () => {
    const oracle = oracleAfterPhase1(new RoundSettings(quorums, 'acceptors'));
    oracle.onSent({ kind: 'any', round: firstFast, from: 1, next: 1 });
    for (const [index, round] of [firstFast, firstRecovery].entries())
      for (const from of [0, 1])
        oracle.onReceived(0, from, { kind: 'phase2b', round, instance: index + 1, value: 'x' });
    const recovers = (instance: number) => (): void =>
      oracle.onSent({ kind: 'phase2a', round: firstCoordinatedRecovery, instance, value: 'y' });
    expect(recovers(1)).toThrow('anything may');
    expect(recovers(2)).toThrow('x may have');
  });

  test('detects a leader without reports from a phase-1 quorum, unless there is no lower round', () => {
    const oracle = new PickingOracle(new RoundSettings(quorums), names);
    oracle.onSent({ kind: 'phase1a', round: first, from: 1 });
    expect(() => oracle.onLed(first, 0)).not.toThrow();
    oracle.onSent({ kind: 'phase1a', round: second, from: 1 });
    reported(oracle, second, 1);
    expect(() => oracle.onLed(second, 0)).toThrow(
      'n1 leads in round 2 of n1, though the reports of n2 are not a phase-1 quorum for round 1 of n1',
    );
    reported(oracle, second, 2);
    expect(() => oracle.onLed(second, 0)).not.toThrow();
  });
});
