import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { namedFunctions, placeRuleOf } from '#nemesis';
import { nemesisEvent } from './fault-windows.ts';

/** A function of `--when` that no fault has met. `needsCall`: the faults have waited only for its calls to the disk. */
export type UnreachedFunction = Readonly<{ name: string; needsCall: boolean }>;

export function unreachedFunctions(plan: Pick<RunPlan, 'schedule'>, ops: readonly Op[]): readonly UnreachedFunction[] {
  const names = namedFunctions(plan.schedule);
  const waits = (names.length === 0 ? [] : ops).flatMap((op) => {
    const event = nemesisEvent(op);
    if (event?.phase === 'inject' && event.cue?.name !== undefined)
      return { name: event.cue.name, isMet: event.cue.node !== null, needsCall: false };
    const place = event?.phase === 'probe' ? placeRuleOf(event.fault)?.place : undefined;
    if (event?.phase !== 'probe' || (place?.kind !== 'entry' && place?.kind !== 'within')) return [];
    return { name: place.name, isMet: event.struck !== undefined, needsCall: place.kind === 'within' };
  });
  return names.flatMap((name) => {
    const own = waits.filter((wait) => wait.name === name);
    return own.some(({ isMet }) => isMet)
      ? []
      : { name, needsCall: own.length > 0 && own.every((one) => one.needsCall) };
  });
}

export function unreachedSentence({ name, needsCall }: UnreachedFunction): string {
  const what = needsCall ? 'made no such call to the disk' : 'never ran';
  return `the function ${name} ${what} while a fault waited for it. Add its cause: an action or a kill to --nemesis, a setting, or a higher --time-limit`;
}
