import { accessOf } from '#workloads';
import { deniedAnswers } from './denied-answers.ts';
import type { GatheredRun } from './gather-facts.ts';
import { restartLoops } from './restart-loops.ts';
import { roleFacts, runCourse } from './role-facts.ts';
import type { RunFacts } from './run-facts.ts';
import { testedRoles, type WriteCheck } from './tested-roles.ts';

/** How far the operations of a run got into the system, and what its roles did. Pure. */
export function stackFacts(run: GatheredRun): Pick<RunFacts, 'deniedWith' | 'roles' | 'testedRoles' | 'restartLoops'> {
  const { plan, ops, observations } = run;
  const { activity, reach } = observations ?? {};
  const deniedWith = deniedAnswers(ops);
  const denial = deniedWith.length === 0 ? {} : { deniedWith };
  if (activity === undefined) return denial;
  const course = runCourse(ops, run.profile);
  const roles = roleFacts(plan.roles, course, activity);
  const loops = restartLoops(course, activity);
  return {
    ...denial,
    roles,
    ...(reach !== undefined && {
      testedRoles: testedRoles(plan.roles, { reach, facts: roles, check: writeCheckOf(run) }),
    }),
    ...(loops.length > 0 && { restartLoops: loops }),
  };
}

function writeCheckOf({ workload, profile, ops }: GatheredRun): WriteCheck {
  if (workload.parts.some(({ needsFinalCheck }) => needsFinalCheck !== true)) return 'checker';
  const hasWritten = ops.some(
    ({ type, process, f, value }) =>
      type === 'ok' &&
      process !== 'nemesis' &&
      accessOf({ rules: workload.partOf(process).operations[f], value }).writes,
  );
  return hasWritten && profile.hasFinalCheck === true ? 'command' : 'none';
}
