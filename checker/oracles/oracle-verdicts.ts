import { assertionsHold } from './assertions-hold.ts';
import { localReadsAgree } from './local-reads-agree.ts';
import { oneLeaderATerm } from './one-leader-a-term.ts';
import type { Oracle, OracleVerdict, RunRecords } from './oracle.ts';
import { replicasAgree } from './replicas-agree.ts';
import { revisionsGrow } from './revisions-grow.ts';

/** The first violation gives a run its fingerprint, so causes come before their effects. */
const oracles: readonly Oracle[] = [assertionsHold, oneLeaderATerm, replicasAgree, revisionsGrow, localReadsAgree];

/** The verdicts of all oracles that have records. */
export function oracleVerdicts(records: RunRecords): readonly OracleVerdict[] {
  return oracles.flatMap((oracle) => oracle(records));
}
