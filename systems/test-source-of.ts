import { builtInTests, paxos } from '#cluster-node/system';
import { UsageError } from '#foundation';
import type { QuorumSystem } from '#quorums';
import type { CertifyOptions, TestSource } from '#rollout';
import { definitionTests } from '#rollout';
import { loadDefinition } from './load-definition.ts';

/** The tests of `quorum certify` for the system that `--system` names. Starts nothing. @throws UsageError */
export async function testSourceOf(candidate: QuorumSystem, options: CertifyOptions): Promise<TestSource> {
  const { system = paxos.name } = options;
  if (system !== paxos.name) return definitionTests(await loadDefinition(system), candidate, { ...options, system });
  const { set, image, seed, requireContestedPick } = options;
  for (const [flag, value] of Object.entries({ set, image, seed, 'require-contested-pick': requireContestedPick })) {
    if (value !== undefined) throw new UsageError(`--${flag} needs --system with a definition.`);
  }
  return builtInTests;
}
