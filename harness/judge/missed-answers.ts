import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { awaitedEvents, hasMissedCaller, isWantedExchange, parseExchange } from '#nemesis';
import { nemesisEvent } from './fault-windows.ts';

/** The entries of `--when` that name an answer which no fault has met. Their faults came at other moments. */
export function missedAnswers(
  plan: Pick<RunPlan, 'schedule' | 'nodes' | 'roles'>,
  ops: readonly Op[],
): readonly string[] {
  return awaitedEvents(plan.schedule).filter((entry) => {
    if (!/^answer(=|$)/.test(entry)) return false;
    const wanted = parseExchange(entry.slice('answer='.length));
    return !ops.some((op) => {
      const event = nemesisEvent(op);
      const seen = event?.phase === 'inject' ? event.cue?.exchange : undefined;
      if (event?.phase !== 'inject' || seen === undefined) return false;
      return (
        wanted === null || (isWantedExchange(seen, wanted, plan) && !hasMissedCaller(event.fault, seen, wanted, plan))
      );
    });
  });
}

export function missedAnswerSentence(entry: string): string {
  return `the event "${entry}" never came while a fault waited for it. Check who asks whom, name fewer words, or raise --time-limit`;
}
