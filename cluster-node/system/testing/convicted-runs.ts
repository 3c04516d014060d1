import { checkHistory, type HistoryVerdict, type OperationTable } from '#checker';
import { mutantNamed } from '#cluster-node';
import { drawScenario, simulate } from '#cluster-node/simulator';

/** A simulated run of a broken protocol in which the clients' history of registers is not linearizable. */
export type ConvictedRun = Readonly<{
  /** The broken protocol and the seed. */
  name: string;
  history: OperationTable;
  verdict: HistoryVerdict & Readonly<{ kind: 'invalid' }>;
}>;

/** Enough operations for a stale read, which is rarer where reads go through the log. */
const operationsIn = { log: 100, otherwise: 200 } as const;

/** Simulates `mutant` with the seeds from 1 until `count` runs are invalid or `seedsMax` are used up. */
export function convictedRuns(
  mutant: string,
  { count, seedsMax }: Readonly<{ count: number; seedsMax: number }>,
): readonly ConvictedRun[] {
  const broken = mutantNamed(mutant);
  const { system, reads = 'log' } = broken;
  const operations = reads === 'log' ? operationsIn.log : operationsIn.otherwise;
  const runs: ConvictedRun[] = [];
  for (let seed = 1; seed <= seedsMax && runs.length < count; seed += 1) {
    const scenario = drawScenario(seed, { system, reads, mutant, onBrokenPick: 'choose', operations });
    if (scenario.operations.some(({ f }) => f === 'txn')) continue;
    const onHistories = ({ registers }: Readonly<{ registers: OperationTable }>): void => {
      if (registers.size === 0) return;
      const verdict = checkHistory(registers, { model: 'register', explain: true });
      if (verdict.kind === 'invalid') runs.push({ name: `${mutant}, seed ${seed}`, history: registers, verdict });
    };
    simulate(scenario, { oracles: 'off', onHistories });
  }
  return runs;
}
