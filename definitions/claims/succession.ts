import { Findings, VoteIndex } from '#checker';
import { counted } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import type { LoggedRun } from './claimed-run.ts';

/**
 * Checks what CASPaxos promises in place of agreement: each new value of a register builds on the last chosen one. So no value may be
 * chosen between the `basis` of a round and that round. None: no election names its basis. Pure.
 */
export function successionVerdicts(run: LoggedRun): readonly NamedVerdict[] {
  const { elections, roundText, instanceText } = run;
  const votes = new VoteIndex(run);
  const findings = new Findings();
  let count = 0;
  for (const { node, instance, round, basis } of elections) {
    if (instance === undefined || basis === undefined) continue;
    count += 1;
    const skipped = votes
      .ballots(instance)
      .find((ballot) => basis < ballot.round && ballot.round < round && votes.isQuorum(ballot, ballot.voters));
    if (skipped === undefined) continue;
    const picked = votes.ballots(instance).some((ballot) => ballot.round === basis) ? roundText(basis) : 'no vote';
    findings.violation({
      sentence: `Instance ${instanceText(instance)}: ${node} built ${roundText(round)} on ${picked}, although ${roundText(skipped.round)} had chosen ${skipped.value}.`,
      code: 'two-chosen',
      breach: basis === 0 ? 'picked-new-value' : 'picked-lower-round',
      instance,
      node,
    });
  }
  const evidence = [`${counted(count, 'round')} built on the last chosen value of their register, or on a later one.`];
  return count === 0 ? [] : [{ checker: 'succession', verdict: findings.verdict(evidence) }];
}
