import type { Choice } from '../self-test/shuffled.ts';
import { checkTransactions } from '../transactions/check-transactions.ts';
import { modelsImpliedBy } from '../transactions/consistency-models.ts';
import type { TransactionWorkload } from '../transactions/transaction-table.ts';
import { Disagreement, type FuzzCounts } from './fuzz-deciders.ts';
import { explanationMistake, historyText, legalLevels, verdictMistake, verdictOf } from './isolation-laws.ts';
import { definedLevels, type TransactionHistory } from './legal-by-definition.ts';
import { randomNumbers } from './random-numbers.ts';
import { randomTransactions } from './random-transactions.ts';
import { tinyTransactions, withBystanders } from './tiny-transactions.ts';

/** For one seed in this many, a larger history of a correct store is also checked, without brute force. */
const largerOneIn = 16;

/**
 * Checks `count` small random transaction histories with `checkHistory` and by trying every commit order, each at a random isolation
 * level. The verdicts must agree. An illegal history must be explained by transactions that are illegal by themselves, and must not
 * become valid among more transactions. The history for a seed does not depend on `count`.
 * @throws Disagreement
 */
export function fuzzTransactions({ seed, count }: Readonly<{ seed: number; count: number }>): FuzzCounts {
  const counts: FuzzCounts = {};
  for (let one = seed; one < seed + count; one++) {
    // With the seed of the history, the level would depend on its shape.
    const random = randomNumbers(randomNumbers(one)(2 ** 30));
    const history = tinyTransactions(one);
    const levels = definedLevels(history.hasRealTime);
    const level = levels[random(levels.length)] ?? '';
    const legal = legalLevels(history);
    const isLegal = legal.includes(level);
    const mistake =
      verdictMistake(history, level, legal) ?? (isLegal ? falseAlarm : lostAnomaly)(history, level, random);
    if (mistake !== null) throw new Disagreement(`seed ${one}, ${level}: ${mistake}\n${historyText(history)}`);
    const tally = (counts[history.model] ??= { valid: 0, invalid: 0, deciders: {} });
    tally[isLegal ? 'valid' : 'invalid']++;
    tally.deciders[level] = (tally.deciders[level] ?? 0) + 1;
    if (random(largerOneIn) === 0) judgeLarger(one, history.model, random);
  }
  return counts;
}

/** A legal history is not invalid at a weaker model, also with assumptions about registers that its level implies. */
function falseAlarm(history: TransactionHistory, level: string, random: Choice): string | null {
  // In the lattice, models without sessions imply `causal-cerone`, but a check of that model has sessions.
  const implied = [...modelsImpliedBy(level)].filter((model) => model !== 'causal-cerone');
  const weaker = implied[random(2) * random(implied.length)] ?? level;
  const assumes = (model: string): boolean =>
    history.model === 'rw-register' && implied.includes(model) && random(2) === 0;
  const assumptions = {
    writesFollowReads: assumes('serializable'),
    sequentialKeys: assumes('strict-serializable'),
    linearizableKeys: assumes('strict-serializable'),
  };
  const { kind } = verdictOf(history, weaker, assumptions);
  return kind === 'invalid' ? `legal, but invalid at ${weaker} with ${JSON.stringify(assumptions)}` : null;
}

function lostAnomaly(history: TransactionHistory, level: string, random: Choice): string | null {
  const { kind } = verdictOf(withBystanders(history, 1 + random(30), random), level);
  return kind === 'valid' ? 'valid among more transactions' : explanationMistake(history, level);
}

/** Few keys and many writes, so that one version has many readers and many successors. */
function judgeLarger(seed: number, workload: TransactionWorkload, random: Choice): void {
  const table = randomTransactions({
    seed: random(2 ** 30),
    workload,
    transactions: 20 + random(60),
    processes: 1 + random(12),
    operationsMax: 1 + random(4),
    liveKeys: 1 + random(3),
    writesPerKey: 5 + random(60),
    failPercent: random(20),
    crashPercent: random(20),
  });
  const { kind, anomalyTypes } = checkTransactions(table, { workload });
  if (kind === 'invalid')
    throw new Disagreement(`${workload}, seed ${seed}: a correct store is reported to have ${anomalyTypes.join()}`);
}
