import { randomInt } from 'node:crypto';
import type { Command } from 'commander';
import { OperatingError, shellQuoted, suggestion, textTable, UsageError, visibleText, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { verdictSentence } from '#harness/report';
import { removeAllLeftOvers } from '#harness/runner';
import {
  type Finding,
  type FindingReport,
  findingArguments,
  findingOptions,
  findings,
  reproduceFinding,
  type Try,
} from '#systems';
import { jsonHelp, storeDefault, storeHelp } from './help-texts.ts';
import { Interrupts } from './interrupts.ts';
import { errorLine } from './print-error.ts';
import { planRuns, type RunCommandOptions } from './run.ts';
import { runWithProgress } from './run-with-progress.ts';

/** The options of `findings` as parsed by commander. */
export type FindingsOptions = Readonly<{ tries: string; store: string; json?: boolean }>;

/** Adds options and the action to the `findings` command. */
export function addFindings(command: Command, end: (status: number) => void): void {
  command
    .argument('[name]', 'a finding, or a system for all of its findings (default: list them)')
    .option('--tries <n>', 'number of runs of each finding and its control', '1')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', `${jsonHelp}, one line for each finding`)
    .addHelpText('after', help)
    .action(async (name: string | undefined, options: FindingsOptions) => end(await findingsCommand(name, options)));
}

const help = `
Each finding was published about a database. It is run as published, where the violation must be detected, and then as a control
with the correct configuration, which must stay valid. A run that ends as unknown is inconclusive and is repeated once.

Exit status: 0 every finding was detected and every control valid, 1 a control was invalid, 2 a finding did not appear, or a run
was inconclusive, 254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof findings etcd-stale-reads`;

/** Lists the findings, or reproduces those that `name` selects. Returns the exit status. */
export async function findingsCommand(
  name: string | undefined,
  { tries, store, json }: FindingsOptions,
): Promise<number> {
  const count = wholeNumber('--tries', tries, 1, 1000);
  if (name === undefined) {
    process.stdout.write(`${listText()}\n`);
    return 0;
  }
  const chosen = findingsNamed(name);
  await removeAllLeftOvers({ store, say });
  using interrupts = new Interrupts(say);
  const reports: FindingReport[] = [];
  for (const finding of chosen) {
    const report = await reproduceFinding(finding.name, {
      count,
      signal: interrupts.stop,
      say: (attempt, isControl) => say(`${finding.name}, ${attempt}: ${commandText(finding, isControl)}`),
      tryOnce: async (isControl) => {
        const tried = await tryOnce(finding, isControl, { store, interrupts });
        say(`${tried.verdict}: ${visibleText(tried.sentence)}`);
        return tried;
      },
    });
    reports.push(report);
    process.stdout.write(json === true ? `${JSON.stringify(report)}\n` : reportText(finding, report));
    if (interrupts.stop.aborted) break;
  }
  return statusOf(reports);
}

/** The findings that the argument names: one, or all of a system. @throws UsageError */
function findingsNamed(name: string): readonly Finding[] {
  const found = findings.filter((finding) => finding.name === name || finding.options['system'] === name);
  if (found.length > 0) return found;
  const known = findings.map((finding) => finding.name);
  throw new UsageError(`there is no finding "${name}"; ${suggestion(name, known)}`);
}

function listText(): string {
  const rows = findings.map(({ name, sentence }) => [name, sentence]);
  return [...textTable(rows), '', 'Run one with its control: ballotproof findings NAME'].join('\n');
}

type Reproduction = Readonly<{ store: string; interrupts: Interrupts }>;

async function tryOnce(finding: Finding, isControl: boolean, { store, interrupts }: Reproduction): Promise<Try> {
  const startedMs = performance.now();
  const sinceStart = (): number => Math.round((performance.now() - startedMs) / 100) / 10;
  try {
    const [test] = await planRuns(finding.workload, optionsOf(finding, isControl, store));
    if (test === undefined) throw new UsageError(`${finding.name} has no run.`);
    const { judgement, files } = await runWithProgress(test, { store, interrupts });
    const { verdict } = judgement;
    return { verdict, sentence: verdictSentence(judgement), seconds: sinceStart(), directory: files.directory };
  } catch (error) {
    if (!(error instanceof OperatingError)) throw error;
    return { verdict: 'failed', sentence: errorLine(error), seconds: sinceStart(), directory: null };
  }
}

/** The `run` options that commander would parse from the finding's command line. */
function optionsOf(finding: Finding, isControl: boolean, store: string): RunCommandOptions {
  const named = Object.entries(findingOptions(finding, isControl)).map(([name, value]) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    value,
  ]);
  return {
    environment: 'docker',
    ...(Object.fromEntries(named) as Partial<RunCommandOptions>),
    seed: String(randomInt(2 ** 31)),
    testCount: '1',
    store,
  };
}

function commandText(finding: Finding, isControl: boolean): string {
  return ['ballotproof', ...findingArguments(finding, isControl)].map(shellQuoted).join(' ');
}

function reportText(finding: Finding, { name, shown, controls }: FindingReport): string {
  const convicted = shown.filter(({ verdict }) => verdict === 'invalid');
  const valid = controls.filter(({ verdict }) => verdict === 'valid');
  const [first] = convicted;
  const lines = [
    `${name}: detected in ${convicted.length} of ${shown.length}, control valid in ${valid.length} of ${controls.length}`,
    `  ${finding.sentence}`,
    ...(first === undefined ? [] : [`  ${first.sentence}`]),
    `  Control: ${finding.controlSentence}`,
    ...[
      ...shown.filter(({ verdict }) => verdict !== 'invalid'),
      ...controls.filter(({ verdict }) => verdict !== 'valid'),
    ].map(
      ({ verdict, sentence, directory }) => `  ${verdict}: ${sentence}${directory === null ? '' : ` (${directory})`}`,
    ),
    ...[...shown, ...controls].flatMap(({ repeated }) =>
      repeated === undefined ? [] : [`  repeated once: ${repeated}`],
    ),
  ];
  return `${lines.join('\n')}\n`;
}

function statusOf(reports: readonly FindingReport[]): number {
  const controls = reports.flatMap((report) => report.controls);
  const shown = reports.flatMap((report) => report.shown);
  if (controls.some(({ verdict }) => verdict === 'invalid')) return exitStatus.invalid;
  const isWhole = controls.length > 0 && controls.length === shown.length;
  const isAllAsFound =
    shown.every(({ verdict }) => verdict === 'invalid') && controls.every(({ verdict }) => verdict === 'valid');
  return isWhole && isAllAsFound ? exitStatus.valid : exitStatus.unknown;
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
