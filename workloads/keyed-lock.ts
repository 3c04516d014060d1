import { type Op, plantOldToken, plantRepeatedAnswer } from '#checker';
import type { Generator, GeneratorContext, PlannedOp } from '#interfaces';
import { update, updateAndReturn, write } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** How long a client keeps a lock. */
const holdMs = { min: 20, max: 300 } as const;
/** A new lock replaces the current one after this many attempts, because a client in an unknown state may hold it forever. */
const acquiresEach = 150;
const lateShare = 0.2;
/** With faults, this share of the attempts goes to an earlier lock, whose tokens the system must still remember. */
const earlierShare = 0.1;

/**
 * Locks that give a token to each holder. Clients acquire a lock, write with its token, and release it. Some write once more with their
 * old token, which has to be refused if there was a newer one.
 */
export const keyedLock: Workload = {
  name: 'keyed-lock',
  description: 'locks with keys, each held by one client at a time, with increasing tokens',
  operations: { acquire: updateAndReturn, write, release: update },
  generator: ({ keepsState = false }) =>
    opsWith({ held: new Map(), late: new Map(), acquires: 0, opsIssued: 0, keepsState }),
  hasReads: false,
  check: { model: 'fenced-lock' },
  checker: 'lock',
  plantings: { 'repeated token': plantRepeatedAnswer, 'write with an old token': plantOldToken },
  holdsLocks: true,
};

type Grant = Readonly<{ key: string; token: unknown; untilNs: number }>;

type State = Readonly<{
  /** Per process: the lock it holds, and the one it held before. */
  held: ReadonlyMap<number, Grant>;
  late: ReadonlyMap<number, Grant>;
  acquires: number;
  opsIssued: number;
  keepsState: boolean;
}>;

function opsWith(state: State): Generator {
  const generator: Generator = {
    next(context) {
      const op = nextOp(state, context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      const acquires = state.acquires + (op.f === 'acquire' ? 1 : 0);
      return { kind: 'op', op, generator: opsWith({ ...state, acquires, opsIssued: state.opsIssued + 1 }) };
    },
    update(event, context) {
      if (event.process === 'nemesis' || event.type === 'invoke') return generator;
      return opsWith({ ...state, ...afterEvent(state, event, event.process, context) });
    },
  };
  return generator;
}

function nextOp(
  { held, late, acquires, opsIssued, keepsState }: State,
  { free, nowNs, rng: all }: GeneratorContext,
): PlannedOp | null {
  if (free.length === 0) return null;
  const rng = all.fork(`op ${opsIssued}`);
  const process = rng.pick(free);
  const planned = { process, atNs: nowNs };
  const grant = held.get(process);
  if (grant !== undefined) {
    const { key, token, untilNs } = grant;
    return nowNs < untilNs
      ? { ...planned, f: 'write', key, value: token }
      : { ...planned, f: 'release', key, value: null };
  }
  const before = late.get(process);
  if (before !== undefined && rng.fraction() < lateShare) {
    return { ...planned, f: 'write', key: before.key, value: before.token };
  }
  const current = Math.floor(acquires / acquiresEach);
  const number = keepsState && rng.fraction() < earlierShare ? rng.int(0, current) : current;
  return { ...planned, f: 'acquire', key: `lock${number}`, value: null };
}

function afterEvent(
  state: State,
  { f, type, key = '', value }: Op,
  process: number,
  { nowNs, rng }: GeneratorContext,
): Pick<State, 'held' | 'late'> {
  const held = new Map(state.held);
  const late = new Map(state.late);
  const grant = held.get(process);
  if (type === 'info') {
    // another process replaces this one
    held.delete(process);
    late.delete(process);
  } else if (type === 'ok' && f === 'acquire') {
    const heldMs = rng.fork(`hold ${state.opsIssued}`).int(holdMs.min, holdMs.max);
    held.set(process, { key: String(key), token: value, untilNs: nowNs + heldMs * 1e6 });
  } else if (type === 'ok' && f === 'release' && grant !== undefined) {
    held.delete(process);
    late.set(process, grant);
  }
  return { held, late };
}
