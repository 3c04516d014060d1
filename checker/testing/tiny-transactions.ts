import { type Choice, shuffled } from '../self-test/shuffled.ts';
import { type Step, type Transaction, type TransactionHistory, writtenBy } from './legal-by-definition.ts';
import { randomNumbers } from './random-numbers.ts';

/** A value that no transaction writes. */
export const garbage = 999;

/**
 * Generates a history of up to eight transactions: random ones, or a known anomaly with random changes. Four seeds in a row give
 * registers and lists, with and without real time.
 */
export function tinyTransactions(seed: number): TransactionHistory {
  const random = randomNumbers(seed);
  const isList = seed % 2 === 0;
  const transactions = scheduled(random, answered(random, planned(random, isList), isList));
  return { model: isList ? 'list-append' : 'rw-register', hasRealTime: seed % 4 < 2, transactions };
}

/**
 * Anomalies that chance seldom produces alone. `wx` writes x, and `rx2` reads the x that the first two transactions left behind.
 * A read without a number gets a random version.
 */
const sketches = [
  'wx wy, rx1 ry0', // A view shrinks.
  'wx wy, rx0 ry1', // Fractured read.
  'rx0 wx, rx0 wx', // Lost update.
  'wx, rx1 wy, ry2 rx0', // An effect without its cause.
  'wx, rx1 wy, ry2 wz, rz3 rx0', // The same over two steps.
  'wx, wy, rx1 ry0, ry2 rx0', // Long fork.
  'wx, wy, rx1 ry0 wz, ry2 rx0 wa', // Long fork whose readers write.
  'rx0 wy, ry0 wx', // Write skew.
  'rx0 wy, ry0 wz, rz0 wx', // Write skew of three.
  'wy, rx0 ry0 wx, rx0 ry1', // The read-only anomaly of snapshot isolation.
  'rx0 wy wz, ry0 wx wz', // Write skew with a conflict of blind writes.
  'wx, rx1, rx0', // Stale read.
];

/** Two blind writers each of x and y. Each has a reader that also sees writers of the other key, so a checker has to split cases. */
function tangle(random: Choice): string {
  const readers = ['rx1 rc3 rd4', 'rx2 rc3 rd4', 'ry3 ra1 rb2', 'ry4 ra1 rb2'];
  const loosened = readers.map((reader) => reader.replace(/ \w+/g, (read) => (random(8) === 0 ? '' : read)));
  return ['wx wa, wx wb, wy wc, wy wd', ...loosened].join(', ');
}

/** `source` is the number of transactions whose writes a read sees, or null if that is still open. */
type Plan = readonly Readonly<{ step: Step; source: number | null }>[];

function planned(random: Choice, isList: boolean): readonly Plan[] {
  const keyCount = 2 + random(3);
  const word = (): string => `${'rw'[random(2)]}${'xyza'[random(keyCount)]}`;
  const sketch = random(16) === 0 ? tangle(random) : sketches[random(sketches.length + 5)];
  const lines = sketch?.split(', ').map((line) => line.split(' ')) ?? [];
  const count = Math.min(7, lines.length === 0 ? 2 + random(5) : lines.length + random(2) * random(3));
  for (const line of lines) if (random(2 * lines.length) === 0) line.splice(random(line.length + 1), 0, word());
  while (lines.length < count) lines.push(Array.from({ length: 1 + random(4) }, word));
  // After a first writer, the order of versions no longer follows from reads of the initial state.
  const first = lines.length < 8 && random(2) === 0 ? [['wx', 'wy']] : [];
  let next = 1;
  return [...first, ...lines].map((line) =>
    line.map(([f, key = '', source]) => ({
      step: f === 'r' ? ['r', key, null] : [isList ? 'append' : 'w', key, next++],
      source: source === undefined || random(20) === 0 ? null : Number(source) + first.length,
    })),
  );
}

type Outcome = Pick<Transaction, 'type' | 'value'>;

