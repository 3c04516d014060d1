/** Reads what the folder of a night still has. A CI cache keeps only its summary, and a kill may leave only its journal. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileTextOrNull, jsonOrNull, orElse, shownPath } from '#foundation';
import { timeOfName } from './adapters/night-names.ts';
import { withLearnedFacts } from './learned-facts.ts';
import { type LedgerSource, summaryOf } from './ledger/stored-ledger.ts';
import type { NightSummary } from './night.ts';
import { NightJournal } from './night-journal.ts';

/** `damage`: a sentence about a file that cannot be read. `isLost`: the other files do not make up for it. */
export type ReadSource = Readonly<{ source: LedgerSource; damage: string | null; isLost: boolean }>;

export const summaryName = 'summary.json';
export const journalName = 'night.jsonl';

/** The summary in the directory of a night; null: there is none, or it is damaged. */
export function readNight(directory: string): NightSummary | null {
  return summaryOf(jsonOrNull(orElse(() => fileTextOrNull(join(directory, summaryName)), null) ?? ''));
}

/** What a night adds to the ledger. */
export function readSource(directory: string, store: string, summary: NightSummary | null): ReadSource {
  const journal = new NightJournal(join(directory, journalName));
  const hasJournal = existsSync(journal.path);
  // The journal of a killed night is ahead of its summary.
  const isBehind = summary === null || (summary.isUnanswered === true && hasJournal);
  if (!isBehind && summary.bugs !== undefined)
    return { source: { bugs: summary.bugs, passedRuns: summary.passedRuns ?? {} }, damage: null, isLost: false };
  const ofJournal = isBehind ? orElse(() => journal.records(), []) : [];
  const records = ofJournal.length > 0 ? ofJournal : (summary?.records ?? []);
  const startedAt = summary?.startedAt ?? timeOfName(basename(directory))?.toISOString() ?? '';
  const source = { startedAt, records: records.map((record) => withLearnedFacts(record, store)) };
  const isDamaged = existsSync(join(directory, summaryName));
  if (summary !== null || (!isDamaged && hasJournal && !journal.hasTornLine({ isLastCounted: false })))
    return { source, damage: null, isLost: false };
  const isLost = records.length === 0 || journal.hasTornLine({ isLastCounted: true });
  const file = `${shownPath(join(directory, summaryName))} is ${isDamaged ? 'damaged' : 'missing'}`;
  const rest = isLost
    ? `${journalName} beside it is ${hasJournal ? 'incomplete' : 'missing'}`
    : `its bugs were read from ${journalName}`;
  return { source, damage: `${file}, and ${rest}`, isLost };
}
