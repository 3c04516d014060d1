import { type HistoryVerdict, type Op, type OperationSummary, type VerdictKind } from '#checker';
import { exitStatus, seededRng } from '#foundation';
import { loggedNodes, type RunPlan } from '#harness/plan';
import {
  nodeFiles,
  type RunFiles,
  readCosts,
  readLoss,
  readObservations,
  readOps,
  readRunnerRecord,
  readSimulationRecord,
} from '#harness/stored';
import type { SystemProfile } from '#interfaces';
import { clientNodes, leaderNodes } from '#nemesis';
import type { Account } from './account/account.ts';
import { accountOfRun, unmetDemands } from './account/account-of-run.ts';
import { costFindings } from './costs/cost-findings.ts';
import { discountBlocked } from './discount-blocked.ts';
import { discountIgnored } from './discount-ignored.ts';
import { discountSpoiled } from './discount-spoiled.ts';
import { discountUnsupported } from './discount-unsupported.ts';
import { type CalmRun, disturbances } from './disturbances.ts';
import { evidenceOf } from './evidence.ts';
import { faultWindows } from './fault-windows.ts';
import { finalVerdict } from './final-verdict.ts';
import { gatherFacts } from './gather-facts.ts';
import { judgeFinalCheck } from './judge-final-check.ts';
import { judgeHistory } from './judge-history.ts';
import { judgeRecords } from './judge-records.ts';
import { lostState } from './lost-state.ts';
import { provedSubjects } from './proofs.ts';
import { withCrashes } from './read-crashes.ts';
import { reasonIdOf, rowOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import { runSelfTests } from './self-tests.ts';
import { type ClientsJudgement, judgeTrueValues, type TrueValues } from './true-values.ts';
import { findings, type RuleResult } from './verdict-table.ts';
import { checkRecord, omittedReads } from './witness/check-record.ts';
import { type RunWorkload, workloadOfRun } from './workloads.ts';

/** The verdict on a run. `findings`: every rule that applied; `evidence`: what the run has shown, in sentences. */
export type Judgement = Readonly<{
  verdict: VerdictKind;
  exitStatus: number;
  findings: readonly RuleResult[];
  /** The subjects that were seen at work. */
  proved: readonly string[];
  /** What was promised and asked for, and which of that was tested. */
  account: Account;
  evidence: readonly string[];
  plan: RunPlan;
  facts: RunFacts;
  summary: OperationSummary;
}>;

/** A run on disk, with its plan and what is known about its system. Only the command that has made it has `truth`. */
export type JudgedRun = Readonly<{
  files: RunFiles;
  plan: RunPlan;
  profile: SystemProfile;
  truth?: TrueValues | undefined;
}>;

export type JudgingLimits = Readonly<{ timeLimitMs: number; signal: AbortSignal }>;

/**
 * Judges a run from its files; the same files give the same judgement.
 * @throws OperatingError RUN_UNREADABLE, or HistoryError when the history is malformed
 */
export async function judgeRun(
  { files, plan, profile: own, truth }: JudgedRun,
  limits: JudgingLimits,
): Promise<Judgement> {
  const observations = readObservations(files);
  // A run shows nothing about state that it has not tried to keep, whatever its system can do.
  const profile = observations?.untried === 'state' ? { ...own, keepsState: false } : own;
  const loss = readLoss(files);
  const ops = await readOps(files);
  const record = {
    directory: files.directory,
    ops,
    digests: observations?.digests ?? null,
    alarms: observations?.alarms ?? [],
    assertions: observations?.records?.assertions,
    secrets: truth?.secrets,
    setUp: observations?.setUp,
    writesInTurn: observations?.records?.probes?.writesInTurn,
  };
  const ofNodes = nodeFiles(files, loggedNodes(plan), observations);
  const simulation = readSimulationRecord(files);
  const audit = await profile.audit(ofNodes, record);
  const workload = await workloadOfRun(plan, profile);
  const { clientsView, selfTests, note } = await judgeTrueValues(
    (given) => judgeClients(given, { plan, profile, workload }, limits),
    { files, ops, model: plan.workload, truth },
  );
  // Replicas that may lag cannot be blamed if they had no way to catch up.
  const isKeptApart = simulation?.messageLoop?.isCut === true && profile.agreeMs !== undefined;
  const cuts = isKeptApart ? ['the simulator cut the links between the nodes to end a flood of messages'] : [];
  const supported = discountUnsupported({
    history: { checker: workload.checker, verdict: clientsView },
    audit,
    oracles: [
      ...(profile.hasFinalCheck === true
        ? judgeFinalCheck(observations?.finalCheck, { ops, nodes: loggedNodes(plan) })
        : []),
      ...judgeRecords({
        nodes: clientNodes(plan),
        mayLead: leaderNodes(plan),
        ops,
        records: observations?.records ?? {},
        profile,
        audit,
      }),
    ],
    contradictions: checkRecord({ plan, profile, ops, observations }),
    deviations: loss === null ? [...(observations?.mishaps ?? []), ...cuts] : [loss],
  });
  const { facts: gathered, summary } = gatherFacts({
    plan,
    profile,
    workload,
    ops,
    observations,
    simulation,
    audit,
    selfTests,
    omittedReads: omittedReads({ plan, profile, ops, observations }),
    ...supported,
  });
  const { calm, roles, schedule } = plan;
  const rulesOf: CalmRun['rulesOf'] = ({ process, f }) => workload.partOf(Number(process)).operations[f];
  const isCalm = calm !== undefined && schedule.steps.length === 0 && observations?.isInterrupted === false;
  const windows = faultWindows(ops);
  const { found: ofCosts, ...excess } = costFindings(readCosts(files), plan, windows);
  const seen: RunFacts = {
    ...excess,
    ...withCrashes(gathered, ofNodes, simulation?.crashes ?? []),
    ...(isCalm && {
      disturbances: disturbances({ ops, roles, observations, rulesOf, logs: ofNodes }).filter(
        ({ subject }) => !calm.excused.includes(subject),
      ),
    }),
  };
  // All other findings may follow from the loss.
  const ofRules: readonly RuleResult[] =
    loss === null
      ? [...findings(seen), ...ofCosts]
      : [{ row: rowOf('lostNode'), verdict: 'unknown', exitStatus: exitStatus.unknown, sentence: loss }];
  const ignored = simulation?.ignoredSettings ?? [];
  const blocked = observations?.blocked ?? [];
  const { facts, found: ofFacts } = discountSpoiled(
    discountBlocked(discountIgnored({ facts: seen, found: ofRules }, ignored, windows), blocked, {
      ops,
      nodes: plan.nodes,
    }),
    readRunnerRecord(files),
    (ops.at(-1)?.timeNs ?? 0) / 1e6,
  );
  const proved = provedSubjects(facts, record.assertions);
  const account = accountOfRun({ judgement: { plan, facts, proved, findings: ofFacts }, ops });
  const found = [...ofFacts, ...unmetDemands(account, ofFacts)];
  const verdict = finalVerdict(facts, found);
  return {
    verdict,
    exitStatus: exitStatus[verdict],
    findings: found.map((one) => (one.verdict === 'unknown' ? { ...one, reasonId: reasonIdOf(one) } : one)),
    proved,
    account,
    evidence: [
      ...evidenceOf(facts, summary),
      ...kindsOfWorkloads(plan, workload),
      ...hostsOf(observations?.hosts),
      ...(note === undefined ? [] : [note]),
    ],
    plan,
    facts,
    summary,
  };
}

async function judgeClients(
  ops: readonly Op[],
  { plan, profile, workload }: Pick<JudgedRun, 'plan' | 'profile'> & Readonly<{ workload: RunWorkload }>,
  limits: JudgingLimits,
): Promise<ClientsJudgement> {
  const byModel = withoutCost(await judgeHistory(ops, workload, { explain: true, ...limits }));
  const seeksLoss = profile.keepsState !== false && byModel.kind !== 'invalid';
  const clientsView =
    (seeksLoss ? lostState(ops, workload, { mayLag: profile.agreeMs !== undefined }) : null) ?? byModel;
  // In an invalid history a planted violation proves nothing about the checker.
  const selfTests =
    clientsView.kind === 'invalid'
      ? []
      : await runSelfTests(ops, { workload, rng: seededRng(plan.seed).fork('self-tests'), limits });
  return { clientsView, selfTests };
}

/** Says which workload each short name of the plan stood for. */
function kindsOfWorkloads(plan: RunPlan, { parts }: RunWorkload): readonly string[] {
  const names = plan.workload.split(',');
  return parts.flatMap(({ name, description }, place) =>
    name === names[place] ? [] : [`The workload ${names[place]} was ${name}: ${description}.`],
  );
}

function hostsOf(hosts: Readonly<Record<string, string>> = {}): readonly string[] {
  const places = Object.entries(hosts).map(([node, host]) => `${node} on ${host}`);
  return places.length === 0 ? [] : [`Hosts: ${places.join(', ')}.`];
}

/** The cost varies between checks, but judgements must be reproducible. */
function withoutCost(verdict: HistoryVerdict & Readonly<{ cost?: unknown }>): HistoryVerdict {
  const { cost: _, ...judged } = verdict;
  return judged;
}
