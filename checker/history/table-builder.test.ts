import { describe, expect, test } from 'vitest';
import { neverReturned } from './operation-table.ts';
import { TableBuilder } from './table-builder.ts';

test('rows are in invocation order, and functions, keys and values are stored once', () => {
  const builder = new TableBuilder();
  builder.invoke({ process: 1, f: 'write', key: 'x', value: 3, timeNs: 10 });
  builder.skip();
  builder.invoke({ process: 2, f: 'read', key: 'x', value: null, timeNs: 20, node: 'n2' });
  builder.complete({ process: 2, type: 'ok', f: 'read', value: 3, timeNs: 30 });
  builder.complete({ process: 1, type: 'fail', f: 'write', key: 'x', value: 3, timeNs: 40 });
  builder.invoke({ process: 2, f: 'write', key: 'y', value: [1, 2] });
  builder.complete({ process: 2, type: 'info', value: null, timeNs: 60 });
  expect(builder.build()).toEqual({
    size: 3,
    process: Int32Array.of(1, 2, 2),
    f: Uint8Array.of(0, 1, 0),
    key: Int32Array.of(0, 0, 1),
    input: Int32Array.of(0, 1, 2),
    output: Int32Array.of(-1, 0, -1),
    type: Uint8Array.of(1, 0, 2),
    call: Int32Array.of(0, 2, 5),
    ret: Int32Array.of(4, 3, neverReturned),
    times: { callNs: Float64Array.of(10, 20, Number.NaN), retNs: Float64Array.of(40, 30, 60) },
    homes: { node: Int32Array.of(-1, 0, -1), nodes: ['n2'] },
    functions: ['write', 'read'],
    keys: ['x', 'y'],
    values: [3, null, [1, 2]],
  });
  expect(builder.events).toBe(7);
});

test('an operation still running at the end is info, and a table without times is marked as such', () => {
  const builder = new TableBuilder();
  builder.invoke({ process: 1, f: 'read', value: null });
  expect(builder.build()).toMatchObject({
    type: Uint8Array.of(2),
    ret: Int32Array.of(neverReturned),
    times: null,
    homes: null,
  });
});

test('a response without a process is matched to the running operation with the same function', () => {
  const builder = new TableBuilder();
  builder.invoke({ process: null, f: 'read', value: null });
  builder.invoke({ process: null, f: 'write', value: 1 });
  builder.complete({ process: null, type: 'ok', f: 'write', value: 1 });
  builder.invoke({ process: null, f: 'write', value: 2 });
  builder.complete({ process: null, type: 'ok', f: 'read', value: 1 });
  const { process, ret } = builder.build();
  expect([...ret]).toEqual([4, 2, neverReturned]);
  expect(new Set(process).size).toBe(3);
});

test('a built table is not affected by later changes to the builder', () => {
  const builder = new TableBuilder();
  builder.invoke({ process: 1, f: 'read', value: null });
  const table = builder.build();
  builder.complete({ process: 1, type: 'ok', value: 3 });
  builder.invoke({ process: 1, f: 'write', value: 4 });
  expect(table).toMatchObject({ size: 1, type: Uint8Array.of(2), output: Int32Array.of(-1), functions: ['read'] });
});

const read = { process: 1, f: 'read', key: 'x', value: null };
test.each<[string, (builder: TableBuilder) => void, string]>([
  [
    'a second invocation of a busy process',
    (builder) => builder.invoke(read),
    'process 1 begins an operation while its read of key "x" (event 0, counted from 0) is still running. If its response was lost, record "info"; if the client runs several operations at once, give each its own process',
  ],
  [
    'a completion without an invocation',
    (builder) => builder.complete({ process: 2, type: 'ok', value: 3 }),
    'process 2 completes an operation that it never began',
  ],
  [
    'a second completion',
    (builder) => {
      builder.complete({ process: 1, type: 'ok', value: 3 });
      builder.complete({ process: 1, type: 'fail', value: 3 });
    },
    'process 1 completes its read of key "x" (event 0, counted from 0) a second time',
  ],
  [
    'a completion after info',
    (builder) => {
      builder.complete({ process: 1, type: 'info', value: null });
      builder.complete({ process: 1, type: 'ok', value: 3 });
    },
    'process 1 completes its read of key "x" (event 0, counted from 0) a second time',
  ],
  [
    'a completion of another function',
    (builder) => builder.complete({ process: 1, type: 'ok', f: 'write', value: 3 }),
    'process 1 began a read of key "x" (event 0, counted from 0), and completes write',
  ],
  [
    'a completion of another key',
    (builder) => builder.complete({ process: 1, type: 'ok', f: 'read', key: 'y', value: 3 }),
    'process 1 began a read of key "x" (event 0, counted from 0), and completes read of key "y"',
  ],
  [
    'a completion without a process where none such is running',
    (builder) => builder.complete({ process: null, type: 'ok', f: 'read', value: 3 }),
    'a completion has no process, and no read without a process is running',
  ],
  [
    'a completion without a process that may be of two operations',
    (builder) => {
      builder.invoke({ ...read, process: null });
      builder.invoke({ ...read, process: null });
      builder.complete({ process: null, type: 'ok', f: 'read', value: 3 });
    },
    'a completion has no process, and 2 read without a process are running; record the processes',
  ],
])('%s is rejected', (_what, go, fact) => {
  const builder = new TableBuilder();
  builder.invoke(read);
  expect(() => go(builder)).toThrow(
    expect.objectContaining({
      code: 'HISTORY_UNPAIRED',
      message: `expected alternating invocations and completions, found that ${fact}`,
    }),
  );
});

