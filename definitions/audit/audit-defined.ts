import { readFile } from 'node:fs/promises';
import type { Op } from '#checker';
import { isCutLog, type Secrets } from '#foundation';
import { type RunPlan, traitsOf } from '#harness/plan';
import type { CollectedNode, Role, SystemAudit } from '#interfaces';
import { equalRole, hasSeveralRoles, parseFaultSpecs, plannedWords, tightKinds, votingNodes } from '#nemesis';
import { type QuorumSystem, systemText } from '#quorums';
import { auditClaims, type ClaimsAudit } from '../claims/audit-claims.ts';
import type { ClientUse } from '../claims/claim-instances.ts';
import { nonVoters } from '../claims/defined-claims.ts';
import type { PlannedDefinition } from '../planned-definition.ts';
import { clusterQuorums } from '../quorums/cluster-quorums.ts';
import { declaredQuorums, quorumsOfRun } from '../quorums/declared-quorums.ts';
import { neededText } from '../quorums/needed-nodes.ts';
import { auditLogs } from './audit-logs.ts';

/** The part of a run's plan that the audit needs. */
export type AuditedPlan = Pick<
  RunPlan,
  'environment' | 'nodes' | 'roles' | 'everyNode' | 'nemesis' | 'faultKinds' | 'schedule' | 'zones' | 'clockBounds'
> &
  Readonly<{ system: PlannedDefinition }>;

/** Audits the logs of a defined system, and notes what the system does not report. */
export async function auditDefined(
  plan: AuditedPlan,
  files: readonly CollectedNode[],
  ops: readonly Op[],
  writesInTurn = 0,
  secrets?: Secrets,
): Promise<SystemAudit> {
  const { system } = plan;
  const { name, needs, hasLeader } = system;
  const faults = plan.schedule.steps.flatMap((step) => plannedWords(step.plan));
  const logs = await auditLogs(files, { ...system, roles: (plan.everyNode ?? plan).roles, faults, ops, secrets });
  const silentAbout = [
    ...(hasLeader ? [] : ['its leader']),
    ...(system.hasDigest === true ? [] : ['state digests']),
    ...(system.leaderLog !== undefined && logs.leaders.every(({ term }) => term === null)
      ? [`"${system.leaderLog}" in a log`]
      : []),
    ...(system.claims === undefined ? ['protocol claims'] : []),
  ];
  const silence = `${silentAbout.join(', ')} (${name} does not report that).`;
  const declared = declaredQuorums(system);
  // A leader has a log. A short run of it may have as few instances as keys.
  const keys = hasLeader ? 0 : new Set(ops.flatMap(({ key }) => key ?? [])).size;
  const claims = await auditDefinedClaims(plan, files, null, { keys, writesInTurn });
  return {
    ...claims,
    evidence: [...(await versionEvidence(files)), ...claims.evidence],
    title: definedTitle(plan),
    quorums: clusterQuorums(plan, declared, needs ?? undefined),
    quorumText: quorumText(plan),
    alarms: logs.alarms,
    leaders: logs.leaders,
    findings: [...logs.findings, ...claims.findings],
    promisesRecovery: system.promisesRecovery === true,
    isExitViolation: true,
    linkUnit: traitsOf(plan.environment).isVirtual ? 'simulated packets' : 'IP packets, in a relay',
    hasDigests: false,
    countsLeaseReads: false,
    witness: null,
    notJudged: silentAbout.length === 0 ? claims.notJudged : [silence, ...claims.notJudged],
  };
}

