import { expect } from 'vitest';
import { isShort } from './acceptance-test.ts';
import { type CommandResult, expectResults, runRegister } from './ballotproof.ts';
import type { Shell } from './shell.ts';

/** Checks that local reads under partitions and nodes that lose their state are caught, and that the report names the evidence. */
export async function expectNegativeControls(shell: Shell, environment: string): Promise<void> {
  const timeLimit = isShort ? 20 : 40;
  const localReads = `--reads local --nemesis partition --time-limit ${timeLimit} --seed 7`;
  const local = await runRegister(shell, localReads, environment);
  const sentences = expectConviction(local);
  expect.soft(local.durationMs).toBeLessThanOrEqual(60_000);
  expect.soft(sentences, 'the key is named').toMatch(/Key "\w+" is not linearizable/);
  const operation = /(?:read|write|cas) .*? by process \d+ on n\d+/;
  expect.soft(sentences, 'operations and nodes are named').toMatch(operation);

  const amnesia = `--mutant amnesia --nemesis kill@majority --nemesis-interval 5 --time-limit ${timeLimit} --seed 7`;
  expectConviction(await runRegister(shell, amnesia, environment));
}

/** Returns the messages of the violations. */
function expectConviction(result: CommandResult): string {
  const { verdict, sentence, findings } = expectResults(result);
  expect.soft([verdict, result.status], sentence).toEqual(['invalid', 1]);
  const convicting = findings.filter((finding) => finding.verdict === 'invalid');
  return convicting.map((finding) => finding.sentence).join(' ');
}
