import { assertionsHold } from '#checker';
import type { Secrets } from '#foundation';
import { assertionRecords } from '#harness/stored';
import type { Cluster, SystemProfile } from '#interfaces';
import { exitSentence, isCrash } from './node-exits.ts';

/**
 * Stops a cluster that has no judged run, and returns its crashes, alarms and failed assertions as sentences. `directory` has the files of
 * its nodes.
 */
export async function nodeFailures(
  cluster: Cluster,
  {
    profile,
    directory,
    secrets,
  }: Readonly<{ profile: SystemProfile; directory: string; secrets?: Secrets | undefined }>,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const files = await cluster.collect(signal);
  if ((cluster.deviations?.() ?? []).length > 0) return []; // nodes that were mistreated are not blamed
  const audit = await profile.audit(files, { directory, secrets, ops: [], digests: null, alarms: [] });
  const assertions = assertionsHold({
    ...assertionRecords(cluster.assertions?.()),
    nodes: cluster.nodes,
    ops: [],
    allowedAssertions: profile.oracles?.allowedAssertions ?? [],
  });
  return [
    ...cluster.unexpectedExits().flatMap((exit) => (isCrash(exit, audit) ? exitSentence(exit) : [])),
    ...audit.alarms.map(({ node, message }) => `${node} raised an alarm: ${message}`),
    ...assertions.flatMap(({ verdict }) => (verdict.kind === 'invalid' ? verdict.evidence : [])),
  ];
}
