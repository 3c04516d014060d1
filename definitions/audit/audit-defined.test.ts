import { expect, test } from 'vitest';
import { equalNodes, timesOf } from '#nemesis';
import { type AuditedPlan, auditDefined } from './audit-defined.ts';

test.each([
  [true, []],
  [false, ['its leader, state digests (kv does not report that).']],
])('if it is %s that a system reports everything, the notes on that are %j', async (reports, notes) => {
  const system = { name: 'kv', source: 'kv.yaml', set: {}, image: null, needs: null, alarms: [] };
  const plan: AuditedPlan = {
    ...equalNodes(['n1', 'n2', 'n3']),
    environment: 'sim',
    nemesis: 'none',
    faultKinds: [],
    schedule: { kind: 'windows', steps: [] },
    system: {
      ...system,
      hasLeader: reports,
      hasDigest: reports,
      claims: { file: null },
      allowedAlarms: [],
      times: timesOf({}),
    },
  };
  const { notJudged } = await auditDefined(plan, [], []);
  expect(notJudged.filter((note) => note.includes('does not report that'))).toEqual(notes);
});