test('a process that continues after info is treated as a new process, with a note', () => {
  const builder = new TableBuilder();
  builder.invoke(read);
  builder.complete({ process: 1, type: 'info', value: null });
  builder.invoke(read);
  builder.complete({ process: 1, type: 'ok', value: 3 });
  builder.invoke({ ...read, process: 2 });
  expect([...builder.build().process]).toEqual([1, 2, 3]);
  expect(builder.notes).toEqual([
    'Processes were numbered: 2 is process 3.',
    'A process that continues after "info" counts as a new one, because the old operation may still take effect: process 1 is process 2 from event 2 on.',
  ]);
});

test('processes may be names or numbers of any size', () => {
  const builder = new TableBuilder();
  for (const process of ['client-a', -1, 2n ** 63n, 7, 'client-a (2)']) builder.invoke({ ...read, process });
  builder.complete({ process: 'client-a', type: 'ok', value: 3 });
  const { process, ret } = builder.build();
  expect([...process]).toEqual([0, 1, 2, 7, 8]);
  expect(ret[0]).toBe(5);
});

test('more functions than a column can hold are rejected', () => {
  const builder = new TableBuilder();
  for (let process = 0; process < 256; process += 1) builder.invoke({ process, f: `f${process}`, value: null });
  expect(() => builder.invoke({ process: 256, f: 'one more', value: null })).toThrow(
    'expected at most 256 different functions',
  );
});

test('columns that would exceed the memory limit are not allocated', () => {
  const fill = (memoryLimitBytes: number): number => {
    const builder = new TableBuilder({ memoryLimitBytes });
    for (let process = 0; process < 2000; process += 1) builder.invoke({ process, f: 'read', value: null });
    return builder.build().size;
  };
  expect(fill(2 ** 20)).toBe(2000);
  // The arrays for 2048 rows of 26 bytes are allocated one by one while those for 1024 are still held. Copies of 9 bytes a row come last.
  expect(() => fill(50_000)).toThrow('expected a history that fits into 0 MB, found a longer one');
  expect(() => fill(65_000)).toThrow(expect.objectContaining({ code: 'HISTORY_TOO_LARGE' }));
});

describe('a completion must match its invocation', () => {
  test.each([
    ['write', 1, 2],
    ['add', 1, '1'],
    ['enqueue', 'a', 'b'],
    ['push', 1, 2],
  ])('a %s that completes with a different value is rejected', (f, value, other) => {
    const builder = new TableBuilder();
    builder.invoke({ process: 3, f, value });
    expect(() => builder.complete({ process: 3, type: 'ok', value: other })).toThrow(
      `expected process 3 to complete its ${f} (event 0, counted from 0) with ${JSON.stringify(value)}, as invoked, found ${JSON.stringify(other)}`,
    );
  });

  test('a response may be empty or a success flag, and is ignored unless it is ok', () => {
    const builder = new TableBuilder();
    builder.invoke({ process: 0, f: 'write', value: 1 });
    builder.complete({ process: 0, type: 'ok', value: null });
    builder.invoke({ process: 0, f: 'write', value: 1 });
    builder.complete({ process: 0, type: 'fail', value: 'timeout' });
    builder.invoke({ process: 0, f: 'acquire', value: null });
    builder.complete({ process: 0, type: 'ok', value: 17 });
    builder.invoke({ process: 1, f: 'remove', value: 4 });
    builder.complete({ process: 1, type: 'ok', value: false });
    expect(builder.build().size).toBe(4);
  });
});
