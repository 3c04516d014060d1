import { type Rules, roundOf } from '#cluster-node';

/** The role that first recovers collisions of fast rounds. protocol.md 4.4. */
export type RecoveredBy = 'coordinator' | 'acceptors';

/** Infers the protocol variant from the rules, because a mutant may imply a variant. */
export function recoveredBy(rules: Rules): RecoveredBy {
  return rules.isShared(roundOf(1, 0, 2)) ? 'acceptors' : 'coordinator';
}
