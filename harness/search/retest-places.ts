import type { Op } from '#checker';
import { placeRuleOf, placeText } from '#nemesis';
import { nemesisEvent } from '../judge/fault-windows.ts';

/** The places at which the faults of a history have struck or got their cue, in words, by a key that holds for other runs too. */
export function struckPlaces(ops: readonly Op[]): ReadonlyMap<string, string> {
  const places = ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event?.phase === 'inject' && event.cue?.name !== undefined && event.cue.node !== null)
      return { kind: 'entry', name: event.cue.name } as const;
    return (event?.phase === 'probe' && event.struck !== undefined ? placeRuleOf(event.fault)?.place : null) ?? [];
  });
  return new Map(places.map((place) => [JSON.stringify(place), placeText(place)]));
}
