import type { RunOutcome } from '#harness/judge';
import type { PublishedBug } from './published-bug.ts';
import { type FindingReport, isDetection, type Try } from './reproduce-finding.ts';

/** The tries of a finding as text. */
export function findingText(finding: PublishedBug, { name, shown, controls }: FindingReport): string {
  const convicted = shown.filter(isDetection);
  const valid = controls.filter(({ verdict }) => verdict === 'valid');
  const [first] = convicted;
  const lines = [
    `${name}: detected in ${convicted.length} of ${shown.length}, control valid in ${valid.length} of ${controls.length}`,
    `  ${finding.sentence}`,
    ...(finding.kind === 'new bug' ? [`  The makers of ${finding.version} have not confirmed this bug.`] : []),
    ...(first === undefined
      ? []
      : [`  ${first.sentence}`, `  Detected after ${convicted.map(effortText).join(', ')}.`]),
    ...(first?.reproduce === undefined ? [] : [`  Reproduce: ${first.reproduce}`]),
    `  Control: ${finding.controlSentence}`,
    ...[...shown.filter((tried) => !isDetection(tried)), ...controls.filter(({ verdict }) => verdict !== 'valid')].map(
      (tried) => `  ${outcomeText(finding, tried)}${tried.directory === null ? '' : ` (${tried.directory})`}`,
    ),
    ...[...shown, ...controls].flatMap(({ repeated }) =>
      repeated === undefined ? [] : [`  repeated once: ${repeated}`],
    ),
  ];
  return `${lines.join('\n')}\n`;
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
