import { Findings, listed, NodeBits } from '#checker';
import { counted } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import { claimVerdicts } from './claim-verdicts.ts';
import type { LoggedRun, NodeClaims } from './claimed-run.ts';
import { successionVerdicts } from './succession.ts';

/**
 * The verdicts on the claims that nodes have logged. Choices and elections are optional, so they are checked only if there are some.
 * Malformed lines make the verdict `unknown` at best.
 */
export function loggedVerdicts(run: LoggedRun, nodes: readonly NodeClaims[]): readonly NamedVerdict[] {
  const reasons = [
    ...nodes.flatMap(malformedLines),
    ...(run.ambiguity === null ? [] : [run.ambiguity]),
    ...unclearInstances(run),
  ];
  const unread: readonly NamedVerdict[] =
    reasons.length === 0 ? [] : [{ checker: 'claims', verdict: { kind: 'unknown', reasons } }];
  const hasChoices = nodes.some(({ claims }) => claims.some(({ event }) => event === 'choice'));
  const verdicts = claimVerdicts(run, run.permitted).filter(({ checker }) => {
    if (checker === 'acceptor rules') return run.ambiguity === null;
    return checker !== 'counted votes' || hasChoices;
  });
  return [
    ...unread,
    ...verdicts,
    ...(run.elections.length === 0 ? [] : [electionVerdict(run)]),
    ...(run.areRegisters === true && run.ambiguity === null ? successionVerdicts(run) : []),
  ];
}

function unclearInstances({ instances: { kind, reason } }: LoggedRun): readonly string[] {
  if (kind !== 'unclear') return [];
  return [
    `Agreement was not checked: ${reason}. That is normal for registers, as in CASPaxos, and wrong for a log. For registers, log "key" in place of "instance".`,
  ];
}

function malformedLines({ node, claims }: NodeClaims): readonly string[] {
  const [first, ...more] = claims.filter((claim) => claim.event === 'malformed');
  if (first === undefined) return [];
  return [`${node}, ${first.problem}.${more.length === 0 ? '' : ` ${more.length} more of its lines cannot be used.`}`];
}

function electionVerdict({ nodes, permitted, elections, roundText }: LoggedRun): NamedVerdict {
  const findings = new Findings();
  const bits = new NodeBits(nodes);
  for (const { node, round, voters } of elections) {
    if (permitted.isPhase1(bits.setOf(voters))) continue;
    const counted = voters.length === 0 ? 'nobody' : listed(voters, nodes.length);
    findings.violation({
      sentence: `${node} began to lead ${roundText(round)} with the promises of ${counted}, which is not a quorum.`,
      breach: 'too-few-promises',
      node,
    });
  }
  return {
    checker: 'counted promises',
    verdict: findings.verdict([`${counted(elections.length, 'election')} counted a phase-1 quorum.`]),
  };
}
