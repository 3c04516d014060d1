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
