import type { Command } from 'commander';
import { suggestion, textTable, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { removeAllLeftOvers } from '#harness/runner';
import { type FindingReport, findings, findingsVerdict, findingText, type PublishedBug, tryFinding } from '#systems';
import { jsonHelp, storeDefault, storeHelp } from './help-texts.ts';
import { printResult, say } from './print.ts';
import { terminalRunner } from './terminal-runner.ts';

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
export async function findingsCommand(name: string | undefined, options: FindingsOptions): Promise<number> {
  const { tries, store } = options;
  const count = wholeNumber('--tries', tries, 1, 1000);
  if (name === undefined) {
    process.stdout.write(`${listText()}\n`);
    return 0;
  }
  const chosen = findingsNamed(name);
  await removeAllLeftOvers({ store, say });
  using runner = terminalRunner(store);
  const reports: FindingReport[] = [];
  for (const finding of chosen) {
    const report = await tryFinding(finding, count, runner);
    reports.push(report);
    printResult(options, report, () => findingText(finding, report));
    if (runner.stop.aborted) break;
  }
  return exitStatus[findingsVerdict(reports)];
}

/** The findings that the argument names: one, or all of a system. @throws UsageError */
function findingsNamed(name: string): readonly PublishedBug[] {
  const found = findings.filter((finding) => finding.name === name || finding.options['system'] === name);
  if (found.length > 0) return found;
  const known = findings.map((finding) => finding.name);
  throw new UsageError(`there is no finding "${name}"; ${suggestion(name, known)}`);
}

function listText(): string {
  const rows = findings.map(({ name, sentence }) => [name, sentence]);
  return [...textTable(rows), '', 'Run one with its control: ballotproof findings NAME'].join('\n');
}
