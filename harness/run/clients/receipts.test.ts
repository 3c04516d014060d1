import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Receipt } from '#interfaces';
import { Receipts } from './receipts.ts';

test('operations are counted together only if their nodes, outcomes and receipts are the same', () => {
  const usual: Receipt = { node: 'n1', isPassedOn: false, answers: ['200'] };
  const different: readonly (readonly [node: string, type: Op['type'], receipt: Receipt | null])[] = [
    ['n1', 'ok', usual],
    ['n2', 'ok', usual],
    ['n1', 'fail', usual],
    ['n1', 'ok', null],
    ['n1', 'ok', { ...usual, node: 'n2' }],
    ['n1', 'ok', { ...usual, isPassedOn: true }],
    ['n1', 'ok', { ...usual, answers: ['503'] }],
    ['n1', 'ok', { ...usual, answers: ['200', '200'] }],
  ];
  const receipts = new Receipts();
  const op = { process: 0, f: 'write', value: 1 };
  for (const [index, [node, type, receipt]] of [...different, ...structuredClone(different)].entries()) {
    receipts.add({ ...op, atNs: 0 }, { ...op, index, type, node, timeNs: 0 }, receipt);
  }
  expect(receipts.all).toEqual(
    different.map(([node, type, receipt], first) => ({ node, kind: 'write', type, receipt, first, count: 2 })),
  );
});
