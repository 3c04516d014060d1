import type { Command } from 'commander';
import {
  durationMs,
  errorLine,
  exitStatus,
  oneOf,
  screenTable,
  suggestion,
  UsageError,
  VersionUnavailable,
  wholeNumber,
} from '#foundation';
import { removeAllLeftOvers } from '#harness/cluster';
import { environmentNames } from '#harness/plan';
import type { ImageSource } from '#interfaces';
import {
  type FindingReport,
  FindingUnavailable,
  findingImages,
  findings,
  findingsVerdict,
  findingText,
  type PublishedBug,
  tryFinding,
} from '#systems';
import { type HelpPage, withHelp } from './help-page.ts';
import { jsonHelp, storeDefault, storeHelp } from './help-texts.ts';
import { printResult, say } from './print.ts';
import { terminalRunner } from './terminal-runner.ts';

/** The options of `findings` as parsed by commander. */
export type FindingsOptions = Readonly<{
  tries: string;
  timeLimit: string;
  environment?: string;
  store: string;
  json?: boolean;
}>;

/** Adds options and the action to the `findings` command. */
export function addFindings(command: Command, end: (status: number) => void): void {
  withHelp(command, help)
    .argument('[name]', 'a finding, or a system for all of its findings (default: list them)')
    .option('--tries <n>', 'number of tries of each finding', '1')
    .option(
      '--time-limit <time>',
      'time in which a try repeats its run with new seeds, in seconds or such as 10m',
      '5m',
    )
    .option(
      '--environment <name>',
      'docker, process or sim (default: the one in the command of the finding, or else docker)',
    )
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', `${jsonHelp}, one line for each finding`)
    .action(async (name: string | undefined, options: FindingsOptions) => end(await findingsCommand(name, options)));
}

const help: HelpPage = {
  notes: [
    'A try repeats its run with new seeds until it finds the violation or the time ends. The fixed version must then stay valid for as many runs. Where no fix exists, a comparison run has the correct configuration or avoids the bug. A run that ends as unknown is repeated once.',
  ],
  statuses:
    '0 every finding appeared and the other runs were valid, 1 a fixed version or comparison run was invalid, 2 a finding did not appear or a run was unknown, 254 wrong usage or a finding cannot run here, 255 internal error',
  condition: 'with etcd installed',
  moreExamples: ['findings postgres-serializable'],
  example: ['findings etcd-stale-reads --environment sim'],
};

/** Lists the findings, or reproduces those that `name` selects. Returns the exit status. */
export async function findingsCommand(name: string | undefined, options: FindingsOptions): Promise<number> {
  const { tries, store, environment } = options;
  if (environment !== undefined) oneOf('--environment', environment, environmentNames);
  const count = wholeNumber('--tries', tries, 1, 1000);
  const secondsMax = durationMs('--time-limit', options.timeLimit, { bare: 'seconds' }) / 1000;
  if (name === undefined) {
    process.stdout.write(`${listText()}\n`);
    return 0;
  }
  const chosen = findingsNamed(name);
  await removeAllLeftOvers({ store, environment, say });
  using runner = terminalRunner(store);
  const reports: FindingReport[] = [];
  const refused: string[] = [];
  for (const finding of chosen) {
    try {
      const report = await tryFinding(finding, { count, secondsMax, environment, store }, runner);
      reports.push(report);
      printResult(options, report, () => findingText(finding, report));
    } catch (error) {
      // A finding that cannot run here does not stop the others.
      if (!(error instanceof VersionUnavailable || error instanceof FindingUnavailable)) throw error;
      if (chosen.length === 1) throw error;
      say(`${finding.name} cannot run: ${errorLine(error)}`);
      refused.push(finding.name);
    }
    if (runner.stop.aborted) break;
  }
  const verdict = findingsVerdict(reports);
  if (refused.length > 0 && verdict !== 'invalid')
    throw new UsageError(`${refused.join(', ')} could not run; see above.`);
  return exitStatus[verdict];
}

/** The images that `findingsCommand` may need. */
export async function imagesOfFindings(name: string): Promise<readonly ImageSource[]> {
  return (await Promise.all(findingsNamed(name).map(findingImages))).flat();
}

/** The findings that the argument names: one, or all of a system. @throws UsageError */
function findingsNamed(name: string): readonly PublishedBug[] {
  const found = findings.filter((finding) => finding.name === name || finding.options['system'] === name);
  if (found.length > 0) return found;
  const known = findings.map((finding) => finding.name);
  throw new UsageError(`there is no finding "${name}"; ${suggestion(name, known)}`);
}

function listText(): string {
  const rows = screenTable(findings.map((finding) => [`  ${finding.name}`, listedSentence(finding)]));
  const linesOf = (...kinds: readonly PublishedBug['kind'][]): readonly string[] =>
    rows.filter((_, index) => kinds.some((kind) => kind === findings[index]?.kind)).flat();
  return [
    'New bugs, which hunts have found and their makers have not confirmed',
    ...linesOf('new bug'),
    '',
    'Real bugs, which a later release fixed',
    ...linesOf('real bug'),
    '',
    'Weak settings and known behaviour',
    ...linesOf('same version', 'same mechanism', 'documented'),
    '',
    'Run one, and then its fixed version or a comparison run: npx ballotproof findings NAME',
  ].join('\n');
}

function listedSentence({ sentence, kind, version, fixed }: PublishedBug): string {
  if (kind === 'new bug') return `${sentence} ${version}.`;
  return fixed === undefined ? sentence : `${sentence} ${version}, fixed in ${fixed}.`;
}
