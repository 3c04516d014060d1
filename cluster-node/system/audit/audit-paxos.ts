import { setImmediate } from 'node:timers/promises';
import type { ClaimedRun } from '#checker';
import {
  defaultProtocolOptions,
  mutants,
  noRound,
  paxosRules,
  roundWords,
  rulesWith,
  sentenceWords,
  valueWords,
} from '#cluster-node';
import { claimVerdicts, instanceAtFault, instanceVotes, voteFacts } from '#definitions';
import type { CollectedNode, HarnessRecord, NamedVerdict, SystemAudit } from '#interfaces';
import { plannedWords } from '#nemesis';
import { quorumFamily, systemText } from '#quorums';
import { type KindOfRound, type PaxosFiles, readPaxosFiles } from '../paxos-files.ts';
import type { PaxosPlan } from '../plan/paxos-plan.ts';
import { paxosEvidence, paxosRows } from './paxos-evidence.ts';
import type { PaxosFacts } from './paxos-facts.ts';
import { paxosFindings } from './paxos-findings.ts';
import { QuorumSettings } from './quorum-settings.ts';
import { tightFacts } from './tight-facts.ts';
import { tracedElections } from './traced-elections.ts';
import { type WitnessedPlan, witnessRun } from './witness/witness-run.ts';

/** The part of a run's plan that the audit needs. */
export type AuditedPaxosPlan = Pick<PaxosPlan, 'protocol' | 'quorums' | 'reads'> &
  Partial<Pick<PaxosPlan, 'variants' | 'mutant'>> &
  WitnessedPlan &
  Readonly<{ nodes: readonly string[]; nemesis: string }>;

/**
 * Judges the journals and traces of built-in nodes: what they promised, voted, counted and applied.
 * It gives the event loop a turn between its steps, because the command is killed if its thread seems stuck, and a long run takes minutes.
 */
export async function auditPaxos(
  plan: AuditedPaxosPlan,
  files: readonly CollectedNode[],
  record: HarnessRecord,
): Promise<SystemAudit> {
  const paxos = await readPaxosFiles(files, kindOfRound(plan));
  const quorums = quorumFamily(plan.quorums);
  const settings = new QuorumSettings(plan.quorums, paxos.quorums);
  const agreed = settings.verdict(paxos);
  const areKnown = agreed === null || agreed.verdict.kind === 'valid';
  const isShortened = plan.schedule.steps.some((step) => plannedWords(step.plan).includes('disk:short'));
  // without the quorums of a round, its votes cannot be judged
  const claimed = areKnown && !isShortened ? claimedRun(plan.nodes, settings, paxos) : null;
  const facts: PaxosFacts = {
    setting: plan.quorums,
    journalProblems: paxos.journalProblems,
    protocol: paxos.counts,
    tight: tightFacts(plan, { family: quorums, ...(areKnown && { familyOf: settings.familyOf }) }, paxos),
    quorumChanges: { count: settings.changes, decided: areKnown ? settings.decidedWithOthers(paxos.traces) : 0 },
    ...(claimed !== null &&
      voteFacts({
        ...claimed,
        family: quorums,
        permitted: quorums,
        elections: tracedElections(plan.nodes, paxos),
        ambiguity: null,
        misfit: null,
      })),
  };
  await setImmediate();
  const quorumText = systemText(plan.quorums);
  const verdicts = [...(claimed === null ? [] : claimVerdicts(claimed)), ...(agreed === null ? [] : [agreed])].map(
    inWords,
  );
  await setImmediate();
  const alarms = [...record.alarms, ...paxos.alarms].map((one) => ({ ...one, message: sentenceWords(one.message) }));
  const broken = claimed === null ? null : instanceAtFault(verdicts, alarms);
  return {
    title: paxosTitle(plan),
    quorums,
    quorumText,
    verdicts,
    alarms,
    findings: paxosFindings(facts),
    evidence: paxosEvidence(facts),
    table: { heading: 'Protocol', rows: paxosRows(facts) },
    violation:
      claimed === null || broken === null
        ? null
        : { ...broken, ...instanceVotes(broken.instance, claimed, plan.quorums, valueWords) },
    promisesRecovery: true,
    isExitViolation: false,
    linkUnit: 'single messages',
    hasDigests: true,
    countsLeaseReads: plan.reads === 'lease',
    witness: await witnessRun(plan, { files, paxos }, { ...record, alarms }),
    notJudged: [
      ...(isShortened ? [shortenedText] : []),
      ...(plan.takesSnapshots === true ? [unrecordedText] : []),
      ...(plan.schedule.kind === 'dense' ? [overlappingText] : []),
    ],
    facts,
  };
}

const unrecordedText =
  'Nodes do not record their inputs in a long run, so requests and cut links were not compared with what the nodes received.';

const overlappingText = 'The faults overlap, so their times were not compared with what the nodes received.';

const shortenedText =
  'The end of a journal was removed, which no node can detect. Votes were therefore not checked, and only a violation is conclusive.';

/** For example `fast-flexible, N=5 L=3 R=3 F=4`. */
export function paxosTitle({
  protocol,
  quorums,
  mutant,
}: Pick<PaxosPlan, 'protocol' | 'quorums'> & Partial<Pick<PaxosPlan, 'mutant'>>): string {
  const broken = mutant === undefined || mutant === null ? '' : `, broken on purpose (${mutant})`;
  return `${protocol}, ${systemText(quorums)}${broken}`;
}

/** Whether acceptors share a round depends on the variant of the protocol, which a mutant may set. */
export function kindOfRound({
  variants = defaultProtocolOptions,
  mutant,
}: Pick<AuditedPaxosPlan, 'variants' | 'mutant'>): KindOfRound {
  const rules = mutant === null ? paxosRules : (mutants.get(mutant)?.rules ?? paxosRules);
  const { isShared } = rulesWith(rules, variants);
  return (round) => (isShared(round) ? 'fast' : 'classic');
}

/** The same verdict, with human-readable commands. */
function inWords({ checker, verdict }: NamedVerdict): NamedVerdict {
  return verdict.kind === 'invalid'
    ? { checker, verdict: { ...verdict, evidence: verdict.evidence.map(sentenceWords) } }
    : { checker, verdict };
}

/** The nodes' claims about the run; null if there are none. Missing journals are reported elsewhere. */
function claimedRun(
  nodes: readonly string[],
  { familyOf }: QuorumSettings,
  { journals, traces }: PaxosFiles,
): ClaimedRun | null {
  if (journals.every(({ state }) => state === 'missing')) return null;
  const family = familyOf(noRound);
  return { nodes, family, familyOf, journals, traces, roundText: (round) => roundWords(round, nodes) };
}
