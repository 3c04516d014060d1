import type { LeaderSpan, RunObservations } from '#harness/stored';
import type { AnyPlan } from './plan.ts';

type StoredAlarm = RunObservations['alarms'][number];
type StoredExit = RunObservations['unexpectedExits'][number];

/** The content of an `observations.json` with today's fields. `storedPlan`: that of its `plan.json`, before any upgrade. */
export function upgradeObservations(stored: object, storedPlan: unknown): RunObservations {
  // Only the plan says what a run had to try, so that no run can excuse itself.
  const { untried: _untried, ...seen } = stored as RunObservations;
  const plan = storedPlan as AnyPlan;
  if (plan.version !== 1) return seen;
  const { notReady, leaders, finalCheck, activity, setUp } = seen;
  const unreadyNode = seen.unreadyNode ?? plan.nodes.find((node) => notReady?.startsWith(`${node} `));
  return {
    ...seen,
    ...(plan.triesEachKind !== true && { untried: plan.readsBack === true ? 'each kind' : 'state' }),
    ...(unreadyNode !== undefined && { unreadyNode }),
    alarms: seen.alarms.map(withTime),
    unexpectedExits: seen.unexpectedExits.map(withExit),
    ...(leaders !== undefined && { leaders: leaders.map(withNode) }),
    ...(finalCheck !== undefined &&
      !('skipped' in finalCheck) && { finalCheck: { ...finalCheck, test: finalCheck.test ?? null } }),
    ...(activity !== undefined && {
      activity: {
        ...activity,
        nodes: activity.nodes.map((one) => ({ ...one, firstStartAgoMs: one.firstStartAgoMs ?? null })),
      },
    }),
    ...(setUp !== undefined && { setUp: { ...setUp, overdue: setUp.overdue ?? [] } }),
  };
}

/** The simulator of the built-in node gave the time of an alarm only in its words. */
function withTime(alarm: StoredAlarm): StoredAlarm {
  const seconds = /^the .* oracle objects: .*\(at ([\d.]+) s\)$/s.exec(alarm.message)?.[1];
  return seconds === undefined ? alarm : { atMs: Number(seconds) * 1000, ...alarm };
}

/** An exit was only a sentence at first. */
function withExit(stored: StoredExit): StoredExit {
  const [, code, signal] = /^(?:exited with status (-?\d+)|was ended by (SIG\w+))/.exec(stored.status) ?? [];
  if (code !== undefined) return { exit: { code: Number(code) }, ...stored };
  return signal === undefined ? stored : { exit: { signal }, ...stored };
}

/** The text of a span begins with its leader, as in `n2 in fast round 3`. */
function withNode(span: LeaderSpan): LeaderSpan {
  return { ...span, node: span.node ?? span.text.split(' ')[0] };
}
