import { expect, test } from 'vitest';
import { preparePaxosRun } from '../plan/prepare-paxos-run.ts';
import { auditPaxos } from './audit-paxos.ts';

test('a node alarm describes commands in readable form', async () => {
  const plan = preparePaxosRun('register', { environment: 'sim', seed: '1' });
  const command = JSON.stringify('["run-1/5",1,1,"write","r2",3]');
  const alarms = [{ node: 'n2', message: `two values may have been chosen in instance 12: ${command} and a no-op` }];
  const audit = await auditPaxos(plan, [], { ops: [], digests: null, alarms });
  expect(audit.alarms).toEqual([
    { node: 'n2', message: 'two values may have been chosen in instance 12: "r2=3 (client 5.1)" and a no-op' },
  ]);
});
