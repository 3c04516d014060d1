import type { SimOutcome, SimScenario } from '#cluster-node/simulator';
import { ballotproof, printedJson } from './ballotproof.ts';
import type { Shell } from './shell.ts';

const operationsMax = 12;
/** The limit for faults and message rules together. */
const faultsMax = 6;

/** The result of `shrink`: whether the scenario is small enough to read, a description of it, and the duration. */
export type ShrunkRun = Readonly<{ isSmall: boolean; words: string; durationMs: number }>;

/** Runs `shrink` with `arguments_`, as a user would. */
export async function shrinkRun(shell: Shell, ...arguments_: readonly string[]): Promise<ShrunkRun> {
  const store = ['--store', shell.storeDirectory, '--json'];
  const { status, stdout, stderr, durationMs } = await ballotproof(shell, ['shrink', ...arguments_, ...store]);
  const printed = printedJson<{ scenario?: SimScenario; outcome?: SimOutcome }>(stdout);
  const { scenario, outcome } = printed ?? {};
  if (scenario === undefined) return { isSmall: false, words: `exit ${status}: ${stderr}`, durationMs };
  const { operations, faults, messages } = scenario;
  const isSmall = operations.length <= operationsMax && faults.length + messages.length <= faultsMax;
  const size = `${operations.length} operations, ${faults.length} faults, ${messages.length} message rules`;
  const words = `${size}; ${outcome?.violation?.fingerprint ?? 'no violation'}`;
  return { isSmall: status === 1 && isSmall, words, durationMs };
}
