import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { TableBuilder } from '../history/table-builder.ts';
import { plainCheckerNamed } from '../plain/named-plain-checkers.ts';
import { explainPlainly } from './explain-plainly.ts';
import { explanationForms } from './explanation.ts';
import { readBack } from './testing/read-back.ts';

type Done = readonly [f: string, input: unknown, output?: unknown];

function historyOf(operations: readonly Done[]): OperationTable {
  const builder = new TableBuilder();
  for (const [f, value, output = value] of operations) {
    builder.invoke({ process: 0, f, value });
    builder.complete({ process: 0, type: 'ok', value: output });
  }
  return builder.build();
}

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, place) => place);
const long = (name: string): string => name.padEnd(100_000, '.');
const all = numbers(1000);
const without77 = all.filter((n) => n !== 77);

test.each<[string, string, readonly (readonly number[])[], number]>([
  ['set-full', 'lost: [77]', [all, without77, without77], 2],
  ['jepsen-set', 'lost: [77]', [all, without77], 2],
  ['set-linearizable', 'stale: [77]', [all, without77, all], 3],
  ['set-full', 'duplicated: [77]', [all, [...all, 77], all], 2],
  ['set-full', 'unexpected: [-77]', [all, [...all, -77], [...all, -77]], all.length + 1],
])('without time to shrink, %s still shows "%s" on a small page', (model, sentence, outputs, operationsMax) => {
  const reads = outputs.flatMap((output) => numbers(10).map((): Done => ['read', null, output]));
  const table = historyOf([...all.map((n): Done => ['add', n]), ...reads]);
  const checker = plainCheckerNamed(model);
  let ms = 0;
  const limits = { now: () => (ms += 10), timeLimitMs: 0 };
  const explanation = checker && explainPlainly(table, { model, checker, isMeant: () => true }, limits);
  expect(explanation?.operations.length).toBeLessThanOrEqual(operationsMax);
  const { html = '', minimal = [] } = explanationForms(explanation ? [explanation] : []) ?? {};
  expect(html.length).toBeLessThan(30_000);
  expect(html).toContain(sentence);
  expect(html).toContain('<td>read</td>');
  expect(html).toContain('violation.jsonl');
  expect(checkHistory(readBack(minimal), { model })).toMatchObject({
    kind: 'invalid',
    evidence: expect.arrayContaining([sentence]),
  });
});

test.each<[string, readonly Done[]]>([
  [
    'set-full',
    [
      ['add', long('wrong')],
      ['read', null, []],
    ],
  ],
  [
    'register',
    [
      ['write', long('wrong')],
      ['write', long('new')],
      ['read', null, long('wrong')],
    ],
  ],
  [
    'list-append',
    [
      ['txn', [['append', 'x', long('wrong')]]],
      ['txn', [['r', 'x', null]], [['r', 'x', []]]],
    ],
  ],
])('of a long string in %s, only the minimal history has the middle', (model, operations) => {
  const forms = explanationForms(checkHistory(historyOf(operations), { model, explain: true }).explanations ?? []);
  expect(JSON.stringify([forms?.words, forms?.html, forms?.svg]).length).toBeLessThan(50_000);
  expect(forms?.html).toMatch(/wrong\.+ … \(\d+ characters left out\)[^]*violation\.jsonl/);
  expect(forms?.minimal.join('')).toContain(long('wrong'));
});
