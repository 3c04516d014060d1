import { quorumsArgument } from '#definitions';
import type { QuorumSystem } from '#quorums';
import type { Instruction, Runbook } from './runbook.ts';

/**
 * The calculation of a step assumes that each value has a phase-2 quorum of the setting before it. So an earlier change matters as much as
 * an earlier step. A write of the value that was just read would undo a newer one, unless the clients leave the key alone.
 */
const rewriteNote = [
  'Waiting copies nothing without a log, so every key has to be read or written again, also a deleted one',
  'Do that before step 1 too, unless it was done after the last change',
  'A read counts only if it always writes the value back to a quorum',
  'If yours does not, write the value again while no client changes it',
  'If your nodes copy missed writes by themselves, state "catchesUp: true" in the "quorumModel" of their definition.',
].join('. ');

const rewriteWait =
  'Every key has to be read or written again, after the last node or proposer has got these quorums. Take the list of keys from all nodes, and repeat each request until it succeeds.';

/** The runbook for nodes that may not catch up by themselves: after each change of the quorums, every key has to reach the new ones. */
export function withRewrites(runbook: Runbook, today: QuorumSystem): Runbook {
  const steps = runbook.steps.map((step, place) => {
    const next = runbook.steps[place + 1];
    if (quorumsArgument(step.system) === quorumsArgument(runbook.steps[place - 1]?.system ?? today))
      return next?.sharesWayBack === true ? { ...step, back: withRewrite(step.back) } : step;
    return { ...step, ...withRewrite(step), waitFor: `${step.waitFor} ${rewriteWait}`, back: withRewrite(step.back) };
  });
  return {
    ...runbook,
    steps,
    notes: [rewriteNote, ...runbook.notes],
    variables: [
      ...runbook.variables,
      [
        /REWRITE/,
        'your script that waits until no proposer has the earlier quorums, and then reads or writes every key again',
      ],
      [
        /CHECK_KEYS/,
        "your script that fails unless a write quorum of the nodes' setting stores each key's newest value",
      ],
    ],
  };
}

function withRewrite({ action, commands }: Instruction): Instruction {
  return {
    action: `${action}, and then read or write every key again`,
    commands: [...commands, '"$REWRITE" && "$CHECK_KEYS"'],
  };
}
