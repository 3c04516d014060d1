import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { discountUnsupported, type UncheckedVerdicts } from './discount-unsupported.ts';
import { judgeRecords } from './judge-records.ts';

const values = { n1: '1', n2: '2' };
const run = {
  nodes: ['n1', 'n2'],
  ops: [],
  records: { localReads: [{ key: 'x', values, again: values }] },
  profile: { oracles: { hasLocalReads: true, allowedAssertions: [] } },
  audit: {},
};

test('local reads do not count if a fault may still have been in force', () => {
  const value = { phase: 'heal-all', error: 'the rules are still there' };
  const unhealed: Op = { index: 0, process: 'nemesis', type: 'info', f: 'heal-all', value, timeNs: 0 };
  expect(judgeRecords(run)).toMatchObject([{ verdict: { kind: 'invalid' } }]);
  expect(judgeRecords({ ...run, ops: [unhealed] })).toEqual([]);
});

test.for<[Partial<UncheckedVerdicts>, string]>([
  [{}, 'invalid'],
  [{ deviations: ['n1 was restarted with another data directory'] }, 'unknown'],
  [{ contradictions: ['all clients talked to n1'] }, 'unknown'],
])('after %j of the harness, a violation that an oracle found is %s', ([errors, kind]) => {
  const { verdicts } = discountUnsupported({
    history: { checker: 'linearizability', verdict: { kind: 'valid', evidence: [] } },
    audit: { verdicts: [], alarms: [], witness: null },
    oracles: judgeRecords(run),
    contradictions: [],
    ...errors,
  });
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['valid', kind]);
});