function answered(random: Choice, plans: readonly Plan[], isList: boolean): readonly Outcome[] {
  const [hasFaults, hasDamage] = [random(3) === 0, random(4) === 0];
  const asked = plans.map((plan): Outcome => {
    const type = (hasFaults && (['info', 'info', 'fail'] as const)[random(8)]) || 'ok';
    return { type, value: plan.map(({ step }) => step) };
  });
  const effects = asked.map(({ type, value }) => (random(4) < { ok: 4, info: 3, fail: 1 }[type] ? value : []));
  return asked.map(({ type, value: steps }, place) => {
    if (type !== 'ok') return { type, value: steps };
    const snapshot = place - random(2) * random(place + 1);
    const value = steps.map((step, at): Step => {
      const [f, key] = step;
      if (f !== 'r') return step;
      const source = plans[place]?.[at]?.source ?? (random(4) === 0 ? random(place + 1) : snapshot);
      const state = writtenBy([...effects.slice(0, source).flat(), ...steps.slice(0, at)], key);
      const seen = hasDamage && random(3) === 0 ? damaged(random, state, writtenBy(effects.flat(), key)) : state;
      return [f, key, isList && (seen.length > 0 || random(2) === 0) ? seen : (seen.at(-1) ?? null)];
    });
    return { type, value };
  });
}

/** A state with a gap, in a wrong order, with an extra value, or cut from `all` writes, so that it may be torn or from the future. */
function damaged(random: Choice, state: readonly number[], all: readonly number[]): readonly number[] {
  const kind = random(6);
  if (kind === 0) return state.toSpliced(random(state.length), 1);
  if (kind === 1) return [...shuffled(state, random)];
  if (kind === 2) return [...state, all[random(all.length + 1)] ?? garbage];
  return all.slice(0, 1 + random(all.length));
}

/** Adds times and processes. In a third of the histories, the times have nothing to do with the order of effects. */
function scheduled(random: Choice, outcomes: readonly Outcome[]): readonly Transaction[] {
  const [overlap, reuse] = [random(4), random(3)];
  const rows = (random(3) === 0 ? [...shuffled(outcomes, random)] : outcomes).map((one, process) => ({
    ...one,
    process,
    call: 0,
    ret: 0,
  }));
  const waiting = [...rows];
  const running: typeof rows = [];
  const idle: number[] = [];
  for (let position = 0; position < 2 * rows.length; position++) {
    // From an overlap of 2 on, all run at once. Only at 3 does that include the first one.
    const begun =
      running.length === 0 || (position > 1 && random(2) < overlap) || overlap === 3 ? waiting.shift() : undefined;
    if (begun) {
      begun.call = position;
      if (random(2) < reuse) begun.process = idle.splice(random(idle.length), 1)[0] ?? begun.process;
      running.push(begun);
      continue;
    }
    for (const ended of running.splice(random(running.length), 1)) {
      ended.ret = position;
      if (ended.type !== 'info') idle.push(ended.process);
    }
  }
  return rows;
}

/**
 * Adds `count` serial transactions of other processes before, during and after a tiny history. They write fresh values and read
 * only each other's. Early ones seldom write the keys of the history, because that tends to add an anomaly that is easier to find.
 */
export function withBystanders(history: TransactionHistory, count: number, random: Choice): TransactionHistory {
  const isList = history.model === 'list-append';
  const end = 2 * history.transactions.length;
  // Each bystander runs just before the event whose position is its slot.
  const slots = Array.from({ length: count }, () => [0, end][random(3)] ?? random(end)).sort((a, b) => a - b);
  const sharesFrom = random(4) === 0 ? 0 : end;
  const processCount = 1 + random(random(2) === 0 ? 5 : count);
  const state = new Map<string, readonly number[]>();
  const bystanders = slots.map((slot, at): Transaction => {
    const ownKey = (): string => `k${Math.floor(at / 8) + random(3)}`;
    const anyKey = (): string => (slot >= sharesFrom && 'xyz'[random(9)]) || ownKey();
    const [wanted, written, fresh] = [anyKey(), anyKey(), garbage + 1 + at];
    const read = !isList && state.has(wanted) ? wanted : ownKey();
    const seen = state.get(read) ?? [];
    state.set(written, [...(state.get(written) ?? []), fresh]);
    const value: Step[] = [
      ['r', read, isList ? seen : (seen.at(-1) ?? null)],
      [isList ? 'append' : 'w', written, fresh],
    ];
    return { process: end + random(processCount), type: 'ok', value, call: slot + 2 * at, ret: slot + 2 * at + 1 };
  });
  const moved = (position: number): number => position + 2 * slots.filter((slot) => slot <= position).length;
  const originals = history.transactions.map((one) => ({ ...one, call: moved(one.call), ret: moved(one.ret) }));
  return { ...history, transactions: [...originals, ...bystanders].sort((a, b) => a.call - b.call) };
}
