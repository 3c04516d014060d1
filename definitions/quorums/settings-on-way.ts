import { changeSteps, procedureSteps, type QuorumModel, type QuorumSystem } from '#quorums';
import { quorumsArgument } from './declared-quorums.ts';

/**
 * The settings that a cluster has after each step from `from` to `to`, as a runbook prints them. A member that is replaced is down from the
 * start, so such a change is one step. Empty: both are the same. Null: no safe way was found. Pure.
 */
export function settingsOnWay(
  from: QuorumSystem,
  to: QuorumSystem,
  { method, model }: Readonly<{ method: string; model: QuorumModel }>,
): readonly QuorumSystem[] | null {
  if (quorumsArgument(from) === quorumsArgument(to)) return [];
  if (method === 'log' || method === 'reconfig') return [to];
  if (method !== 'learners') return changeSteps(from, to, model);
  const steps = procedureSteps(method, from, to);
  if (steps.some((step) => step.kind === 'remove' && step.isReplaced)) return [to];
  return [...steps.flatMap(({ kind, after }) => (kind === 'learn' ? [] : [after])).slice(0, -1), to];
}
