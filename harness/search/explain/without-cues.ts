import type { FaultStep } from '#nemesis';
import type { Round } from './fresh-plans.ts';

/** The round as it happened: a step whose event never came has only waited for some time. It is the same object if all events came. */
export function asHappened(round: Round): Round {
  return withoutCues(round, ({ wait }) => (wait?.node === null ? wait.waitedMs : null));
}

/**
 * The round in which each step comes `lateMs` after the usual time of its event, and not at the event. A write only shows that the cluster
 * serves, and a text was named by the user, so those cues stay. It is the same object if it has no others.
 */
export function atAnyMoment(round: Round, lateMs: number): Round {
  return withoutCues(asHappened(round), ({ step: { cue }, wait }) =>
    cue?.on === 'write' || cue?.text !== undefined ? null : (wait?.waitedMs ?? 0) + lateMs,
  );
}

/** `delayOf`: the time that takes the place of the cue of a step; null: the cue stays. */
function withoutCues(round: Round, delayOf: (one: Round['steps'][number]) => number | null): Round {
  let hasAnchor = true;
  const steps = round.steps.map((one) => {
    const { cue, aim, ...rest } = one.step;
    const delayMs = cue === undefined ? null : delayOf(one);
    const losesAim = aim === 'cue' && delayMs !== null;
    const hasHitLeader = cue?.on === 'leader-change' && one.wait?.node !== null;
    if (aim !== undefined && aim !== 'same') hasAnchor = !losesAim || hasHitLeader;
    if (delayMs === null && (hasAnchor || aim === undefined)) return one;
    const step: FaultStep = {
      ...rest,
      atMs: rest.atMs + (delayMs ?? 0),
      ...(cue !== undefined && delayMs === null && { cue }),
      ...(aim !== undefined && hasAnchor && { aim: losesAim ? 'leader' : aim }),
    };
    return { ...one, step };
  });
  return steps.every((one, at) => one === round.steps[at]) ? round : { ...round, steps };
}
