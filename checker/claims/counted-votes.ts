import type { Verdict } from '../verdict.ts';
import type { ClaimedRun, DecidedClaim } from './claim-events.ts';
import { type Breach, Findings, listed } from './findings.ts';
import { journalGaps, journalWord, traceGaps } from './gaps.ts';
import { instanceText } from './instance-text.ts';
import { roundText } from './round-text.ts';
import { type Ballot, VoteIndex } from './vote-index.ts';

/**
 * Compares the learners' claims with the voters' journals. Each vote that a learner counted must be in its voter's journal,
 * the counted votes must form a phase-2 quorum, each value known to be chosen must have a quorum in the journals, and all
 * nodes must know the same value for an instance. `unknown` when a required journal is missing or damaged.
 */
export function checkCountedVotes(run: ClaimedRun): Verdict {
  const votes = new VoteIndex(run);
  const findings = new Findings();
  const known = new Map<number | string, Knowledge>();
  const unread = new Map<string, number[]>();
  let decidedCount = 0;
  for (const { node, events } of run.traces) {
    for (const event of events) {
      if (event.kind !== 'decided') continue;
      decidedCount++;
      judgeCount(event, { learner: node, run, votes, findings, unread });
      compare(node, event, { run, known, findings });
    }
  }
  for (const { node, records } of run.journals) {
    for (const record of records) {
      if (record.kind === 'chosen') compare(node, record, { run, known, findings });
    }
  }
  judgeBacking(known, { run, votes, findings, unread });

  if (run.isLogged === true ? known.size === 0 : decidedCount === 0)
    findings.gap('The traces contain no decisions, so there is nothing to check.');
  for (const gap of traceGaps(run)) findings.gap(gap);
  for (const [node, instances] of unread) {
    findings.gap(
      `Votes of ${node} were counted in instances ${listed(instances.map((one) => instanceText(run, one)))}, but ${run.isLogged === true ? `are not in its log. ${lostAdvice}` : 'its unread journal cannot confirm them.'}`,
    );
  }
  for (const gap of journalGaps(run)) findings.gap(gap);
  return findings.verdict([
    `${decidedCount} decisions are based on ${run.isLogged === true ? 'logged' : 'persisted'} votes, and ${run.areRegisters === true ? `a quorum has voted for each of ${known.size} chosen values` : `all nodes know the same value in each of ${known.size} instances`}.`,
  ]);
}

const lostAdvice = 'Lines may be lost when a node ends: have it write and flush the line before it sends the vote.';

type Knowledge = Readonly<{ node: string; instance: number; value: string }>;

function judgeCount(
  { instance, round, roundKind, value, voters }: DecidedClaim,
  {
    learner,
    run,
    votes,
    findings,
    unread,
  }: Readonly<{
    learner: string;
    run: ClaimedRun;
    votes: VoteIndex;
    findings: Findings;
    unread: Map<string, number[]>;
  }>,
): void {
  const decision = (): string =>
    `${learner} decided ${value} for instance ${instanceText(run, instance)} in ${roundText(run, round, roundKind)}`;
  const strangers = voters.filter((voter) => !votes.nodes.has(voter));
  if (strangers.length > 0) {
    findings.violation({
      sentence: `${decision()}, and counted ${listed(strangers)}, which is not a node of the run.`,
      instance,
      node: learner,
    });
  }
  const counted = votes.nodes.setOf(voters);
  if (!votes.isQuorum({ round, roundKind }, counted)) {
    const names = counted === 0 ? 'nobody' : listed(votes.nodes.namesOf(counted), 31);
    findings.violation({
      sentence: `${decision()}, and counted ${names}, which is not a quorum.`,
      breach: `too-few-${roundKind}-votes`,
      instance,
      node: learner,
    });
  }
  const unconfirmed = counted & ~(votes.ballot(instance, round, value)?.voters ?? 0);
  if (unconfirmed === 0) return;
  for (const voter of votes.nodes.namesOf(unconfirmed)) {
    if (
      (votes.nodes.setOf([voter]) & votes.unread) !== 0 ||
      run.mayBeLost?.(learner, instance).includes(voter) === true
    ) {
      const instances = unread.get(voter);
      if (instances === undefined) unread.set(voter, [instance]);
      else if (instances.at(-1) !== instance) instances.push(instance);
    } else {
      findings.violation({
        sentence: `${decision()}, and counted a vote of ${voter} that is not in the ${journalWord(run)} of ${voter}.`,
        instance,
        node: voter,
      });
    }
  }
}

function compare(
  node: string,
  { instance, value }: Readonly<{ instance: number; value: string }>,
  { run, known, findings }: Readonly<{ run: ClaimedRun; known: Map<number | string, Knowledge>; findings: Findings }>,
): void {
  // A register has many values, each of which needs its own quorum.
  const decision = run.areRegisters === true ? `${instance} ${value}` : instance;
  const first = known.get(decision);
  if (first === undefined) known.set(decision, { node, instance, value });
  else if (first.value !== value) {
    findings.violation({
      sentence: `Instance ${instanceText(run, instance)}: ${first.node} knows ${first.value} to be chosen, ${node} knows ${value}.`,
      code: 'conflict',
      breach: 'different-choices',
      instance,
      node,
    });
  }
}

function judgeBacking(
  known: ReadonlyMap<unknown, Knowledge>,
  {
    run,
    votes,
    findings,
    unread,
  }: Readonly<{ run: ClaimedRun; votes: VoteIndex; findings: Findings; unread: ReadonlyMap<string, unknown> }>,
): void {
  const open: string[] = [];
  for (const { node, instance, value } of known.values()) {
    const chosen = votes.isChosen(instance, value, votes.nodes.setOf(run.mayBeLost?.(node, instance) ?? []));
    if (chosen === 'unread') open.push(instanceText(run, instance));
    if (chosen !== 'no') continue;
    findings.violation({
      sentence: `Instance ${instanceText(run, instance)}: ${node} knows ${value} to be chosen, but no quorum of ${journalWord(run)}s voted for it in one round.`,
      breach: shortfallOf(votes.ballots(instance).filter((ballot) => ballot.value === value)),
      instance,
      node,
    });
  }
  if (open.length === 0 || (run.isLogged === true && unread.size > 0)) return; // the gap about the voters has the same advice
  findings.gap(
    run.isLogged === true
      ? `The logs show no quorum for the chosen value in instances ${listed(open)}. ${lostAdvice}`
      : `The quorum behind the value depends on unread journals in instances ${listed(open)}.`,
  );
}

/** A choice need not name its round. Only if its value has votes in one kind of round, that tells which quorum it lacks. */
function shortfallOf([first, ...others]: readonly Ballot[]): Breach {
  if (first === undefined || others.some(({ roundKind }) => roundKind !== first.roundKind))
    return 'choice-without-quorum';
  return `too-few-${first.roundKind}-votes`;
}
