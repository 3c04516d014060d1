import type { RunRequest } from './run-options.ts';

/** A named set of options that differ from the defaults of `run`. The command line overrides them. */
export type Preset = Readonly<{ name: string; description: string; options: RunRequest }>;

/** Every preset, as `list` prints them. */
export const presets: readonly Preset[] = [
  {
    name: 'register',
    description: 'linearizable registers (read, write, cas) under partitions, kills and pauses',
    options: {},
  },
  {
    name: 'append',
    description: 'strict-serializable transactions (list appends and reads) under the same faults',
    options: { workload: 'append' },
  },
  {
    name: 'rw-register',
    description: 'strict-serializable transactions that read and write several registers',
    options: { workload: 'rw-register' },
  },
  {
    name: 'counter',
    description: 'counters that never lose or repeat an increment',
    options: { workload: 'counter' },
  },
  {
    name: 'bank',
    description: 'transfers between accounts; the total never changes, and no account goes below zero',
    options: { workload: 'bank' },
  },
  {
    name: 'set',
    description: 'a set that must contain all added elements at the end',
    options: { workload: 'set' },
  },
  {
    name: 'queue',
    description: 'a queue that must deliver all elements in order',
    options: { workload: 'queue' },
  },
  {
    name: 'lock',
    description: 'a lock held by one client at a time, with increasing tokens',
    options: { workload: 'lock' },
  },
  {
    name: 'unique-ids',
    description: 'identifiers that are never issued twice',
    options: { workload: 'unique-ids' },
  },
  {
    name: 'monotonic',
    description: 'clients that switch nodes and never see older state',
    options: { workload: 'monotonic' },
  },
  {
    name: 'long',
    description: 'registers for four hours, with few operations and a fault every two minutes',
    options: { rate: '2', timeLimit: '14400', nemesisInterval: '120' },
  },
];
