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
