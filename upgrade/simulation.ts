import type { SimulationRecord } from '#harness/stored';

type Later = 'model' | 'architecture' | 'searchPaths' | 'folders' | 'startBytes';

/** The content of a `simulation.json` of any release. */
type AnySimulation = Omit<SimulationRecord, Later | 'machine'> &
  Partial<Pick<SimulationRecord, Later>> &
  Readonly<{
    machine: Pick<SimulationRecord['machine'], 'kernel' | 'node'>;
    secrets?: Readonly<Record<string, string>>;
  }>;

/** A stored simulation with today's fields. The first model was not recorded, and the first releases simulated only on x86-64. */
export function upgradeSimulation(stored: object): SimulationRecord {
  const { secrets, ...record } = stored as AnySimulation;
  return {
    model: 1,
    architecture: 'x64',
    searchPaths: null,
    folders: { home: null, project: null },
    startBytes: 0,
    ...(secrets !== undefined && { secretNames: Object.keys(secrets) }),
    ...record,
    machine: { processor: 'unknown', lowLimits: [], ...record.machine },
  };
}
