import { isObject, jsonOrNull } from '#foundation';
import type { ReplicaEvent } from '../protocol/effects.ts';

/** A request for a round, from `POST /rounds`. */
export type RoundsEvent = Extract<ReplicaEvent, { kind: 'begin-round' | 'recover' | 'rounds-by-timeouts' }>;

/**
 * Parses the body of `POST /rounds`: `{"begin":"classic"}`, `{"begin":"fast"}`, `{"recover":3}` (an instance) or
 * `{"by":"timeouts"}`; null: it is invalid.
 */
export function parseRoundsRequest(body: string): RoundsEvent | null {
  const asked = jsonOrNull(body);
  if (!isObject(asked) || Object.keys(asked).length !== 1) return null;
  const { begin, recover, by } = asked;
  if (begin === 'classic' || begin === 'fast') return { kind: 'begin-round', roundKind: begin };
  if (typeof recover === 'number' && Number.isSafeInteger(recover) && recover > 0)
    return { kind: 'recover', instance: recover };
  return by === 'timeouts' ? { kind: 'rounds-by-timeouts' } : null;
}
