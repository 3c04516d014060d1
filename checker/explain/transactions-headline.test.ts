import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { tableOfTransactions } from '../transactions/table-of-transactions.ts';
import { explanationForms } from './explanation.ts';

test('the headline names the same transactions as the page and the minimal history', () => {
  const table = tableOfTransactions([
    { process: 0, type: 'ok', value: [['append', 'x', 1]] },
    { process: 1, type: 'ok', value: [['r', 'x', null]] },
    { process: 2, type: 'ok', value: [['r', 'y', null]] },
  ]);
  const verdict = checkHistory(table, { explain: true });
  const sentence = verdict.kind === 'invalid' ? verdict.evidence[0] : undefined;
  expect(sentence).toBe(
    'G-single-item-realtime: [["append","x",1]] by process 0 (position 0 to 1) and [["r","x",null]] by process 1 (position 2 to 3) contradict each other.',
  );
  const forms = explanationForms(verdict.explanations ?? []);
  expect(forms?.html.replaceAll('&quot;', '"')).toContain(`<p class="lead">${sentence}</p>`);
  expect(forms?.minimal.join('').match(/"index":\d/g)).toEqual(['"index":0', '"index":1', '"index":2', '"index":3']);
});
