/** Tests write a step or a crash as a sentence, and the upgrade makes its fields from that. */

import type { Told } from '#harness/judge';
import { upgradeExplanation, upgradeResults } from '#upgrade';
import type { StepWords } from '../step-instruction.ts';

export function orderOf(step: string): StepWords {
  const [order] = upgradeExplanation({ enough: { steps: [step] } }).enough?.orders ?? [];
  if (order === undefined) throw new Error(`"${step}" gives no order`);
  return order;
}

export function withExitWords<Failure extends Told>(failure: Failure): Failure & Told {
  return { ...failure, exitWords: upgradeResults({ sentence: failure.sentence }).exitWords };
}
