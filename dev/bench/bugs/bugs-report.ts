import { counted, sum, textTableRow } from '#foundation';
import { type Explained, explainedLines } from '#harness/report';
import { type MeasuredHunt } from './measure-hunt.ts';

/** `name`: of a case, or of a given system. `hasBug` is null for the latter. */
export type BugHunt = MeasuredHunt & Readonly<{ name: string; hasBug: boolean | null; checkout: string; seed: number }>;

const widths = [14, 11, 6, 6, 5];

export const bugsHeading: string = `${textTableRow(widths, ['case or system', 'result', 'CPU s', 'wall s', 'runs'])}  first line of the report`;

/** The row of a hunt, and its details. */
export function huntLines(hunt: BugHunt): readonly string[] {
  const { name, verdict, cpuMs, wallMs, runs, sentence, explained, phaseMs } = hunt;
  const row = textTableRow(widths, [name, resultOf(hunt), seconds(cpuMs), seconds(wallMs), runs]);
  const lacksPhase =
    (isInvalid(hunt) && !('failing run' in phaseMs)) || (explained !== null && !('explanation' in phaseMs));
  const details = [
    `Hunt:       ${hunt.checkout}, seed ${hunt.seed}${hunt.isCut ? ', stopped at the limit' : ''}`,
    `Phases:     ${lacksPhase ? 'unknown, because the log of this checkout has other lines' : timesText(phaseMs)}`,
    `Processes:  ${timesText(hunt.processMs)}`,
    ...(isInvalid(hunt) ? [] : [`Faults:     ${rateText(hunt.faults, hunt)}`]),
    ...(isInvalid(hunt) ? [] : [`Episodes:   ${rateText(episodesIn(hunt), hunt)}`]),
    ...(explained === null ? [] : [`Steps:      ${stepsText(explained)}`, ...explainedLines(explained)]),
  ];
  return [`${row}  ${verdict.toUpperCase()}: ${sentence.split('\n')[0]}`, ...details.map((line) => `    ${line}`)];
}

/** The sum for each checkout. A hunt that was stopped would have needed more time, so it allows no ratio. */
export function sumLines(hunts: readonly BugHunt[]): readonly string[] {
  const sums = [
    ...Map.groupBy(
      hunts.filter((hunt) => !isCorrectStore(hunt)),
      ({ checkout }) => checkout,
    ),
  ].map(([checkout, own]) => ({
    text: `${checkout}: found ${own.filter(isInvalid).length} of ${own.length}`,
    cpuMs: sum(own.map(({ cpuMs }) => cpuMs)),
    cut: own.filter(({ isCut }) => isCut).length,
  }));
  const [first] = sums;
  return sums.map(({ text, cpuMs, cut }, index) => {
    const line = `${text}, in ${seconds(cpuMs)} CPU seconds`;
    if (cut > 0) return `${line}; the limit stopped ${counted(cut, 'hunt')}`;
    return index > 0 && first?.cut === 0
      ? `${line}; ${(first.cpuMs / cpuMs).toFixed(2)} times as fast as the first`
      : line;
  });
}

export function isFalseAlarm(hunt: BugHunt): boolean {
  return isCorrectStore(hunt) && isInvalid(hunt);
}

function resultOf(hunt: BugHunt): string {
  if (isInvalid(hunt)) return isFalseAlarm(hunt) ? 'FALSE ALARM' : 'found';
  return hunt.hasBug === true ? 'missed' : hunt.verdict;
}

/** The report has no faults of an unfinished run, so the time of that run does not count either. */
function rateText(count: number, { finishedMs }: BugHunt): string {
  if (finishedMs === null) return 'unknown, because no run has ended';
  return `${((1000 * count) / finishedMs).toFixed(2)} per CPU second (${count} in ${seconds(finishedMs)} s)`;
}

function episodesIn({ yields }: BugHunt): number {
  return sum(yields.filter(({ rule }) => rule.startsWith('episode:')).map(({ tries }) => tries));
}

function stepsText({ needsNoFault, enough, runs }: Explained): string {
  return `${needsNoFault ? 0 : (enough?.steps.length ?? 'unknown')}, after ${counted(runs, 'experiment')}`;
}

function timesText(times: Readonly<Record<string, number>>): string {
  return Object.entries(times)
    .map(([name, ms]) => `${name} ${seconds(ms)}`)
    .join(', ');
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(1);
}

function isCorrectStore({ hasBug }: BugHunt): boolean {
  return hasBug === false;
}

function isInvalid({ verdict }: BugHunt): boolean {
  return verdict === 'invalid';
}
