import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { anomalySentence } from '../naming/anomaly-sentence.ts';
import type { Op } from './op.ts';
import { pairOps } from './pair-ops.ts';
import { tableOfOps } from './table-rows.ts';

test('a violation names the node that answered, and not the one that was asked', () => {
  const lines = [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 1, type: 'invoke', f: 'read', value: null },
    { process: 1, type: 'ok', f: 'read', value: null, answeredBy: 'n5' },
  ] as const;
  const ops = lines.map((line, index): Op => ({ index, node: 'n1', timeNs: index, ...line }));
  for (const history of [ops, tableOfOps(ops)]) {
    const verdict = checkHistory(history, { explain: true });
    expect(verdict.anomaly).toContain(' on n5: ');
    expect(anomalySentence(pairOps(ops), verdict)).toBe(verdict.anomaly);
  }
});
