import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import type { CollectedNode, SystemAudit } from '#ports';
import { quorumFamily, systemText } from '#quorums';
import { declaredQuorums } from './declared-quorums.ts';
import { processEndAlarm } from './named-processes.ts';
import { neededQuorums, neededText } from './needed-nodes.ts';
import type { PlannedDefinition } from './planned-definition.ts';

type Alarm = Readonly<{ node: string; message: string }>;

/** Audits the logs of a defined system, and notes what the system does not report. */
export async function auditDefined(
  system: PlannedDefinition,
  nodes: readonly string[],
  files: readonly CollectedNode[],
): Promise<SystemAudit> {
  const { name, needs, alarms, hasLeader } = system;
  const found = await Promise.all(files.map((file) => alarmsIn(file, [...alarms, processEndAlarm])));
  const silentAbout = [...(hasLeader ? [] : ['its leader']), 'state digests', 'protocol claims'];
  const declared = declaredQuorums(system);
  return {
    title: definedTitle(system, nodes.length),
    quorums: declared === null ? neededQuorums(nodes.length, needs ?? undefined) : quorumFamily(declared),
    quorumText: declared === null ? neededText(nodes.length, needs ?? undefined) : systemText(declared),
    verdicts: [],
    alarms: found.flat(),
    findings: [],
    evidence: [],
    table: null,
    violation: null,
    promisesRecovery: system.promisesRecovery === true,
    isExitViolation: true,
    linkUnit: 'IP packets, in a relay',
    hasDigests: false,
    countsLeaseReads: false,
    witness: null,
    notJudged: [`Not checked, because ${name} does not report them: ${silentAbout.join(', ')}.`],
    facts: {},
  };
}

/** For example `etcd, reads=serializable, 3 nodes`. */
export function definedTitle(system: PlannedDefinition, nodes: number): string {
  const { name, set } = system;
  const declared = declaredQuorums(system);
  const settings = Object.entries(set).map(([key, value]) => `${key}=${value}`);
  if (declared !== null) return [name, ...settings, systemText(declared)].join(', ');
  return [name, ...settings, nodes === 1 ? 'one node' : `${nodes} nodes`].join(', ');
}

/** The distinct log lines that contain one of `patterns`. */
async function alarmsIn({ node, log }: CollectedNode, patterns: readonly string[]): Promise<readonly Alarm[]> {
  if (log === null) return [];
  const messages = new Set<string>();
  for await (const line of createInterface({ input: createReadStream(log) })) {
    if (patterns.some((pattern) => line.includes(pattern))) messages.add(line.trim());
  }
  return [...messages].map((message) => ({ node, message }));
}
