import { bundledWorkloads, usualAliases } from '#workloads';
import type { RunRequest } from './run-options.ts';

/** A named set of options that differ from the defaults of `run`. The command line overrides them. */
export type Preset = Readonly<{ name: string; description: string; options: RunRequest }>;

/** Every preset, as `list` prints them. */
export const presets: readonly Preset[] = [
  ...bundledWorkloads.map(({ name, description }) => ({ name, description, options: { workload: name } })),
  ...Object.keys(usualAliases).map((name) => ({
    name,
    description: `single-${name} or keyed-${name}, as the system chooses; the report says which`,
    options: { workload: name },
  })),
  {
    name: 'long',
    description: 'registers for four hours, with few operations and a fault every two minutes',
    options: { rate: '2', timeLimit: '14400', nemesisInterval: '120' },
  },
];
