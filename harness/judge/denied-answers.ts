import type { Op } from '#checker';
import { checkSubject, type Shortfall } from './proofs.ts';
import type { RunFacts } from './run-facts.ts';

/** The statuses of the successes, if the system has turned all of them away. Otherwise it is empty. Pure. */
export function deniedAnswers(ops: readonly Op[]): readonly number[] {
  const successes = ops.filter(({ type, process }) => type === 'ok' && process !== 'nemesis');
  return successes.every(isDenied) ? [...new Set(successes.flatMap(({ deniedWith }) => deniedWith ?? []))] : [];
}

export function isDenied({ deniedWith }: Op): boolean {
  return deniedWith !== undefined;
}

/** It has a subject, so that a hunt goes on to look for crashes. */
export function deniedAnswersIn({ deniedWith }: RunFacts): readonly Shortfall[] {
  if (deniedWith === undefined) return [];
  const sentence = `every response had the status ${deniedWith.join(' or ')}, which does not show that the system works`;
  return [{ subject: checkSubject('recovery'), sentence }];
}
