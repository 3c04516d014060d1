import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { seededRng } from '#foundation';
import type { DiskCall, Exit } from '#interfaces';
import { placeFault } from '#nemesis';
import { isCrash, withFailedReads } from './node-exits.ts';

test.each<[DiskCall, string, Exit, boolean]>([
  ['read', 'n1', { code: 1 }, false],
  ['open', 'n1', { code: 2 }, false],
  ['read', 'n1', { signal: 'SIGSEGV' }, true],
  ['read', 'n1', { code: 139 }, true],
  ['read', 'n2', { code: 1 }, true],
  ['write', 'n1', { code: 1 }, true],
])('after a failed %s on n1, a later life of %s that ends with %j has crashed: %s', (call, node, exit, isViolation) => {
  const place = { kind: 'call', call, files: 'snapshot', stack: [] } as const;
  const plan = placeFault(place, 'eio', ['n1', 'n2'], seededRng(1));
  const value = { phase: 'probe', fault: 'fault' in plan && plan.fault, struck: 'n1', place };
  const line: Op = { index: 0, process: 'nemesis', type: 'info', f: 'error', value, timeNs: 0 };
  const exits = withFailedReads([{ node, exit, status: '', logTail: '' }], [line]);
  expect(exits.map((one) => isCrash(one, { isExitViolation: true }))).toEqual([isViolation]);
});

test('a failed read excuses neither an earlier exit, nor one of a start that has served a client', () => {
  const place = { kind: 'call', call: 'read', files: 'snapshot', stack: [] } as const;
  const plan = placeFault(place, 'eio', ['n1'], seededRng(1));
  const nemesis = (timeNs: number, value: unknown): Op => ({
    index: 0,
    process: 'nemesis',
    type: 'info',
    f: 'error',
    value,
    timeNs,
  });
  const ops = [
    nemesis(10, { phase: 'probe', fault: 'fault' in plan && plan.fault, struck: 'n1', place }),
    { index: 0, process: 0, type: 'ok', f: 'read', value: null, node: 'n1', timeNs: 20 },
    nemesis(30, { phase: 'healing', fault: { kind: 'kill', nodes: ['n1'] } }),
  ] as const;
  const exits = [5, 15, 25, 35].map((atNs) => ({ node: 'n1', atNs, exit: { code: 2 }, status: '', logTail: '' }));
  expect(withFailedReads(exits, ops).map((one) => isCrash(one, { isExitViolation: true }))).toEqual([
    true,
    false,
    true,
    false,
  ]);
});

test.each([
  [['invoke', 'ok'], true],
  [['ok'], false],
  [['invoke', 'fail'], false],
] as const)('after a failed read, a kill and the lines %j, a failed start is a crash: %s', (types, isViolation) => {
  const place = { kind: 'call', call: 'read', files: 'snapshot', stack: [] } as const;
  const plan = placeFault(place, 'eio', ['n1'], seededRng(1));
  const nemesis = (value: unknown): Op => ({ index: 0, process: 'nemesis', type: 'info', f: '', value, timeNs: 0 });
  const kill = { kind: 'kill', nodes: ['n1'] };
  const ops = [
    nemesis({ phase: 'probe', fault: 'fault' in plan && plan.fault, struck: 'n1', place }),
    nemesis({ phase: 'probe', fault: kill, effective: true }),
    nemesis({ phase: 'healing', fault: kill }),
    ...types.map((type): Op => ({ index: 0, process: 0, type, f: 'read', value: null, node: 'n1', timeNs: 0 })),
    nemesis({ phase: 'healing', fault: kill }),
  ];
  const exits = withFailedReads([{ node: 'n1', exit: { code: 1 }, status: '', logTail: '' }], ops);
  expect(exits.map((one) => isCrash(one, { isExitViolation: true }))).toEqual([isViolation]);
});
