import type { Rng } from '#interfaces';
import { numbered } from '../generator/drawn.ts';
import type { Intent } from '../generator/intent.ts';
import { read, updateAndReturn } from '../operation-rules.ts';
import type { Workload } from '../workload.ts';
import { checkRanges } from './check-ranges.ts';
import { plantDeletedKey, plantMissingKey, plantOldRevision } from './plant-ranges.ts';
import { type KeyRange, type RangeRequest, shownEntries } from './range-call.ts';

/** Keys are whole numbers below this. */
const keysEnd = 99_999_999;
/** The keys in use move on, so that old ones stay as they are, and show a loss. */
const keysInUse = 8;
const opsPerKey = 6;
const wideKeys = 40;
/** This share of the puts returns to an older key, because none stays in use for as long as a fault lasts. */
const olderShare = 1 / 4;
const shares = { read: 8, put: 4, txn: 8, delete: 3, compact: 1 };
const kinds = Object.entries(shares).flatMap(([f, count]) => Array.from({ length: count }, () => f));

/** For a store that numbers its changes, and keeps old revisions until it is told to compact them. */
export const ranges: Workload = {
  name: 'ranges',
  description: 'transactions, deletes and reads over ranges of keys, also at old revisions',
  operations: {
    read,
    put: updateAndReturn,
    delete: updateAndReturn,
    txn: { ...updateAndReturn, refusedBy: 'value' },
    compact: { ...updateAndReturn, refusedBy: 'value' },
  },
  upkeep: ['delete', 'compact'],
  optional: ['delete', 'txn', 'compact'],
  generator: ({ omitted = [], lacked = [] }) => {
    const unused = [...omitted, ...lacked, ...(lacked.includes('old-revisions') ? ['compact'] : [])];
    const used = kinds.filter((f) => !unused.includes(f));
    return numbered((id, rng) => intentOf(rng.pick(used), id, rng, lacked));
  },
  hasReads: true,
  finalReads: () => [{ f: 'read', value: { read: [0, keysEnd] } }],
  shownWrites: shownEntries,
  check: async (ops) => checkRanges(ops),
  plantings: { 'missing key': plantMissingKey, 'deleted key': plantDeletedKey, 'old revision': plantOldRevision },
};

function intentOf(f: string, id: number, rng: Rng, lacked: readonly string[]): Intent {
  const first = Math.floor(id / opsPerKey);
  const end = first + keysInUse;
  const from = rng.int(first, end - 1);
  const [narrow, seen]: readonly [KeyRange, KeyRange] = [
    [from, from + rng.int(1, 3)],
    [rng.pick([first, first, Math.max(0, end - wideKeys)]), end],
  ];
  const back = lacked.includes('old-revisions') ? null : rng.pick([null, null, null, 0, 2, 10, 40]);
  const deletes = rng.fraction() < 1 / 3 && !lacked.includes('delete');
  // One transaction may not write a key twice.
  const free = Array.from({ length: keysInUse }, (_, place) => first + place).filter(
    (key) => key < narrow[0] || key >= narrow[1],
  );
  const requests: Readonly<Record<string, RangeRequest>> = {
    read: { read: seen, ...(back !== null && { back }) },
    put: { id, put: [rng.fraction() < olderShare ? rng.int(Math.floor(first / 2), first) : from] },
    delete: { delete: narrow },
    txn: {
      id,
      read: seen,
      put: rng.shuffled(free).slice(0, rng.int(1, 3)),
      ...(deletes && { delete: narrow }),
      ...(back !== null && { back, isGuarded: rng.fraction() < 1 / 2 }),
    },
    compact: { back: rng.pick([0, 2, 10]) },
  };
  return { f, value: requests[f] };
}
