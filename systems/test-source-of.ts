import { UsageError } from '#foundation';
import type { QuorumSystem } from '#quorums';
import { loadDefinition } from './definition/load-definition.ts';
import { builtInTests } from './paxos/certify/built-in-tests.ts';
import { paxos } from './paxos/paxos.ts';
import type { CertifyOptions } from './rollout/certify/certify.ts';
import { definitionTests } from './rollout/certify/definition-tests.ts';
import type { TestSource } from './rollout/certify/test-source.ts';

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
