import { expect, test } from 'vitest';
import { type ReceiptCount } from '#interfaces';
import { checkReceipts } from './check-receipts.ts';

function check(
  kind: ReceiptCount['kind'],
  type: ReceiptCount['type'],
  answers: readonly string[],
  node = 'n1',
): string {
  const receipt = { node, isPassedOn: false, answers };
  return checkReceipts([{ node: 'n1', kind, type, receipt, first: 7, count: 1 }], {
    failStatuses: [429],
    ratePerSecond: 10,
  }).join();
}

test.each([
  ['write', 'ok', ['307', '204']],
  ['write', 'fail', []],
  ['write', 'fail', ['429']],
  ['write', 'fail', ['fail']],
  ['write', 'info', ['503']],
  ['cas', 'fail', ['409']],
  ['cas', 'fail', ['200 false']],
  ['cas', 'ok', ['404 missing']],
  ['read', 'fail', ['none']],
] as const)('a %s may be %s after %j', (kind, type, answers) => {
  expect(check(kind, type, answers)).toBe('');
});

test.each([
  ['write', 'fail', ['503'], 'is recorded as failed after the response 503'],
  ['write', 'fail', ['409'], 'is recorded as failed after the response 409'],
  ['cas', 'fail', ['none'], 'is recorded as failed after an error or a timeout'],
  ['write', 'ok', ['202'], 'is recorded as ok after the response 202'],
  ['cas', 'ok', ['404'], 'is recorded as ok after the response 404'],
  ['write', 'ok', ['503', '200'], 'was sent again after the response 503'],
] as const)('a %s cannot be %s after %j', (kind, type, answers, sentence) => {
  expect(check(kind, type, answers)).toContain(`operation 7 ${sentence}`);
});

test('an operation is recorded on the node that its client reached', () => {
  expect(check('read', 'ok', [], 'n2')).toBe('operation 7 is recorded on n1, but its client talked to n2');
});
