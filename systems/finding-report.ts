import { oneScreen, type RunOutcome, toCopy, withShortNames } from '#foundation';
import type { PublishedBug } from './published-bug.ts';
import { type FindingReport, isDetection, type Try } from './reproduce-finding.ts';

/** The tries of a finding as text. */
export function findingText(finding: PublishedBug, { name, shown, controls }: FindingReport): string {
  const convicted = shown.filter(isDetection);
  const valid = controls.filter(({ verdict }) => verdict === 'valid');
  const [first] = convicted;
  const other = controlName(finding);
  const head = `${name}: detected in ${convicted.length} of ${shown.length}, ${other} valid in ${valid.length} of ${controls.length}`;
  const doubt = finding.kind === 'new bug' ? [`The makers of ${finding.version} have not confirmed this bug.`] : [];
  const seen = first === undefined ? [] : [first.sentence, `Detected after ${convicted.map(effortText).join(', ')}.`];
  const odd = [...shown.filter((tried) => !isDetection(tried)), ...controls.filter((tried) => !valid.includes(tried))];
  const repeats = [...shown, ...controls].flatMap(({ repeated }) => repeated ?? []);
  return oneScreen([
    [
      { items: [head] },
      { label: 'Bug', items: [finding.sentence, ...doubt] },
      { label: 'Seen', items: seen.map(withShortNames) },
      { label: 'Compared', items: [finding.controlSentence] },
      { label: 'Unexpected', items: odd.map((tried) => withShortNames(outcomeText(finding, tried))), itemsMin: 1 },
      { label: 'Ran twice', items: repeats.map(withShortNames), itemsMin: 1 },
    ],
    [
      { label: 'Files', items: odd.flatMap(({ directory }) => directory ?? []).slice(0, 3), isToCopy: true },
      toCopy('Reproduce', first?.reproduce),
    ],
  ]);
}

/** What users call the run that has to stay valid. */
function controlName({ fixed }: Pick<PublishedBug, 'fixed'>): string {
  return fixed === undefined ? 'comparison run' : 'fixed version';
}

/** The verdict of a run, with its reason. */
export function outcomeText({ symptoms }: PublishedBug, { verdict, sentence, isOtherFailure = false }: Try): string {
  const expected = symptoms.map((text) => `"${text}"`).join(' or ');
  return `${verdict}${isOtherFailure ? `, but without the symptom ${expected}` : ''}: ${sentence}`;
}

function effortText({ seconds, runs = 1 }: Try): string {
  return `${Math.round(seconds)} s (run ${runs})`;
}

/** `valid`: every finding was detected and every control was valid. `invalid`: a control was invalid. */
export function findingsVerdict(reports: readonly FindingReport[]): RunOutcome {
  const controls = reports.flatMap((report) => report.controls);
  const shown = reports.flatMap((report) => report.shown);
  if (controls.some(({ verdict }) => verdict === 'invalid')) return 'invalid';
  const isWhole = controls.length > 0 && controls.length === shown.length;
  const isAllAsFound = shown.every(isDetection) && controls.every(({ verdict }) => verdict === 'valid');
  return isWhole && isAllAsFound ? 'valid' : 'unknown';
}
