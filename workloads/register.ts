import { type Op, plantLostWrite, plantStaleRead } from '#checker';
import type { Generator, Rng } from '#interfaces';
import { readEach } from './final-reads.ts';
import { drawn } from './generator/drawn.ts';
import type { Intent } from './generator/intent.ts';
import { retiredPlace } from './generator/retirement.ts';
import { firstSceneKey } from './generator/scene-requests.ts';
import { skewed, usualOrSpare } from './generator/skewed.ts';
import { cas, read, write } from './operation-rules.ts';
import type { Workload } from './workload.ts';

export const registers: Workload = {
  name: 'register',
  description: 'linearizable registers (read, write, cas) under partitions, kills and pauses',
  operations: {
    read: { ...read, takesValueSize: true },
    write: { ...write, takesValueSize: true },
    cas: { ...cas, takesValueSize: true },
  },
  optional: ['cas'],
  // One register has to stay in use when a fault retires another. A node that is cut off may have cached only the old ones, so in a
  // cluster it gets a full share.
  generator: ({ register, nodes, clusterSize = nodes.length, keepsState = false, isDense = false, usesZero = false }) =>
    registerOps({
      ...register,
      ...(keepsState &&
        register.keysInUse === 1 && {
          keysInUse: 2,
          ...(clusterSize === 1 && { spare: isDense ? 'resting' : 'used' }),
        }),
      ...(usesZero && { zero: 'written' }),
    }),
  hasReads: true,
  hasIndependentOps: true,
  finalReads: readEach,
  kept: {
    kind: 'retired',
    rewrite: (key, number, { register: { values, opsPerKey } }) => ({
      f: 'write',
      key,
      value: values === 'unique' ? opsPerKey + number : number % (repeatedMax + 1),
    }),
  },
  check: { model: 'register' },
  checker: 'linearizability',
  plantings: { 'stale read': plantStaleRead, 'lost write': plantLostWrite },
  writeOf: (value) => ({ f: 'write', key: 'cut', value }),
};

export type RegisterOptions = Readonly<{
  /** Number of registers in use at the same time. */
  keysInUse: number;
  /** Number of ops after which a register is replaced by a new one. Limits the checker's search space. */
  opsPerKey: number;
  /** `unique`: no value is written twice to a key, so each read identifies its write. `repeated`: values 0 to 4. */
  values: 'unique' | 'repeated';
  /** `skewed`: the first register gets half of the ops, the next half of the rest, and so on (default: all get the same share). */
  keys?: 'skewed';
  /** The second of two registers gets only a few of the ops. `resting`: none once it has a value, so that the clients contend for the first. */
  spare?: 'used' | 'resting';
  /** Whether each request begins at the node that was chosen for it, and not at the one that took the last write (default: false). */
  isDirect?: boolean;
  /** Whether clients use compare-and-set (default: true). If not, writes replace the cas operations. */
  hasCas?: boolean;
  /** Whether a cas may expect that the register was never written (default: true). */
  expectsNull?: boolean;
  /** Whether 0 replaces one unique value of each register. `read`: reads follow it, so that a run with one register sees it (default: no 0). */
  zero?: 'written' | 'read';
}>;

/**
 * Jepsen's linearizable register: several registers, half reads, a quarter each of writes and cas. The generator never
 * ends.
 */
export function registerOps(options: RegisterOptions): Generator {
  const first = options.isDirect === true ? firstSceneKey : 0;
  const keys = Array.from({ length: options.keysInUse }, (_, number) => newRegister(first + number));
  return drawn({ options, keys, keysBegun: first + options.keysInUse }, { draw: nextOp, update: afterEvent });
}

type Register = Readonly<{
  key: string;
  opsIssued: number;
  valuesUsed: number;
  /** The number of reads that have to come next. */
  readsDue: number;
  /** Values that were recently read or written, newest last. A cas expects one of them. */
  seen: readonly unknown[];
}>;

type State = Readonly<{
  options: RegisterOptions;
  keys: readonly Register[];
  keysBegun: number;
}>;

function newRegister(number: number): Register {
  return { key: `r${number}`, opsIssued: 0, valuesUsed: 0, readsDue: 0, seen: [null] };
}

function nextOp(state: State, rng: Rng): readonly [Intent, State] {
  const { options, keys } = state;
  const index = nextPlace(state, rng);
  const { intent, next } = intentFor(keys[index] ?? newRegister(0), options, rng);
  if (next.opsIssued < options.opsPerKey) return [intent, { ...state, keys: keys.with(index, next) }];
  return [intent, replaced(state, index)];
}

function nextPlace({ options: { keysInUse, keys, spare }, keys: [, second] }: State, rng: Rng): number {
  if (spare === 'resting' && second?.seen.some((value) => value !== null) === true) return 0;
  if (spare !== undefined) return usualOrSpare(rng);
  return keys === 'skewed' ? skewed(keysInUse, rng) : rng.int(0, keysInUse - 1);
}

function replaced({ options, keys, keysBegun }: State, index: number): State {
  return { options, keys: keys.with(index, newRegister(keysBegun)), keysBegun: keysBegun + 1 };
}

function afterEvent(state: State, event: Op): State {
  const retired = retiredPlace(event, () => state.keys.map(({ key }) => key));
  if (retired !== -1) return replaced(state, retired);
  const value = valueSeen(event);
  if (value === undefined) return state;
  const keys = state.keys.map((register) =>
    register.key === event.key ? { ...register, seen: [...register.seen, value].slice(-seenMax) } : register,
  );
  return { ...state, keys };
}

const seenMax = 3;
const repeatedMax = 4;
/** The value that 0 replaces. By then no cas expects null, which a client may send as 0. */
const zeroInsteadOf = 5;
const readsOfZero = 3;

function intentFor(register: Register, options: RegisterOptions, rng: Rng): { intent: Intent; next: Register } {
  const { key, opsIssued, valuesUsed, readsDue } = register;
  const share = rng.fraction();
  if (share < 0.5 || readsDue > 0) {
    const next = { ...register, opsIssued: opsIssued + 1, readsDue: Math.max(0, readsDue - 1) };
    return { intent: { f: 'read', key, value: null }, next };
  }
  const isZero = options.zero !== undefined && valuesUsed + 1 === zeroInsteadOf;
  const fresh = options.values === 'unique' ? (isZero ? 0 : valuesUsed + 1) : rng.int(0, repeatedMax);
  const isRead = isZero && options.zero === 'read';
  const next = {
    ...register,
    opsIssued: opsIssued + 1,
    valuesUsed: valuesUsed + 1,
    readsDue: isRead ? readsOfZero : 0,
  };
  const expected = register.seen.filter((value) => value !== null || options.expectsNull !== false);
  if (isRead || share < 0.75 || options.hasCas === false || expected.length === 0)
    return { intent: { f: 'write', key, value: fresh }, next };
  return { intent: { f: 'cas', key, value: [rng.pick(expected), fresh] }, next };
}

/** The register's value after `event`; undefined if the event does not reveal it. */
function valueSeen(event: Op): unknown {
  if (event.type !== 'ok') return undefined;
  if (event.f === 'cas') return Array.isArray(event.value) ? event.value[1] : undefined;
  return event.value;
}
