import { append } from './append.ts';
import { echo } from './echo.ts';
import { eventualCounter } from './eventual-counter.ts';
import { eventualSet } from './eventual-set.ts';
import { kafka } from './kafka.ts';
import { registerOps, registers } from './register.ts';
import { rwRegister } from './rw-register.ts';
import type { Workload } from './workload.ts';

/** The workloads that only nodes for Maelstrom get, under its names. Its `unique-ids` is the bundled one. */
export const maelstromWorkloads: readonly Workload[] = [
  echo,
  eventualSet('broadcast'),
  eventualSet('g-set'),
  eventualCounter('g-counter', 0),
  eventualCounter('pn-counter', -5),
  kafka,
  {
    ...withoutFinalReads(registers),
    name: 'lin-kv',
    // In its protocol, a cas of a missing key always fails.
    generator: ({ register, usesZero = false }) =>
      registerOps({ ...register, expectsNull: false, ...(usesZero && { zero: 'read' }) }),
  },
  { ...withoutFinalReads(append), name: 'txn-list-append' },
  {
    ...withoutFinalReads(rwRegister),
    name: 'txn-rw-register',
    check: { model: 'rw-register', consistency: 'strict-serializable', writesFollowReads: true },
  },
];

/** Maelstrom has none for these, and they would change the number of messages per operation. */
function withoutFinalReads({ finalReads: _reads, kept: _kept, ...workload }: Workload): Workload {
  return workload;
}