/** Checks the claims of the nodes, if they report any. `asked` replaces the quorums of the plan. */
export async function auditDefinedClaims(
  plan: AuditedPlan,
  collected: readonly CollectedNode[],
  asked: QuorumSystem | null,
  use: ClientUse | null = null,
): Promise<ClaimsAudit> {
  const { system, nodes, nemesis, schedule, zones = {} } = plan;
  if (system.claims === undefined) {
    return unchecked(
      plan.faultKinds.includes('quorum')
        ? [
            'Tight events could not be counted, because the definition has no "claims". The quorums may not have been tested at their bound.',
          ]
        : [],
    );
  }
  const { file } = system.claims;
  const files = collected.filter(({ isSideService }) => isSideService !== true);
  const faults = schedule.steps.flatMap((step) => plannedWords(step.plan));
  if (file !== null && faults.some((word) => /^(?:disk|error)/.test(word))) {
    return unchecked([
      `Votes were not checked, because disk faults may have damaged ${file}. Write claims to the log instead.`,
    ]);
  }
  const quorums = asked ?? claimQuorums(plan);
  const names = { zones: Object.entries(zones).map(([name, members]) => ({ name, nodes: members })) };
  // The other entries may name actions and custom faults, which only the definition knows.
  const specs = nemesis
    .split(',')
    .flatMap((entry) => (/^\s*quorum(?![\w-])/.test(entry) ? parseFaultSpecs(entry, nodes, names) : []));
  return auditClaims(files, {
    nonVoters: nonVoters(plan),
    quorums,
    later: asked === null ? quorumsOfRun(system).slice(1) : [],
    tightKinds: tightKinds(specs, nodes, clusterQuorums(plan, quorums, undefined)),
    source: file === null ? 'log' : `file ${file}`,
    // Only the last lines of an external container's log are read.
    isLossy: file === null && (system.isForeign === true || files.some(({ log }) => log !== null && isCutLog(log))),
    ...use,
  });
}

/** The quorums against which claims are checked: the declared ones, or else majorities. */
export function claimQuorums(plan: AuditedPlan): QuorumSystem {
  const nodes = votingNodes(plan);
  const majority = Math.floor(nodes.length / 2) + 1;
  return (
    declaredQuorums(plan.system) ?? {
      kind: 'cardinality',
      nodes: nodes.length,
      phase1: majority,
      classic: majority,
      fast: null,
    }
  );
}

function unchecked(notJudged: readonly string[]): ClaimsAudit {
  return { verdicts: [], findings: [], evidence: [], table: null, violation: null, notJudged, facts: {} };
}

/** For example `etcd, reads=serializable, 3 nodes`, or `shop, 2 api, db, worker`. */
export function definedTitle(plan: AuditedPlan): string {
  const { name, set } = plan.system;
  const quorums = quorumsOfRun(plan.system).map(systemText).join(' changing to ');
  const settings = Object.entries(set).map(([key, value]) => `${key}=${value}`);
  const roles = plan.roles
    .toSorted((one, other) => Number(other.votes === true) - Number(one.votes === true))
    .map((role) => (role.votes === true && quorums !== '' ? quorums : sizeText(role)));
  return [name, ...settings, ...roles].join(', ');
}

function sizeText({ name, nodes }: Role): string {
  if (nodes.length > 1) return `${nodes.length} ${name}`;
  return nodes[0] === name ? name : `one ${name === equalRole ? 'node' : name}`;
}

/** What the system needs to serve clients, in words. */
function quorumText(plan: AuditedPlan): string {
  const declared = declaredQuorums(plan.system);
  const needs = plan.system.needs ?? undefined;
  if (declared !== null) return systemText(declared);
  if (!hasSeveralRoles(plan) || needs !== undefined) return neededText(votingNodes(plan).length, needs);
  return 'what each role needs';
}

/** Names the version in the nodes' image, if it is known. */
async function versionEvidence(files: readonly CollectedNode[]): Promise<readonly string[]> {
  const paths = files.flatMap(({ version }) => version ?? []);
  const texts = await Promise.all(paths.map((path) => readFile(path, 'utf8')));
  const versions = new Set(texts.map((text) => text.trim()).filter((text) => text !== ''));
  return [...versions].map((version) => `The nodes started with ${version}.`);
}
