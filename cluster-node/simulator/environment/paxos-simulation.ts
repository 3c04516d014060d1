import type { SystemProfile } from '#interfaces';

/** The simulator of the built-in node. It is loaded when a run needs it. */
export const paxosSimulation: Required<Pick<SystemProfile, 'simulation'>> = {
  simulation: async () => new (await import('./sim-environment.ts')).SimEnvironment(),
};
