/** The words that the screen, the page and the summary of a nightly run share. Pure. */

import { counted } from '#foundation';
import { type Headline, headlineText } from '#harness/search';
import { triesFolder } from '#harness/stored';
import { type Bug, isSeen, isUnsettled } from './ledger/bug.ts';
import {
  findingRecords,
  isDetected,
  type NightlyFailure,
  type NightRecord,
  type NightSummary,
  nightVerdicts,
  runCount,
} from './night.ts';

/** The doubts of a night that has not reached its end. */
export const endingWords = {
  cancelled: { id: 'nightStopped', sentence: 'the nightly run was cancelled before its end' },
  unfinished: { id: 'nightStopped', sentence: 'the nightly run has not reached its end' },
  fullDisk: { id: 'fullDisk', sentence: 'the nightly run stopped, because the disk of the store is full' },
  error: { id: 'nightStopped', sentence: 'the nightly run stopped after an error' },
} as const;

/** A lost cache looks like a first night, so the answer says that it is one. */
export const firstNightWords =
  'No earlier nightly run was found, so the ledger began empty. If there was one, restore its summary.json.';

/** The first line names this many open bugs. */
const idsMax = 3;

/** The sentence after the verdict, without its full stop. What a green night has not tested would fill several lines, so it stands apart. */
export function nightSentence(summary: NightSummary): string {
  const headline = nightHeadline(summary);
  return hasOnlyPassed(summary) ? headline.head : headlineText(headline);
}

/** Whether all its tests have passed, so that at most an earlier bug keeps it from being green. */
function hasOnlyPassed({ verdict, reasonId }: NightSummary): boolean {
  return verdict === 'green' || reasonId === 'openBug';
}

export function nightHeadline(summary: NightSummary): Headline {
  const { verdict, findings } = summary;
  const { head = '', untested = [] } = summary.limitParts ?? {};
  const { sentence } = nightVerdicts[verdict];
  const count = (...states: readonly NightlyFailure['state'][]): number =>
    findings.filter(({ state }) => states.includes(state)).length;
  const open = (summary.bugs ?? []).filter(isUnsettled);
  const ids =
    open.length > idsMax
      ? `${open
          .slice(0, idsMax)
          .map(({ id }) => id)
          .join(', ')}, …`
      : open.map(({ id }) => id).join(', ');
  const stillOpen = `${counted(open.length, 'bug')} ${open.length === 1 ? 'is' : 'are'} still open (${ids})`;
  if (hasOnlyPassed(summary)) {
    const start = open.length === 0 ? sentence : `no bug has shown tonight, but ${stillOpen}`;
    return { head: [start, summary.promises?.count ?? '', head].filter((part) => part !== '').join('; '), untested };
  }
  if (verdict === 'unknown') {
    const unseen = open.length > 0 && !open.some(isSeen) ? `; ${stillOpen}` : '';
    if (summary.doubts?.[0] !== undefined) return { head: `${summary.doubts[0]}${unseen}` };
    if (count('undecided') > 0) return { head: 'a finding may be new, and the experiments could not tell' };
    return { head: `${head === '' ? sentence : `a test has shown too little: ${head}`}${unseen}`, untested };
  }
  const [fresh, problems] = [count('new'), problemsOf(summary).length];
  const again = findings.filter(({ state }) => ['back', 'again', 'expired'].includes(state));
  const earlier =
    new Set(again.map(({ first, fingerprint }) => first.bug ?? fingerprint)).size +
    open.filter((bug) => !isSeen(bug)).length;
  const parts = [
    ...(fresh === 0 ? [] : [counted(fresh, 'new finding')]),
    ...(earlier === 0 ? [] : [counted(earlier, 'open bug')]),
    ...(problems === 0 ? [] : [`${counted(problems, 'problem')} with the tests`]),
  ];
  const all = new Intl.ListFormat('en-GB').format(parts) || sentence;
  return { head: fresh === 0 && earlier > 0 && problems === 0 ? `${all}, and no new one` : all };
}

/** The reasons for `red` that are not findings, such as a canary that has passed. Each comes once. */
export function problemsOf({ reasons, findings, bugs = [] }: NightSummary): readonly string[] {
  const ofFindings = [...findings.map(findingReason), ...bugs.map(openReason)];
  return [...new Set(reasons)].filter((reason) => !ofFindings.includes(reason));
}

export function findingReason({ state, sentence, fingerprint, first: { evidence } }: NightlyFailure): string {
  return `${state} (${fingerprint}): ${sentence}${evidence === undefined ? '' : ` (${evidence})`}`;
}

export function openReason({ id, fingerprint, sighting }: Bug): string {
  return `open (${fingerprint}): the bug ${id} has not shown tonight, but the build is the same: ${sighting.sentence}`;
}

export function openDoubt({ id, fingerprint, sighting }: Bug): string {
  return `open (${fingerprint}): the bug ${id} has not shown tonight, but no fix is shown yet: ${sighting.sentence}`;
}

/** How many runs the runner has spoiled, and by what; null: none. */
export function spoiledSentence(records: readonly NightRecord[]): string | null {
  const causes = records.flatMap(({ spoiledBy = [] }) => spoiledBy);
  if (causes.length === 0) return null;
  const groups = [...Map.groupBy(causes, (cause) => cause)];
  const why = groups.map(([cause, { length }]) => (groups.length === 1 ? cause : `${cause} (${length})`));
  return `the runner spoiled ${causes.length} of ${counted(runCount(records), 'run')}, because ${new Intl.ListFormat('en-GB').format(why)}`;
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
  const [detected, all] = [controls.filter((control) => isDetected(control)), controls].map(
    (some) => new Set(some.map(({ command }) => command)).size,
  );
  const canaries = all === 0 ? '' : `; ${detected} of ${all} canaries detected`;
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
