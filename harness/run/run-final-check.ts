/**
 * Runs the check of `eventually`, and tests the check too. It runs before the first operation, when no work can be lost or late, so a
 * complaint is then its own mistake. After a pass it runs again at its deadline, and gets sabotaged histories.
 */

import type { Op } from '#checker';
import { hasCheckPassed, linesOf, newLineOf, type RunWorkload } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { CheckAttempts, CheckTest, Cluster, CommandEnd, SeenFinalCheck, System } from '#interfaces';
import { clientNodes } from '#nemesis';
import { accessOf } from '#workloads';
import { sabotagedHistories } from './sabotaged-histories.ts';

type FinalCheck = NonNullable<System['finalCheck']>;

/** `directory`: of the run. */
export type CheckedCluster = Readonly<{
  plan: Pick<RunPlan, 'nodes' | 'sabotagesCheck' | 'isEdited'>;
  cluster: Pick<Cluster, 'addressOf' | 'clock' | 'nodes' | 'roles'>;
  directory: string;
  signal: AbortSignal;
}>;

/** `first`: the result of `runFirstCheck`. */
type FinalCheckParts = CheckedCluster &
  Readonly<{
    workload: Pick<RunWorkload, 'parts' | 'partOf'>;
    ops: readonly Op[];
    isReady: boolean;
    first: CommandEnd | null;
  }>;

/** Null: the run was cut short. */
type Trial = (name: string, ops: readonly Op[]) => Promise<CheckAttempts | null>;

/** A check may fail for a moment in a correct system, for example while a periodic job is at work. Harm stays. */
const pausesAtDeadlineMs = [1000, 2000];
const cutShort = { skipped: 'the run was cut short' } as const;

/** Runs the check with an empty history before the first operation, until it passes or its time is up. Null: it has no result. */
export async function runFirstCheck(check: FinalCheck, parts: CheckedCluster): Promise<CommandEnd | null> {
  return (await attemptsOf(check, parts, { trial: 'first', ops: [], isPatient: true }))?.last ?? null;
}

/** Runs the check after the faults, unless its result could say nothing about the system. */
export async function runFinalCheck(check: FinalCheck, parts: FinalCheckParts): Promise<SeenFinalCheck> {
  const { plan, cluster, workload, first, signal } = parts;
  const checked = workload.parts.filter(({ name }) => name === (check.workload ?? name));
  const ops = parts.ops.filter(({ process }) => process !== 'nemesis' && checked.includes(workload.partOf(process)));
  const isWrite = ({ process, f, value }: Op): boolean =>
    accessOf({ rules: workload.partOf(Number(process)).operations[f], value }).writes;
  const succeeded = ops.filter(({ type }) => type === 'ok');
  if (succeeded.length === 0) return { skipped: 'no operation succeeded' };
  if (ops.some(isWrite) && !succeeded.some(isWrite)) return { skipped: 'only reads succeeded' };
  // The work of a node that is down stays undone, also in a correct system.
  if (!parts.isReady || cluster.addressOf === undefined) return { skipped: 'a node was not ready after the faults' };
  let seen = await attemptsOf(check, parts, { ops });
  if (seen === null) return cutShort;
  if (!isPass(seen)) return { ...seen, test: { first } };

  const trial: Trial = (name, given) => attemptsOf(check, parts, { trial: name, ops: given });
  const nowMs = (): number => cluster.clock.nowNs() / 1e6;
  const startMs = nowMs() - seen.waitedMs;
  const leftMs = (): number => startMs + check.withinMs - nowMs();
  const watches = leftMs() > 0;
  // Only a failure can show that the status of a check works, and so that its lines are mere notes.
  const sabotages = ({ last }: CheckAttempts): boolean =>
    (plan.sabotagesCheck ?? plan.isEdited !== true) || newLineOf(last, first, plan.nodes) !== null;
  if (!watches && !sabotages(seen)) return { ...seen, test: { first } };
  // A check that drains a queue fails from now on, whatever the system does.
  const again = await trial('again', ops);
  if (again === null) return cutShort;
  const isSingleUse = !isPass(again);
  if (isSingleUse && !watches) return { ...seen, test: { first, isSingleUse } };

  for (const [number, pauseMs] of (watches ? [leftMs(), ...pausesAtDeadlineMs] : []).entries()) {
    await cluster.clock.sleep(Math.max(0, pauseMs), signal).catch(() => undefined);
    const late = await trial(`deadline-${number + 1}`, ops);
    if (late === null) return cutShort;
    seen = { ...late, attempts: seen.attempts + 1, waitedMs: nowMs() - startMs };
    if (isPass(late) || late.last === null) break;
  }
  if (!isPass(seen)) return { ...seen, test: { first, ...(isSingleUse && { isSingleUse }) } };
  if (!sabotages(seen)) return { ...seen, test: { first } };
  const sabotage = await sabotageOf(trial, { ops, isWrite, first, passed: seen.last });
  return sabotage === undefined ? cutShort : { ...seen, test: { first, sabotage } };
}

/** `passed`: the attempt with the true history. */
type Sabotaged = Readonly<
  { ops: readonly Op[]; isWrite: (op: Op) => boolean } & Record<'first' | 'passed', CommandEnd | null>
>;

/** Tries to make a check fail that passes with `ops`. Undefined: the run was cut short. */
async function sabotageOf(trial: Trial, sabotaged: Sabotaged): Promise<CheckTest['sabotage']> {
  const { ops, isWrite, first, passed } = sabotaged;
  // A script with several checks has only the status of the last one. Another answers to sabotage with more of its lines.
  let losesStatus = false;
  const noticed = (words: string, end: CommandEnd | null): CheckTest['sabotage'] => ({
    noticed: words,
    hasStatus: !losesStatus && (end === null || !('code' in end.exit) || end.exit.code !== 0),
  });
  for (const { name, words, ops: wrong } of sabotagedHistories(ops, isWrite)) {
    const tried = await trial(name, wrong);
    if (tried === null) return undefined;
    if (!isPass(tried)) return noticed(words, tried.last);
    losesStatus ||= linesOf(tried.last?.stdout ?? '').length > linesOf(passed?.stdout ?? '').length;
  }
  // A check may ignore the history. It has then failed on the empty store, if the empty history is not the reason.
  if (first !== null && !hasCheckPassed(first) && isPass(await trial('empty', [])))
    return noticed('an empty store', first);
  return { noticed: null, hasStatus: false };
}

/** Null: the run was cut short, or no program can reach its nodes. */
async function attemptsOf(
  check: FinalCheck,
  { cluster, directory, signal }: CheckedCluster,
  asked: Readonly<{ ops: readonly Op[]; trial?: string; isPatient?: boolean }>,
): Promise<CheckAttempts | null> {
  const at = cluster.addressOf?.(clientNodes(cluster)[0] ?? '');
  return at === undefined
    ? null
    : check.run(at, { ...asked, directory, clock: cluster.clock, signal, hasPassed: hasCheckPassed });
}

function isPass(seen: CheckAttempts | null): boolean {
  return seen !== null && seen.last !== null && hasCheckPassed(seen.last);
}
