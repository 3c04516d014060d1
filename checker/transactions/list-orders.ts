import type { Effort } from './effort.ts';
import { fail, initialOf, listReadAt, microOperationKinds, none, type TransactionTable } from './transaction-table.ts';
import { isSameValue } from './versions.ts';

/** The order of the versions of each list, as far as reads show it. A read contains all earlier appends in their order. */
export type ListOrders = Readonly<{
  /** The longest list that was read of each key; empty if there was no read. Reads of aborted transactions do not count. */
  longest: readonly (readonly unknown[])[];
  /** The micro-operation that read it; `none` if it is empty. */
  longestRead: Int32Array;
  /** The distinct versions in `longest[key]`, in order. For an unread key with exactly one append, that append. */
  orderOf: readonly (readonly number[])[];
  /** A version's index in the order of its key; `none` if no read shows it. Includes versions that were never written. */
  position: Int32Array;
  /** The version that each read with a known answer saw, possibly the initial one; `none` for other operations. */
  seen: Int32Array;
  /** Reads that are not a prefix of the longest read of their key. */
  incompatible: readonly number[];
}>;

/** Finds the orders. Compares every read with the longest one of its key, element by element. Linear in the size of the history. */
export function listOrders(table: TransactionTable, effort?: Effort): ListOrders {
  const { kind, key, keys, versions } = table;
  const longestRead = new Int32Array(keys.length).fill(none);
  const longestLength = new Int32Array(keys.length);
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] !== microOperationKinds.read) continue;
    const k = key[place] ?? 0;
    const length = listReadAt(table, place).length;
    if (length <= (longestLength[k] ?? 0)) continue;
    longestLength[k] = length;
    longestRead[k] = place;
  }
  const longest = [...longestRead].map((place) => (place === none ? [] : listReadAt(table, place)));
  const versionsRead = longest.map((list, k) => list.map((element) => versions.intern(k, element)));
  const isListed = new Uint8Array(versions.size);
  const orderOf = versionsRead.map((list) =>
    list.filter((version) => {
      const isFirst = isListed[version] === 0;
      isListed[version] = 1;
      return isFirst;
    }),
  );
  addSingleAppends(table, orderOf);

  const { seen, incompatible } = seenVersions(table, longest, versionsRead, effort);
  const position = new Int32Array(versions.size).fill(none);
  for (const order of orderOf) for (let place = 0; place < order.length; place++) position[order[place] ?? 0] = place;
  return { longest, longestRead, orderOf, position, seen, incompatible };
}

/** A list with one append and no elements read has two versions in a known order. */
function addSingleAppends(
  { kind, key, version, transaction, operations }: TransactionTable,
  orderOf: (readonly number[])[],
): void {
  const appends = new Int32Array(orderOf.length);
  const single = new Int32Array(orderOf.length);
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] !== microOperationKinds.write || operations.type[transaction[place] ?? 0] === fail) continue;
    const k = key[place] ?? 0;
    appends[k] = (appends[k] ?? 0) + 1;
    single[k] = version[place] ?? none;
  }
  for (const [k, order] of orderOf.entries()) {
    if (order.length === 0 && appends[k] === 1) orderOf[k] = [single[k] ?? none];
  }
}

function seenVersions(
  table: TransactionTable,
  longest: readonly (readonly unknown[])[],
  versionsRead: readonly (readonly number[])[],
  effort: Effort | undefined,
): Pick<ListOrders, 'seen' | 'incompatible'> {
  const { kind, key, versions } = table;
  const last = new Int32Array(kind.length).fill(none);
  const incompatible: number[] = [];
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] !== microOperationKinds.read) continue;
    const k = key[place] ?? 0;
    const list = listReadAt(table, place);
    const whole = longest[k] ?? [];
    if (list.length === 0) continue;
    effort?.spend(list.length);
    if (isBeginning(list, whole)) last[place] = versionsRead[k]?.[list.length - 1] ?? none;
    else {
      incompatible.push(place);
      last[place] = versions.intern(k, list.at(-1));
    }
  }
  // Initial versions are numbered after all others, whose number is only known here.
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] === microOperationKinds.read && last[place] === none)
      last[place] = initialOf(table, key[place] ?? 0);
  }
  return { seen: last, incompatible };
}

/**
 * Per read, a number that identifies the whole list it returned. `seen` identifies only the last element, which two
 * different lists can share if they contradict each other or repeat an element.
 */
export function listsRead(
  table: TransactionTable,
  { longest, orderOf, seen, incompatible }: ListOrders,
): Readonly<{ seen: Int32Array; versionCount: number }> {
  const first = table.versions.size + table.keys.length;
  const repeats = longest.map((list, k) => list.length > (orderOf[k]?.length ?? 0));
  if (incompatible.length === 0 && !repeats.includes(true)) return { seen, versionCount: first };
  const isIncompatible = new Set(incompatible);
  const numbers = new Map<string, number>();
  const lists = seen.map((version, place) => {
    const k = table.key[place] ?? 0;
    if (version === none || !(isIncompatible.has(place) || repeats[k] === true)) return version;
    const name = JSON.stringify([k, listReadAt(table, place)]);
    const number = numbers.get(name) ?? first + numbers.size;
    numbers.set(name, number);
    return number;
  });
  return { seen: lists, versionCount: first + numbers.size };
}

/** Whether `whole` begins with `list`. A plain loop, because it runs over every element of every read. */
export function isBeginning(list: readonly unknown[], whole: readonly unknown[]): boolean {
  if (list.length > whole.length) return false;
  for (let place = 0; place < list.length; place++) {
    const element = list[place];
    const expected = whole[place];
    if (element !== expected && !isSameValue(element, expected)) return false;
  }
  return true;
}
