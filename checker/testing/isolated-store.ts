import type { Choice } from '../self-test/shuffled.ts';
import type { TransactionRow } from '../transactions/table-of-transactions.ts';
import type { MicroOperation, TransactionWorkload } from '../transactions/transaction-table.ts';
import { randomNumbers } from './random-numbers.ts';

/** How each store takes a snapshot, and which keys of a writer must have no version outside of its snapshot. */
const designs = {
  serializable: { snapshot: 'prefix', guards: 'reads' },
  'snapshot-isolation': { snapshot: 'prefix', guards: 'writes' },
  prefix: { snapshot: 'prefix', guards: 'nothing' },
  'parallel-snapshot-isolation': { snapshot: 'causal', guards: 'writes' },
  causal: { snapshot: 'causal', guards: 'nothing' },
  'update-atomic': { snapshot: 'atomic', guards: 'writes' },
  'read-atomic': { snapshot: 'atomic', guards: 'nothing' },
} as const;

/** A simulated database and its load. */
export type IsolatedStore = Readonly<{
  level: keyof typeof designs;
  workload: TransactionWorkload;
  seed: number;
  /** Transactions in the history. Those that certainly failed are left out. */
  count: number;
  clients: number;
  /** Keys in use at a time. A new key replaces a full list. */
  keys: number;
  /** The share of writes that do not read their key first, from 0 to 1. */
  blindShare: number;
  /** The number of commits by which a snapshot may lag. With 0, replicas agree, and sessions and real time are respected. */
  staleness: number;
  /** The share of commits and aborts that end in `info`, from 0 to 1. */
  unknownShare: number;
  /** Whether a client never gets a snapshot that is older than its last commit or snapshot. Default: false. */
  keepsSessions?: boolean;
  /** The share of operations that go to the first key, in addition to its even share. Default: 0. */
  hotShare?: number;
  /** Whether the chance of the nth key is about 1/n, as in Zipf's law. Default: all keys have the same. */
  isSkewed?: boolean;
  /** Default: 4. */
  keysPerTransactionMax?: number;
  /** The share of transactions that only read, in addition to a quarter of the others. Default: 0. */
  readerShare?: number;
}>;

/** Commits are numbered from 1, across all replicas. */
type Version = Readonly<{ commit: number; replica: number; value: number }>;
type Item = Readonly<{ key: number; versions: Version[] }>;
type Write = Readonly<{ item: Item; value: number }>;
/** A view includes the commits of each replica up to this number. */
type View = readonly number[];
type Attempt = Readonly<{ client: number; view: View; reads: Item[]; writes: Write[]; ops: MicroOperation[] }>;
type Row = Required<Omit<TransactionRow, 'commit'>>;

const replicas = [0, 1, 2];
const fullListLength = 32;

/**
 * A history that satisfies `level` as Cerone et al. (2015) define it, in the order of the calls. A long
 * history with some staleness violates the stronger levels. The time is linear in `count`.
 */
export function isolatedStoreHistory(shape: IsolatedStore): TransactionRow[] {
  const below = randomNumbers(shape.seed);
  const store = new Store(shape, below);
  const rows: Row[] = [];
  let [now, open] = [0, 0];

  function* client(id: number): Generator<void> {
    for (let process = id; rows.length + open < shape.count; ) {
      const call = now++;
      open++;
      yield;
      const attempt = store.begin(id);
      yield;
      const isCommitted = store.commit(attempt);
      yield;
      open--;
      if (happens(shape.unknownShare, below)) {
        const value = attempt.ops.map(([f, key, written]): MicroOperation => [f, key, f === 'r' ? null : written]);
        rows.push({ process, type: 'info', value, call, ret: now++ });
        process += shape.clients;
      } else if (isCommitted) rows.push({ process, type: 'ok', value: attempt.ops, call, ret: now++ });
      yield;
    }
  }

  const clients = Array.from({ length: shape.clients }, (_, id) => client(id));
  while (rows.length < shape.count) clients[below(clients.length)]?.next();
  return withoutGaps(rows, now);
}

class Store {
  readonly #shape: IsolatedStore;
  readonly #below: Choice;
  readonly #items = new Map<number, Item>();
  /** The view of each causal replica. It includes everything that its commits have seen. */
  readonly #received: View[] = [];
  /** Per client: the latest commit that it has made or seen. */
  readonly #latest: number[] = [];
  #commits = 0;
  #nextKey = 0;
  #nextValue = 1;

  constructor(shape: IsolatedStore, below: Choice) {
    this.#shape = shape;
    this.#below = below;
  }

