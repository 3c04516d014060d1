import { expect, test } from 'vitest';
import type { TraceClaims } from '#checker';
import { encodeCommand, isRound, roundKind, roundStep } from '#cluster-node';
import { invariant } from '#foundation';
import { clientOf, type DecidingStep, decidedOperations, recoveredOperations } from './decided-operations.ts';

let instances = 0;

/** A line of a trace: an operation of `window`, decided in a round of this kind. */
function decided(window: string, count: number, step: DecidingStep): TraceClaims['events'][number] {
  const round = 400 + step;
  invariant(isRound(round) && roundStep(round) === step, 'the step is the last digit of a round to the base of four');
  instances += 1;
  const operation = { f: 'write', key: 'k', value: count } as const;
  const value = encodeCommand({ client: clientOf(window, count), sequence: 1, acknowledged: 1, operation });
  return { kind: 'decided', instance: instances, round, roundKind: roundKind(round), value, voters: ['n1'] };
}

function trace(node: string, events: TraceClaims['events']): TraceClaims {
  return { node, state: 'complete', events };
}

test('operations invoked before the kill do not count, even if they are decided later', () => {
  const traces = [trace('n1', [decided('survived', 1, 1), decided('beyond', 1, 1), decided('survived', 2, 1)])];
  expect(decidedOperations(traces, 1, 'beyond')).toBe(1);
  expect(decidedOperations(traces.slice(1), 1, 'beyond')).toBe(0);
});

test('windows are distinguished even if one name is a prefix of the other', () => {
  expect(decidedOperations([trace('n1', [decided('beyond all', 1, 1)])], 1, 'beyond')).toBe(0);
});

test('each path counts only its own rounds', () => {
  const traces = [trace('n1', [decided('w', 1, 0), decided('w', 2, 1), decided('w', 3, 1), decided('w', 4, 2)])];
  const counts = ([0, 1, 2] as const).map((step) => decidedOperations(traces, step, 'w'));
  expect(counts).toEqual([1, 2, 1]);
});

test('an operation counts once, even if several learners or instances decide it', () => {
  const traces = [
    trace('n1', [decided('w', 1, 1), decided('w', 1, 1)]),
    trace('n2', [decided('w', 1, 1), decided('w', 2, 1)]),
  ];
  expect(decidedOperations(traces, 1, 'w')).toBe(2);
});

test('executed operations and no-ops do not count as decided', () => {
  const applied = { ...decided('w', 1, 0), kind: 'applied' as const };
  const noOp = { ...decided('w', 2, 0), value: '' };
  expect(decidedOperations([trace('n1', [applied, noOp])], 0, 'w')).toBe(0);
});

test('an operation counts as recovered once it is decided by recovery and executed', () => {
  const recovered = decided('w', 1, 2);
  const applied = { ...recovered, kind: 'applied' as const };
  expect(recoveredOperations([trace('n1', [recovered])], 'w')).toBe(0);
  expect(recoveredOperations([trace('n1', [recovered]), trace('n2', [applied])], 'w')).toBe(1);
  const fast = decided('w', 2, 1);
  expect(recoveredOperations([trace('n1', [fast, { ...fast, kind: 'applied' }])], 'w')).toBe(0);
});
