import { type Choice, type HistoryVerdict, type Op, type Planting, pairOps } from '#checker';
import { inTime, returnedInTime, seededRng } from '#foundation';
import type { HistoryJudge, Operation, WorkloadDefinition } from '#interfaces';
import { bundledWorkloads } from './bundled-workloads.ts';
import { numbered } from './generator/drawn.ts';
import type { Intent } from './generator/intent.ts';
import { guardedWorkload } from './guarded-workload.ts';
import { marksName, marksParts } from './marks.ts';
import { cas, read, txn, update, write } from './operation-rules.ts';
import { neverWorked, ownVerdict } from './own-check.ts';
import type { HistoryLimits, Workload } from './workload.ts';

/** A data model defines what its operations mean. With a function as the check, their names mean nothing. */
const operationsOfModels: Workload['operations'] = {
  read,
  write,
  cas,
  txn,
  add: update,
  enqueue: update,
  release: update,
};

/** The `check` of a workload that a command checks while the cluster is up. The run stores that result. */
export const checkByCommand = 'command';

const plantTimeLimitMs = 60_000;

/** The workload that a definition adds under `name`. */
export function customWorkload(name: string, definition: WorkloadDefinition): Workload {
  const { next, operations, final = [], check, plant } = guardedWorkload(name, definition);
  const intentOf = (operation: Operation): Intent => ({ value: null, ...operation });
  // Violations of a model can be planted if a bundled workload uses the same model.
  const ofModel = bundledWorkloads.find(
    (bundled) => typeof bundled.check !== 'function' && bundled.check.model === check,
  );
  return {
    name,
    description: '',
    operations: { ...(typeof check === 'string' && operationsOfModels), ...operations },
    generator: () => numbered((number, rng) => intentOf(next(number, rng))),
    hasReads: false,
    isCustom: true,
    finalReads: () => final.map(intentOf),
    check: typeof check === 'string' ? { model: check } : (ops, limits) => verdictOf(check, ops, limits),
    plantings:
      plant === undefined
        ? (ofModel?.plantings ?? { violation: () => ({ kind: 'no-place', reason: 'the definition has no "plant"' }) })
        : { 'violation of your own': (ops, choose) => planted(plant, ops, choose) },
    ...(check === marksName && marksParts(definition)),
    ...(check === checkByCommand && {
      operations: operations ?? {},
      needsFinalCheck: true,
      onlyReads: Object.values(operations ?? {}).every((rules) => rules?.access === 'read'),
      check: eachKindWorked,
      plantings: {},
    }),
  };
}

/** A command cannot have tested a kind of operation that always failed. */
async function eachKindWorked(ops: readonly Op[]): Promise<HistoryVerdict> {
  const operations = pairOps(ops.map((op, index) => ({ ...op, index })));
  const unseen = neverWorked(operations, ({ type }) => type === 'ok');
  const evidence = 'Each kind of operation that was tried has succeeded.';
  return ownVerdict(checkByCommand, { violations: [], unprovenClient: null, unseen, evidence });
}

async function verdictOf(judge: HistoryJudge, ops: readonly Op[], limits: HistoryLimits): Promise<HistoryVerdict> {
  const ofClients = ops.filter(({ process }) => process !== 'nemesis');
  const wrong = await inTime(() => judge(ofClients), limits);
  // A slow check cannot be told from one that never ends, so this does not count as a mistake.
  if (wrong === 'late')
    return { kind: 'unknown', model: 'function', code: 'complains', reasons: [lateText('check', limits.timeLimitMs)] };
  return wrong.length === 0
    ? {
        kind: 'valid',
        model: 'function',
        evidence: [`${ofClients.length} lines of the history passed the check.`],
      }
    : { kind: 'invalid', model: 'function', evidence: wrong };
}

function planted(plant: NonNullable<WorkloadDefinition['plant']>, ops: readonly Op[], choose: Choice): Planting {
  const wrong = returnedInTime(() => plant(ops, seededRng(choose(2 ** 31))), plantTimeLimitMs);
  if (wrong === 'late') return { kind: 'no-place', reason: lateText('plant', plantTimeLimitMs) };
  if (wrong === null) return { kind: 'no-place', reason: 'the definition could not plant a violation' };
  return {
    kind: 'planted',
    ops: wrong,
    sentence: 'the violation that the definition planted',
    key: null,
    changedIndices: [],
  };
}

function lateText(part: string, timeLimitMs: number): string {
  return `"${part}" of the workload did not return within ${timeLimitMs / 1000} s`;
}