  /** Runs a random transaction on a snapshot. */
  begin(client: number): Attempt {
    const { workload, blindShare, keysPerTransactionMax = 4, readerShare } = this.#shape;
    const below = this.#below;
    const attempt: Attempt = { client, view: this.#snapshot(client), reads: [], writes: [], ops: [] };
    const isReadOnly = (readerShare !== undefined && happens(readerShare, below)) || below(4) === 0;
    for (const place of new Set(Array.from({ length: 1 + below(keysPerTransactionMax) }, () => this.#place()))) {
      const item = this.#itemAt(place);
      const isWritten = !isReadOnly && below(3) > 0;
      if (!(isWritten && happens(blindShare, below))) {
        attempt.reads.push(item);
        attempt.ops.push(['r', item.key, valueIn(attempt.view, item, workload)]);
      }
      if (!isWritten) continue;
      const value = this.#nextValue++;
      attempt.writes.push({ item, value });
      attempt.ops.push([workload === 'list-append' ? 'append' : 'w', item.key, value]);
    }
    return attempt;
  }

  /** False: the transaction is aborted. */
  commit({ client, view, reads, writes }: Attempt): boolean {
    if (this.#shape.workload === 'list-append' && reads.some((item) => hasGap(view, item))) return false;
    if (writes.length === 0) return true;
    const guarded = { reads, writes: writes.map(({ item }) => item), nothing: [] }[designs[this.#shape.level].guards];
    if (!guarded.every((item) => includesAll(view, item))) return false;
    const [commit, replica] = [++this.#commits, client % replicas.length];
    this.#latest[client] = commit;
    for (const { item, value } of writes) item.versions.push({ commit, replica, value });
    return true;
  }

  #place(): number {
    const { keys, hotShare, isSkewed = false } = this.#shape;
    if (hotShare !== undefined && happens(hotShare, this.#below)) return 0;
    return isSkewed ? Math.floor((keys + 1) ** (this.#below(1_000_000) / 1_000_000)) - 1 : this.#below(keys);
  }

  #snapshot(client: number): View {
    const { level, staleness, keepsSessions = false } = this.#shape;
    const home = client % replicas.length;
    const { snapshot } = designs[level];
    const lagging = (): number => this.#commits - this.#below(2) * this.#below(staleness + 1);
    if (snapshot === 'prefix') {
      const latest = Math.max(lagging(), keepsSessions ? (this.#latest[client] ?? 0) : Number.NEGATIVE_INFINITY);
      this.#latest[client] = latest;
      return [...replicas].fill(latest);
    }
    if (snapshot === 'atomic') return replicas.map((replica) => (replica === home ? this.#commits : lagging()));
    // A causal replica has all old commits, and sometimes receives the view of another replica.
    const sender = this.#below(4) === 0 ? this.#below(replicas.length) : home;
    const [own, sent] = [this.#received[home], this.#received[sender]?.with(sender, this.#commits)];
    const view = replicas.map((replica) =>
      replica === home ? this.#commits : Math.max(this.#commits - staleness, own?.[replica] ?? 0, sent?.[replica] ?? 0),
    );
    this.#received[home] = view;
    return view;
  }

  #itemAt(place: number): Item {
    const item = this.#items.get(place);
    if (item && (this.#shape.workload === 'rw-register' || item.versions.length < fullListLength)) return item;
    const fresh: Item = { key: this.#nextKey++, versions: [] };
    this.#items.set(place, fresh);
    return fresh;
  }
}

function valueIn(view: View, { versions }: Item, workload: TransactionWorkload): unknown {
  const isSeen = (version: Version): boolean => includes(view, version);
  if (workload === 'list-append') return versions.filter(isSeen).map(({ value }) => value);
  return versions.findLast(isSeen)?.value ?? null;
}

/** A read of a list has to be a prefix of its final value, at every level. */
function hasGap(view: View, { versions }: Item): boolean {
  return versions.filter((version) => includes(view, version)).some((version, index) => version !== versions[index]);
}

function includesAll(view: View, { versions }: Item): boolean {
  const oldest = Math.min(...view);
  const recent = versions.slice(versions.findLastIndex(({ commit }) => commit <= oldest) + 1);
  return recent.every((version) => includes(view, version));
}

function includes(view: View, { commit, replica }: Version): boolean {
  return commit <= (view[replica] ?? 0);
}

function happens(share: number, below: Choice): boolean {
  return below(1_000_000) < share * 1_000_000;
}

/** Orders the rows by their calls, and numbers the events again without those of failed transactions. */
function withoutGaps(rows: readonly Row[], eventCount: number): Row[] {
  const isKept = new Int32Array(eventCount);
  for (const { call, ret } of rows) isKept[call] = isKept[ret] = 1;
  let next = 0;
  const positions = isKept.map((kept) => (kept === 1 ? next++ : -1));
  return rows
    .map((row) => ({ ...row, call: positions[row.call] ?? -1, ret: positions[row.ret] ?? -1 }))
    .sort((one, other) => one.call - other.call);
}
