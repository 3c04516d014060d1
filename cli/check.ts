import type { Command } from 'commander';
import { fieldMeanings, formats, historyModels } from '#checker';
import { UsageError } from '#foundation';
import { checkHistoryFile, type HistoryCommandOptions, historyDefaults } from './check-history-file.ts';
import { isStandardInput } from './check-standard-input.ts';
import { type HelpPage, withHelp } from './help-page.ts';
import { collected, exitStatuses, inLines, jsonHelp } from './help-texts.ts';
import { Interrupts } from './interrupts.ts';
import { isRun } from './is-run.ts';
import { say } from './print.ts';

export type CheckCommandOptions = HistoryCommandOptions &
  Readonly<{ json?: boolean; claims?: readonly string[]; quorums?: string }>;

/** Adds options and the action to the `check` command. */
export function addCheck(check: Command, end: (status: number) => void): void {
  withHelp(check, checkHelp)
    .argument('[path...]', 'directories of runs, history files (- for standard input), or directories of Jepsen runs')
    .option('--json', jsonHelp)
    .optionsGroup('History files:')
    .option(
      '--model <name>',
      'data model, see below, or a module with your own, such as ./my-model.mjs (default: inferred from the operations)',
    )
    .option('--format <name>', 'file format, see below (default: auto, detected from the first bytes)')
    .option(
      '--fields <meaning=name,...>',
      `fields with unusual names, such as outcome=reply.code; meanings: ${fieldMeanings.join(', ')} (a number that gives the order of commits)`,
      collected,
    )
    .option(
      '--outcomes <word=outcome,...>',
      'outcome words that are not known, such as stored=ok,busy=fail,lost=info',
      collected,
    )
    .option('--ignore-fields <name,...>', 'fields that say nothing about the operations', collected)
    .option('--order <by>', 'order of events: lines or time (default: lines, if time gives the same verdict)')
    .option('--by-key', 'values are [key, value] pairs; check each key separately (default: if the values show it)')
    .option(
      '--initial <json>',
      'initial value of all registers, such as 0, or of each register or bank account, such as {"x": 0} (default: null; bank: first read)',
    )
    .option('--delivery <promise>', 'what a log promises: exactly-once or at-least-once (default: exactly-once)')
    .option(
      '--ignore-results',
      'accept results that the model does not check, such as the old value that a write returns',
    )
    .option(
      '--nil-reads <how>',
      'meaning of reads that return null: value (the object is empty) or unknown (always legal, as in Knossos) (default: value)',
    )
    .option(
      '--time-limit <duration>',
      `time limit of the check: seconds, or with a unit such as 2m (default: ${historyDefaults.timeLimit})`,
    )
    .option(
      '--memory <size>',
      'memory limit for reading and checking: MB, or with a unit such as 2G (default: half of the memory of this machine)',
    )
    .option(
      '--html <file>',
      'write the violation as a self-contained HTML page, or as a picture if the name ends in .svg',
    )
    .option('--minimal <file>', 'write the smallest set of operations that shows the violation to a history file')
    .optionsGroup('Histories of transactions:')
    .option(
      '--consistency <name>',
      'required model, also of registers: read-committed, read-atomic, causal, snapshot-isolation, serializable, strict-serializable or ' +
        'another model (default: strict-serializable; serializable if the history has no real-time order)',
    )
    .option(
      '--unwritten-reads <how>',
      'register reads of a value that was never written: initial-state (one such value may be the initial one of its key), ' +
        'garbage-read (an anomaly) or ignored (as in Elle) (default: initial-state, but garbage-read with --initial or without real-time order)',
    )
    .option('--deferred-writes', 'writes take effect at the commit, so a transaction does not read its own writes')
    .option('--linearizable-keys', 'assume that each register is linearizable, to order its versions')
    .option('--sequential-keys', 'assume that the versions of each register follow the order of each process')
    .option('--wfr-keys', 'assume that a transaction which reads and writes a register writes the later version')
    .optionsGroup('Votes from your own Paxos implementation:')
    .option(
      '--claims <path...>',
      'files or logs with promises, votes and choices, or the directory of a run; see docs/claims.md',
    )
    .option(
      '--quorums <N/L/R/F or file>',
      'the quorums that the claims are checked against (default: those of the run)',
    )
    .action(async (paths: readonly string[], options: CheckCommandOptions) => end(await checkCommand(paths, options)));
}

const checkHelp: HelpPage = {
  usual: {
    path: 'runs, history files (- for standard input), or directories of Jepsen runs; several get a line each',
    '--json': true,
    '--model': 'data model, or ./my-model.mjs (default: inferred)',
    '--format': 'file format (default: detected)',
    '--fields': 'unusual field names, as in outcome=reply.code',
    '--initial': 'initial values, such as 0 or {"x": 0}',
    '--time-limit': `time limit, such as 2m (default: ${historyDefaults.timeLimit})`,
    '--html': 'write the violation as a page',
    '--minimal': 'write the fewest operations that show it',
    '--consistency': 'required model, such as snapshot-isolation (default: strict-serializable)',
  },
  notes: [
    `Models:  ${inLines(historyModels, 9).trimStart()}
Formats: ${inLines(['auto', ...formats], 9).trimStart()}`,
  ],
  details: ['In a priority-queue, the smallest value comes out first. All formats may be compressed with gzip.'],
  statuses: exitStatuses,
  example: ['check examples/histories/stale-read.jsonl'],
};

/** Checks stored runs, history files or claims. */
export async function checkCommand(paths: readonly string[], options: CheckCommandOptions): Promise<number> {
  const [path] = paths;
  const { claims, quorums } = options;
  using interrupts = new Interrupts(say, { stopping: 'stopping the check' });
  const isJson = options.json === true;
  if (claims !== undefined && path === undefined) {
    const { checkClaimsFile } = await import('./check-claims-file.ts');
    return await checkClaimsFile(claims, quorums, { signal: interrupts.stop, isJson });
  }
  if (path === undefined) throw new UsageError('specify a run directory or a history file, or use --claims.');
  if (claims !== undefined || quorums !== undefined) {
    throw new UsageError(`--${claims === undefined ? 'quorums' : 'claims'} cannot be combined with ${path}.`);
  }
  // Awaited here, so that interrupts are handled until the check ends.
  if (paths.length > 1) {
    const { checkMany } = await import('./check-many.ts');
    return await checkMany(paths, options, { signal: interrupts.stop, isJson });
  }
  if (!isStandardInput(path) && isRun(path)) {
    const { checkRun } = await import('./check-run.ts'); // history files do not need the harness
    return await checkRun(path, options, { signal: interrupts.stop, isJson });
  }
  return await checkHistoryFile(path, options, { signal: interrupts.stop, isJson });
}
