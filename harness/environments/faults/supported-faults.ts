import { faultKinds } from '#nemesis';
import type { Capabilities, Fault } from '#ports';

/** True: the fault is supported. A string: why it is not, and the remedy. An object: the unsupported variants, each with such a string. */
type Support = true | string | Readonly<Record<string, string>>;

/**
 * The faults that an environment can inject. `support` must have an entry for every kind, so the compiler reports each environment that
 * lacks a new kind. Quorum faults and overlaps consist of the other kinds and have no entry.
 */
export function supportedFaults(
  support: Readonly<Record<Fault['kind'], Support>>,
): Pick<Capabilities, 'faults' | 'missing'> {
  const missing = Object.entries(support).flatMap(([kind, how]): (readonly [string, string])[] => {
    if (how === true) return [];
    if (typeof how === 'string') return [[kind, how]];
    return Object.entries(how).map(([variant, why]) => [`${kind}:${variant}`, why] as const);
  });
  return {
    faults: faultKinds.filter((kind) => kind in support && !missing.some(([word]) => word === kind)),
    missing: Object.fromEntries(missing),
  };
}

/** No faults, because the environment cannot be used. */
export const noFaults: Pick<Capabilities, 'faults' | 'missing'> = { faults: [], missing: {} };
