/** The words that the screen, the page and the summary of a nightly run share. Pure. */

import { counted } from '#foundation';
import { type Headline, headlineText } from '#harness/search';
import { triesFolder } from '#harness/stored';
import {
  findingRecords,
  isDetected,
  type NightlyFailure,
  type NightRecord,
  type NightSummary,
  nightVerdicts,
} from './night.ts';

/** The doubts of a night that has not reached its end. */
export const endingWords = {
  cancelled: { id: 'nightStopped', sentence: 'the nightly run was cancelled before its end' },
  unfinished: { id: 'nightStopped', sentence: 'the nightly run has not reached its end' },
  fullDisk: { id: 'fullDisk', sentence: 'the nightly run stopped, because the disk of the store is full' },
  error: { id: 'nightStopped', sentence: 'the nightly run stopped after an error' },
} as const;

/** The sentence after the verdict, without its full stop. */
export function nightSentence(summary: NightSummary): string {
  return headlineText(nightHeadline(summary));
}

export function nightHeadline(summary: NightSummary): Headline {
  const { verdict, findings, limit = '' } = summary;
  const { head, untested = [] }: Headline = summary.limitParts ?? { head: limit };
  const { sentence } = nightVerdicts[verdict];
  const count = (...states: readonly NightlyFailure['state'][]): number =>
    findings.filter(({ state }) => states.includes(state)).length;
  if (verdict === 'green') return { head: head === '' ? sentence : `${sentence}; ${head}`, untested };
  if (verdict === 'unknown' && summary.doubts?.[0] !== undefined) return { head: summary.doubts[0] };
  if (verdict === 'unknown' && count('undecided') > 0)
    return { head: 'a finding may be new, and the experiments could not tell' };
  if (verdict === 'unknown') return { head: head === '' ? sentence : `a test has shown too little: ${head}`, untested };
  const [fresh, earlier, problems] = [count('new'), count('back', 'again', 'expired'), problemsOf(summary).length];
  const parts = [
    ...(fresh === 0 ? [] : [counted(fresh, 'new finding')]),
    ...(earlier === 0 ? [] : [`${counted(earlier, 'earlier finding')} that no entry of "known" covers`]),
    ...(problems === 0 ? [] : [`${counted(problems, 'problem')} with the tests`]),
  ];
  return { head: parts.length === 0 ? sentence : new Intl.ListFormat('en-GB').format(parts) };
}

/** The reasons for `red` that are not findings, such as a canary that has passed. Each comes once. */
export function problemsOf({ reasons, findings }: NightSummary): readonly string[] {
  const ofFindings = findings.map(findingReason);
  return [...new Set(reasons)].filter((reason) => !ofFindings.includes(reason));
}

export function findingReason({ state, sentence, fingerprint, first: { evidence } }: NightlyFailure): string {
  return `${state} (${fingerprint}): ${sentence}${evidence === undefined ? '' : ` (${evidence})`}`;
}

/** Relative to the store. A failure of a hunt on the built-in node has no page. */
export function pageOf({ command, directory }: NightRecord): string | null {
  const isSimulatedHunt = command.startsWith('hunt') && directory?.startsWith(`${triesFolder}/`) !== true;
  return directory === null || isSimulatedHunt ? null : `${directory}/report.html`;
}

export function countsText(records: readonly NightRecord[], findings: readonly NightlyFailure[]): string {
  const count = (verdict: string): number =>
    records.filter((record) => record.verdict === verdict && record.kind !== 'control').length;
  const controls = records.filter(({ kind }) => kind === 'control');
  const alarmed = records.filter((record) => hasOnlyKnownAlarms(record, findings)).length;
  const note = alarmed === 0 ? '' : ` (${alarmed} had only a known alarm or assertion, and passed all other checks)`;
  const detected = controls.filter((control) => isDetected(control)).length;
  const canaries = controls.length === 0 ? '' : `; ${detected} of ${controls.length} canaries detected`;
  return `${count('valid')} valid, ${count('invalid')} invalid${note}, ${count('unknown')} unknown, ${count('failed')} failed${canaries}`;
}

/** Such a command is `invalid`, but counts as a pass of its test. */
function hasOnlyKnownAlarms(record: NightRecord, findings: readonly NightlyFailure[]): boolean {
  const { passed = 0, failed, inconclusive } = record.shown?.evidence.runs ?? {};
  const isKnown = ({ fingerprint }: NightRecord): boolean =>
    findings.some((one) => one.fingerprint === fingerprint && one.state === 'known');
  const hasPassed = passed > 0 && failed === 0 && inconclusive === 0;
  return (
    record.kind !== 'control' && record.verdict === 'invalid' && hasPassed && findingRecords(record).every(isKnown)
  );
}
