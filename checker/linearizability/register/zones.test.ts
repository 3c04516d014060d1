import { expect, test } from 'vitest';
import { TableBuilder } from '../../history/table-builder.ts';
import { type GeneratedRegisters, generateRegisters } from '../../testing/generate-registers.ts';
import { Budget } from '../budget.ts';
import type { Decision } from '../decider.ts';
import { registerCalls, registerColumns } from './register-calls.ts';
import { zones } from './zones.ts';

type Step = readonly [process: number, type: 'invoke' | 'ok' | 'info', f: 'read' | 'write' | 'cas', value: unknown];

const budget = (memoryLimitBytes = 2 ** 30): Budget => new Budget({ now: () => 0, timeLimitMs: 1, memoryLimitBytes });

function decide(...steps: readonly Step[]): Decision {
  const builder = new TableBuilder();
  for (const [process, type, f, value] of steps) {
    if (type === 'invoke') builder.invoke({ process, f, value });
    else builder.complete({ process, type, f, value });
  }
  const table = builder.build();
  return zones.decide(
    registerCalls(
      registerColumns(table),
      Int32Array.from({ length: table.size }, (_, i) => i),
    ),
    budget(),
  );
}

function decideGenerated(shape: Partial<GeneratedRegisters>, memoryLimitBytes?: number): Decision {
  const table = generateRegisters({
    seed: 1,
    operations: 20_000,
    clients: 20,
    keys: 1,
    values: 'unique',
    crashPercent: 1,
    hasStaleRead: false,
    ...shape,
  });
  const rows = Int32Array.from({ length: table.size }, (_, i) => i);
  return zones.decide(registerCalls(registerColumns(table), rows), budget(memoryLimitBytes));
}

test('a stale read conflicts with the two writes and the read between them', () => {
  const decision = decide(
    [0, 'invoke', 'write', 1],
    [0, 'ok', 'write', 1],
    [0, 'invoke', 'write', 2],
    [0, 'ok', 'write', 2],
    [1, 'invoke', 'read', null],
    [1, 'ok', 'read', 1],
  );
  expect(decision).toMatchObject({ kind: 'not-linearizable', conflict: [2, 0, 1] });
});

test('a value cannot be read before its write begins', () => {
  const decision = decide(
    [1, 'invoke', 'read', null],
    [1, 'ok', 'read', 1],
    [0, 'invoke', 'write', 1],
    [0, 'ok', 'write', 1],
  );
  expect(decision).toMatchObject({ kind: 'not-linearizable', conflict: [0, 1] });
});

test('only one cas can replace a value that is written once', () => {
  const decision = decide(
    [0, 'invoke', 'cas', [null, 1]],
    [1, 'invoke', 'cas', [null, 2]],
    [0, 'ok', 'cas', [null, 1]],
    [1, 'ok', 'cas', [null, 2]],
  );
  expect(decision).toMatchObject({ kind: 'not-linearizable', conflict: [1, 0] });
});

test('cas operations that depend on each other form a cycle', () => {
  const decision = decide(
    [0, 'invoke', 'cas', [1, 2]],
    [1, 'invoke', 'cas', [2, 1]],
    [0, 'ok', 'cas', [1, 2]],
    [1, 'ok', 'cas', [2, 1]],
  );
  expect(decision).toMatchObject({ kind: 'not-linearizable', conflict: [1, 0] });
});

test('a crashed write took effect if its value is read, however late', () => {
  const crashed: readonly Step[] = [
    [0, 'invoke', 'write', 1],
    [0, 'info', 'write', null],
    [1, 'invoke', 'write', 2],
    [1, 'ok', 'write', 2],
    [1, 'invoke', 'read', null],
    [1, 'ok', 'read', 1],
  ];
  expect(decide(...crashed)).toMatchObject({ kind: 'linearizable' });
  expect(decide(...crashed, [1, 'invoke', 'read', null], [1, 'ok', 'read', 2])).toMatchObject({
    kind: 'not-linearizable',
  });
});

test('a value written twice is declined, unless the duplicate is a crashed write that no read needs', () => {
  const again: readonly Step[] = [
    [0, 'invoke', 'write', 1],
    [0, 'ok', 'write', 1],
    [1, 'invoke', 'write', 1],
    [1, 'info', 'write', 1],
  ];
  expect(decide(...again)).toMatchObject({ kind: 'linearizable' });
  expect(decide(...again, [0, 'invoke', 'read', null], [0, 'ok', 'read', 1])).toMatchObject({ kind: 'declined' });
});

test.each([0, 5])(
  'with %i percent crashed, a generated history is linearizable and a stale read is explained by a few calls',
  (crashPercent) => {
    expect(decideGenerated({ crashPercent })).toEqual({ kind: 'linearizable' });
    const decision = decideGenerated({ crashPercent, hasStaleRead: true });
    expect(decision.kind).toBe('not-linearizable');
    if (decision.kind === 'not-linearizable') expect(decision.conflict?.length).toBeLessThanOrEqual(12);
  },
);

test('nothing is decided without enough memory for the columns', () => {
  expect(decideGenerated({}, 1_000)).toEqual({ kind: 'exhausted', limit: 'memory', linearizedMax: 0 });
});
