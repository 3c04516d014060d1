import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { keysOf, writtenBy } from './accessed-keys.ts';

/** With fewer operations, chance could explain an unused key. */
const operationsPerKey = 20;

type ValuePlan = Pick<RunPlan, 'workload' | 'register' | 'append' | 'operations'>;

/**
 * Checks that clients used the planned number of keys, and did not repeat values that must be unique. `mayRewrite`: the run writes keys
 * again with the values that it has just read.
 */
export function checkValues(ops: readonly Op[], plan: ValuePlan, mayRewrite = false): readonly string[] {
  const invoked = (mayRewrite ? withoutRewrites(ops) : ops).filter(
    ({ process, type, final }) => process !== 'nemesis' && type === 'invoke' && final !== true,
  );
  return [...(areUnique(plan) ? repeatedValues(invoked) : []), ...missingKeys(invoked, plan)];
}

/** Whether no value is written twice to the same key, so that a read identifies the writer. */
export function areUnique({ workload, register }: Pick<RunPlan, 'workload' | 'register'>): boolean {
  return workload === 'register'
    ? register.values === 'unique'
    : ['append', 'single-set', 'keyed-set', 'single-queue', 'keyed-queue'].includes(workload);
}

function withoutRewrites(ops: readonly Op[]): readonly Op[] {
  const lastReads = new Map<Op['key'], unknown>();
  return ops.filter(({ type, f, key, value }) => {
    if (type === 'ok' && f === 'read') lastReads.set(key, value);
    return f !== 'write' || lastReads.get(key) !== value;
  });
}

function repeatedValues(invoked: readonly Op[]): readonly string[] {
  const seen = new Set<string>();
  const repeated = invoked.flatMap(writtenBy).filter((written) => {
    const name = JSON.stringify(written);
    const isKnown = seen.has(name);
    seen.add(name);
    return isKnown;
  });
  const [first] = repeated;
  if (first === undefined) return [];
  const where = first.key === null ? '' : ` to ${first.key}`;
  return [
    `${repeated.length} values were written twice, although each should be unique: ${JSON.stringify(first.value)}${where}`,
  ];
}

function missingKeys(invoked: readonly Op[], { workload, register, append, operations }: ValuePlan): readonly string[] {
  if (operations !== undefined) return []; // a shrunk plan lists those that it needs
  const planned = { register: register.keysInUse, append: append.keysInUse }[workload] ?? 0;
  const used = new Set(invoked.flatMap(keysOf)).size;
  if (used >= planned || invoked.length < operationsPerKey * planned * planned) return [];
  return [`clients should have used ${planned} keys at a time, but the history has only ${used}`];
}
