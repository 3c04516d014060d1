import type { Verdict } from '../verdict.ts';
import type { ClaimedRun } from './claim-events.ts';
import { type Breach, Findings, listed } from './findings.ts';
import { journalGaps, journalWord } from './gaps.ts';
import { instanceText } from './instance-text.ts';
import { roundText } from './round-text.ts';
import { type Ballot, VoteIndex } from './vote-index.ts';

/**
 * Checks agreement using the journals of all nodes: in each instance at most one value has the votes of a phase-2 quorum in
 * some round, and a classic round carries one value only. A missing or damaged journal makes it `unknown`, and the affected
 * instances are listed.
 */
export function checkAgreement(run: ClaimedRun): Verdict {
  const votes = new VoteIndex(run);
  const findings = new Findings();
  const open: string[] = []; // instances in which the unread journals may hide the votes for a second value
  let chosenCount = 0;
  for (const instance of votes.instances) {
    const ballots = votes.ballots(instance);
    const chosen = ballots.filter((ballot) => votes.isQuorum(ballot, ballot.voters));
    const values = new Set(chosen.map(({ value }) => value));
    if (values.size > 0) chosenCount++;
    const name = instanceText(run, instance);
    if (values.size > 1 && run.areRegisters !== true) {
      // Later rounds often choose a value again, which adds nothing to the violation.
      const inOrder = chosen.toSorted((one, other) => one.round - other.round);
      const firsts = inOrder.filter((ballot) => inOrder.find(({ value }) => value === ballot.value) === ballot);
      const [one, other, ...more] = firsts.map((ballot) => describe(ballot, votes, run));
      const sentence = `Instance ${name}: two values are chosen: ${one}; ${other}.${more.map((text) => ` So is ${text}.`).join('')}`;
      findings.violation({ sentence, code: 'two-chosen', instance, ...wrongPick(firsts, ballots) });
    }
    for (const [one, other] of dividedRounds(ballots)) {
      const sentence = `Instance ${name}: two values in one classic round: ${describe(one, votes, run)}; ${describe(other, votes, run)}.`;
      findings.violation({ sentence, breach: 'divided-classic-round', instance });
    }
    if (votes.unread !== 0 && run.areRegisters !== true) {
      const possible = ballots.filter((ballot) => votes.isQuorum(ballot, ballot.voters | votes.unread));
      if (new Set(possible.map(({ value }) => value)).size > 1) open.push(name);
    }
  }
  if (votes.instanceCount === 0)
    findings.gap(`The ${journalWord(run)}s contain no votes, so there is nothing to check.`);
  for (const gap of journalGaps(run)) findings.gap(gap);
  if (votes.unread !== 0 && run.areRegisters !== true) findings.gap(describeOpen(open, votes));
  return findings.verdict([
    `In ${votes.instanceCount} instances the ${journalWord(run)}s of ${listed(run.nodes, run.nodes.length)} show at most one ${run.areRegisters === true ? 'value in each classic round' : 'chosen value'}; ${chosenCount} of them have a chosen value.`,
  ]);
}

/** Where the second chosen value came from. Empty: it is of the same round, so nobody has picked it. */
function wrongPick([first, second]: readonly Ballot[], ballots: readonly Ballot[]): Readonly<{ breach?: Breach }> {
  if (first === undefined || second === undefined || first.round === second.round) return {};
  const earlier = ballots.filter(({ round, value }) => value === second.value && round <= first.round);
  if (earlier.length === 0) return { breach: 'picked-new-value' };
  if (earlier.every(({ round }) => round < first.round)) return { breach: 'picked-lower-round' };
  return first.roundKind === 'fast' ? { breach: 'picked-fast-loser' } : {};
}

/** Pairs of ballots of one classic round. */
function dividedRounds(ballots: readonly Ballot[]): readonly (readonly [Ballot, Ballot])[] {
  if (ballots.length < 2) return [];
  const rounds = new Map<number, Ballot>();
  return ballots.flatMap((ballot) => {
    const first = rounds.get(ballot.round);
    rounds.set(ballot.round, first ?? ballot);
    return first !== undefined && ballot.roundKind === 'classic' ? [[first, ballot] as const] : [];
  });
}

function describeOpen(open: readonly string[], votes: VoteIndex): string {
  if (votes.canUnreadChoose) {
    return `${listed(votes.nodes.namesOf(votes.unread))} are a quorum by themselves: their votes could choose a second value in every instance.`;
  }
  if (open.length === 0) {
    return `The unread votes cannot choose a second value in any instance with a known vote; other instances are unknown.`;
  }
  return `The unread votes could choose a second value in instances ${listed(open)} (${open.length} of ${votes.instanceCount}).`;
}

function describe({ round, roundKind, value, voters }: Ballot, votes: VoteIndex, run: ClaimedRun): string {
  return `${value} by ${listed(votes.nodes.namesOf(voters), 31)} in ${roundText(run, round, roundKind)}`;
}
