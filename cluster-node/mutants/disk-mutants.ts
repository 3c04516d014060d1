import type { JournalRecord } from '../protocol/records.ts';
import { broken, type Mutant, sizes } from './mutant.ts';

/** Nodes that trust their disk, or their memory, too much. protocol.md 2.2 and 4.8. */
export const diskMutants: readonly Mutant[] = [
  {
    name: 'amnesia',
    number: 34,
    wrongStep: 'a restarted node ignores its data directory',
    system: sizes(3, 2, 2, 3),
    rules: broken({ remembered: () => [] }),
  },
  {
    name: 'snapshot-without-sessions',
    number: 41,
    wrongStep: 'a node that restarts from a snapshot has the data, but not the outcomes of earlier commands',
    system: sizes(3, 2, 2),
    rules: broken({ remembered: (records) => records.map(withoutSessions) }),
  },
  {
    name: 'snapshot-resets-acceptor',
    number: 50,
    wrongStep: 'a node that restarts from a snapshot ignores its promises and its votes in later instances',
    system: sizes(3, 2, 2),
    rules: broken({
      remembered: (records) =>
        records[0]?.kind === 'snapshot'
          ? records.filter((record) => record.kind === 'began' || !('round' in record))
          : records,
    }),
  },
  {
    name: 'last-checksum-ignored',
    number: 74,
    wrongStep: 'a restarted node does not check the last frame of its journal, which a crash may have damaged',
    system: sizes(3, 2, 2),
    rules: broken({ keepsLastFrame: () => true }),
  },
  {
    name: 'memory-reported-as-disk',
    number: 75,
    wrongStep: 'a node reports in-memory decisions as written to disk, so the others forget them',
    system: sizes(4, 3, 2),
    rules: broken({ reportsRecorded: (_onDisk, known) => known, keptInstances: 0 }),
  },
  {
    name: 'never-synced',
    number: 78,
    wrongStep: 'a node never syncs its journal, so it forgets its votes when the power fails',
    system: sizes(3, 2, 2),
    rules: broken({ syncs: () => false }),
  },
];

function withoutSessions(record: JournalRecord): JournalRecord {
  if (record.kind !== 'snapshot') return record;
  const [registers, transactions] = JSON.parse(record.state) as readonly unknown[];
  return { ...record, state: JSON.stringify([registers, transactions, []]) };
}
