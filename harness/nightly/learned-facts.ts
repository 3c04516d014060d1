import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { hasTrigger, provenFacts } from '#harness/search';
import { runFiles } from '#harness/stored';
import { signOf, symptomOf } from './ledger/same-bug.ts';
import { hasFinding, type NightRecord, type ShrunkRun, withEachFinding } from './night.ts';

/** The record with the trigger, the rate and the test file of each finding, as far as the files of its run have them. */
export function withLearnedFacts(record: NightRecord, store: string): NightRecord {
  return hasFinding(record) ? withEachFinding(record, (finding) => learnedFacts(finding, store)) : record;
}

export function learnedFacts(
  finding: ShrunkRun,
  store: string,
): Pick<NightRecord, 'names' | 'isExplained' | 'fails' | 'test'> {
  const { directory, sentence, names, isExplained } = finding;
  if (directory === null) return {};
  const { fingerprint } = signOf(finding);
  const symptom = symptomOf(fingerprint);
  const { sorts, fails, test } = provenFacts(runFiles(join(store, directory)), { symptom, sentence });
  const isNamed = sorts !== undefined && names !== undefined && isExplained !== true && hasTrigger(fingerprint);
  const hash = test && createHash('sha256').update(test.text).digest('hex').slice(0, 12);
  return {
    ...(isNamed && { names: { ...names, own: `${symptom}-${sorts.join('+')}` }, isExplained: true }),
    ...(fails !== undefined && { fails }),
    ...(test && hash && { test: { ...test, hash, ...(sorts !== undefined && test.failed > 0 && { isShrunk: true }) } }),
  };
}
