import { plantSecondHolder } from '#checker';
import type { Generator, GeneratorContext, PlannedOp } from '#interfaces';
import { update, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** One lock for all clients: each acquires it, keeps it for a while and releases it. */
export const singleLock: Workload = {
  name: 'single-lock',
  description: 'one lock that is held by one client at a time',
  operations: { acquire: { ...updateAndReturn, isValueOptional: true }, release: update },
  generator: () => lockOpsWith({ heldUntilNs: new Map(), opsIssued: 0 }),
  hasReads: false,
  check: { model: 'mutex' },
  checker: 'lock',
  plantings: { 'second holder': plantSecondHolder },
  holdsLocks: true,
};

/** How long a client keeps the lock. */
const holdMs = { min: 100, max: 3000 } as const;

type State = Readonly<{
  /** The processes that hold the lock or may hold it, and the time at which each releases it. */
  heldUntilNs: ReadonlyMap<number, number>;
  opsIssued: number;
}>;

function lockOpsWith(state: State): Generator {
  const generator: Generator = {
    next(context) {
      const op = nextOp(state, context);
      if (typeof op === 'number') return { kind: 'pending', untilNs: op, generator };
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      return { kind: 'op', op, generator: lockOpsWith({ ...state, opsIssued: state.opsIssued + 1 }) };
    },
    update({ process, type, f }, { nowNs, rng }) {
      if (process === 'nemesis' || type === 'invoke') return generator;
      const heldUntilNs = new Map(state.heldUntilNs);
      const heldMs = rng.fork(`hold ${state.opsIssued}`).int(holdMs.min, holdMs.max);
      if (f === 'acquire' && type === 'ok') heldUntilNs.set(process, nowNs + heldMs * 1e6);
      // After a failed release, the client retries. After a release with an unknown outcome, another process replaces the client.
      else if (f === 'release' && type !== 'fail') heldUntilNs.delete(process);
      return lockOpsWith({ ...state, heldUntilNs });
    },
  };
  return generator;
}

/** A release that is due, else an acquire by a client without the lock, else the time of the next release; null: wait. */
function nextOp({ heldUntilNs, opsIssued }: State, { free, nowNs, rng }: GeneratorContext): PlannedOp | number | null {
  const holders = free.filter((process) => heldUntilNs.has(process));
  const untilNs = (process: number): number => heldUntilNs.get(process) ?? 0;
  const due = holders.find((process) => untilNs(process) <= nowNs);
  if (due !== undefined) return { process: due, f: 'release', value: null, atNs: nowNs };
  const others = free.filter((process) => !heldUntilNs.has(process));
  if (others.length > 0) {
    return { process: rng.fork(`op ${opsIssued}`).pick(others), f: 'acquire', value: null, atNs: nowNs };
  }
  return holders.length === 0 ? null : Math.min(...holders.map(untilNs));
}
