import type { Verdict } from '../verdict.ts';
import type { ClaimedRun } from './claim-events.ts';
import { Findings, listed } from './findings.ts';
import { journalGaps, traceGaps } from './gaps.ts';
import { VoteIndex } from './vote-index.ts';

/**
 * Checks that all nodes execute the same value in each instance (a restarted node executes it again), and only values that
 * a quorum of journals voted for in one round.
 */
export function checkAppliedValues(run: ClaimedRun): Verdict {
  const votes = new VoteIndex(run);
  const findings = new Findings();
  const applied = new Map<number, Readonly<{ node: string; value: string }>>();
  const open: number[] = [];
  for (const { node, events } of run.traces) {
    for (const event of events) {
      if (event.kind !== 'applied') continue;
      const { instance, value } = event;
      const first = applied.get(instance);
      if (first?.value === value) continue;
      if (first === undefined) applied.set(instance, { node, value });
      else {
        findings.violation({
          sentence: `Instance ${instance}: ${first.node} executed ${first.value}, ${node} executed ${value}.`,
          code: 'conflict',
          instance,
          node,
        });
      }
      const chosen = votes.isChosen(instance, value);
      if (chosen === 'unread') open.push(instance);
      if (chosen === 'no') {
        findings.violation({
          sentence: `Instance ${instance}: ${node} executed ${value}, which no quorum of journals voted for in one round.`,
          instance,
          node,
        });
      }
    }
  }
  if (applied.size === 0) findings.gap('The traces contain no executions, so there is nothing to check.');
  for (const gap of traceGaps(run)) findings.gap(gap);
  if (open.length > 0) {
    for (const gap of journalGaps(run)) findings.gap(gap);
    findings.gap(`Whether the executed value was chosen depends on unread journals in instances ${listed(open)}.`);
  }
  return findings.verdict([`All nodes executed the same chosen value in each of ${applied.size} instances.`]);
}
