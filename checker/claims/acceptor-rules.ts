import { assertNever } from '#foundation';
import type { Verdict } from '../verdict.ts';
import type { ClaimedRun, JournalClaim, JournalClaims, VoteClaim } from './claim-events.ts';
import { type ClaimViolation, Findings } from './findings.ts';
import { journalGaps, journalWord } from './gaps.ts';
import { instanceText } from './instance-text.ts';
import { roundText } from './round-text.ts';

/**
 * Checks each acceptor's journal, record by record. Promises never decrease, even across restarts. A vote is never below a
 * promise (for all instances or for that instance), and never at or below the round of the last vote unless it repeats that
 * vote. A damaged journal is checked up to the damage, and the verdict is `unknown` at best.
 */
export function checkAcceptorRules(run: ClaimedRun): Verdict {
  const findings = new Findings();
  let recordCount = 0;
  for (const journal of run.journals) {
    recordCount += journal.records.length;
    judgeJournal(journal, findings, run);
  }
  if (recordCount === 0) findings.gap(`The ${journalWord(run)}s contain no records, so there is nothing to check.`);
  for (const gap of journalGaps(run)) findings.gap(gap);
  return findings.verdict([
    `${recordCount} records in ${run.journals.length} ${journalWord(run)}s follow the acceptor rules.`,
  ]);
}

/** Formats a round for a message. */
type RoundName = (round: number) => string;

/** An acceptor's promises and votes, from the journal records read so far. Round 0 means none. */
type Memory = { promised: number; readonly raised: Map<number, number>; readonly votes: Map<number, VoteClaim> };

function judgeJournal({ node, records, restarts = [] }: JournalClaims, findings: Findings, run: ClaimedRun): void {
  const memory = emptyMemory();
  const starts = new Set(restarts);
  // A fault that this memory does not show contradicts only what the node did before its last restart.
  let sinceRestart: Memory | null = null;
  let place = 0;
  for (const claim of records) {
    if (starts.has(place)) sinceRestart = emptyMemory();
    const fault = faultOf(claim, memory, run);
    if (fault !== null)
      findings.violation({
        ...fault,
        sentence: `${node}, ${run.isLogged === true ? 'line' : 'record'} ${claim.record}: ${fault.sentence}${run.isLogged === true ? contradictedLine(claim, [...records].slice(0, place)) : ''}.`,
        node,
        record: claim.record,
        ...(sinceRestart !== null && faultOf(claim, sinceRestart, run) === null && { isAfterRestart: true }),
      });
    remember(claim, memory);
    if (sinceRestart !== null) remember(claim, sinceRestart);
    place += 1;
  }
}

function emptyMemory(): Memory {
  return { promised: 0, raised: new Map(), votes: new Map() };
}

function faultOf(claim: JournalClaim, memory: Memory, run: ClaimedRun): ClaimViolation | null {
  const nameOf: RoundName = (round) => roundText(run, round);
  switch (claim.kind) {
    case 'chosen':
      return null;
    case 'start':
      return faultOfStart(claim, memory, nameOf);
    case 'promise':
      if (claim.round >= memory.promised) return null;
      return { sentence: `promised ${nameOf(claim.round)}, after ${nameOf(memory.promised)}`, breach: 'lower-promise' };
    case 'promise-instance': {
      const { instance, round } = claim;
      const taken = roundTaken(instance, memory);
      return round >= taken
        ? null
        : {
            sentence: `in instance ${instanceText(run, instance)} it promised ${nameOf(round)}, after ${nameOf(taken)}`,
            breach: 'lower-promise',
            instance,
          };
    }
    case 'vote': {
      const { instance, round, value } = claim;
      const last = memory.votes.get(instance);
      if (last?.round === round) {
        if (last.value === value) return null;
        return {
          sentence: `voted ${value} for instance ${instanceText(run, instance)} in ${nameOf(round)}, where it had voted ${last.value}`,
          breach: claim.roundKind === 'fast' ? 'second-fast-vote' : 'divided-classic-round',
          instance,
        };
      }
      const taken = roundTaken(instance, memory);
      if (round >= taken) return null;
      const why = `it had ${taken === last?.round ? 'voted in' : 'promised'} ${nameOf(taken)}`;
      return {
        sentence: `voted ${value} for instance ${instanceText(run, instance)} in ${nameOf(round)}, although ${why}`,
        breach: taken === last?.round ? 'vote-below-vote' : 'vote-below-promise',
        instance,
      };
    }
    default:
      return assertNever(claim);
  }
}

/** The last earlier line that the claim contradicts, such as ` (line 3)`. */
function contradictedLine(claim: JournalClaim, before: readonly JournalClaim[]): string {
  if (!('round' in claim)) return '';
  const earlier = before.findLast((one) => {
    if (one.kind === 'promise') return one.round > claim.round;
    if (!('round' in one) || claim.kind === 'promise' || one.instance !== claim.instance) return false;
    if (one.round !== claim.round) return one.round > claim.round;
    return one.kind === 'vote' && claim.kind === 'vote' && one.value !== claim.value;
  });
  return earlier === undefined ? '' : ` (line ${earlier.record})`;
}

/** Checks that an acceptor still has its persisted state after a restart. */
function faultOfStart(
  { promised, votes }: Extract<JournalClaim, { kind: 'start' }>,
  memory: Memory,
  nameOf: RoundName,
): Readonly<{ sentence: string }> | null {
  if (promised < memory.promised) {
    return {
      sentence: `restarted with ${promised === 0 ? 'no promise' : `a promise of ${nameOf(promised)}`}, although it had promised ${nameOf(memory.promised)}`,
    };
  }
  if (votes >= memory.votes.size) return null;
  return {
    sentence: `restarted with votes for ${votes} instances although it had voted in ${memory.votes.size}`,
  };
}

function remember(claim: JournalClaim, memory: Memory): void {
  switch (claim.kind) {
    case 'chosen':
    case 'start':
      return;
    case 'promise':
      memory.promised = Math.max(memory.promised, claim.round);
      return;
    case 'vote': {
      const last = memory.votes.get(claim.instance);
      if (last === undefined || last.round < claim.round) memory.votes.set(claim.instance, claim);
      return raise(claim.instance, claim.round, memory);
    }
    case 'promise-instance':
      return raise(claim.instance, claim.round, memory);
    default:
      return assertNever(claim);
  }
}

function raise(instance: number, round: number, { raised }: Memory): void {
  raised.set(instance, Math.max(raised.get(instance) ?? 0, round));
}

/** The highest round that the acceptor has joined in this instance. */
function roundTaken(instance: number, { promised, raised }: Memory): number {
  return Math.max(promised, raised.get(instance) ?? 0);
}
