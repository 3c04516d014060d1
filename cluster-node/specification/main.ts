import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import {
  assertNever,
  errorLine,
  errorMessage,
  OperatingError,
  UsageError,
  visibleText,
  wholeNumber,
} from '#foundation';
import { checkSetting, looksLikeSetting, parseSetting, QuorumSettingError, settingText } from '#quorums';
import { checkRecords } from './check-records.ts';
import type { RecordedStep } from './instance-steps.ts';
import { nodesMax, readRecords } from './read-records.ts';
import { search, stepsPerSample } from './search.ts';
import { stepText } from './step-text.ts';

const usage = `Usage: npm run spec -- N/L/R[/F] [options]   search the specification for two chosen values
       npm run spec -- DIRECTORY             check a stored run of the built-in node against the specification
  --samples NUMBER   random behaviours to try (default: 2000)
  --seed NUMBER      seed of the search (default: 1)
Exit status: 0 nothing found, 1 a violation, 2 unknown, 254 wrong usage.
Example: npm run spec -- 5/3/3/3`;

/** `npm run spec`. Returns the exit status. */
async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parsed(args);
  if (values.help === true) {
    console.log(usage);
    return 0;
  }
  const [target, ...more] = positionals;
  if (target === undefined || more.length > 0)
    throw new UsageError(
      'give one quorum setting or one run, such as "npm run spec -- 5/3/3/3" or "npm run spec -- store/latest".',
    );
  // npm changes to the directory of package.json.
  const directory = resolve(process.env['INIT_CWD'] ?? '.', target);
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() === true) {
    if (values.samples !== undefined || values.seed !== undefined)
      throw new UsageError('--samples and --seed are options of a search; leave them out to check a run.');
    return checkRun(directory);
  }
  if (!looksLikeSetting(target))
    throw new UsageError(`"${target}" is neither the directory of a run nor a setting such as 5/3/3/3.`);
  const samples = wholeNumber('--samples', values.samples ?? '2000', 1, 1e9);
  return searchSetting(target, samples, wholeNumber('--seed', values.seed ?? '1', 0, 2 ** 32 - 1));
}

function parsed(args: readonly string[]) {
  try {
    const options = {
      samples: { type: 'string' },
      seed: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    } as const;
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(`${errorMessage(error).split(/\.\s/)[0]}; see "npm run spec -- --help".`);
  }
}

function searchSetting(text: string, samples: number, seed: number): number {
  const setting = parseSetting(text);
  if (setting.nodes > nodesMax)
    throw new UsageError(
      `the search takes at most ${nodesMax} nodes; use "ballotproof quorum check" for ${setting.nodes}.`,
    );
  console.log(
    `${settingText(setting)}: up to ${samples} random behaviours of up to ${stepsPerSample(setting)} steps, seed ${seed}`,
  );
  const found = search(setting, { samples, seed });
  if (found.steps !== null) {
    printSteps(
      found.steps,
      Array.from({ length: setting.nodes }, (_, node) => `n${node + 1}`),
    );
    console.log(`INVALID: x and y are both chosen, in behaviour ${found.samples}.`);
    return 1;
  }
  if (checkSetting(setting).isSafe) {
    console.log(`No two chosen values in ${found.samples} behaviours. A random search is no proof.`);
    return 0;
  }
  console.log(
    `UNKNOWN: no two chosen values in ${found.samples} behaviours, but these sizes are unsafe. Raise --samples, or use "ballotproof quorum break".`,
  );
  return 2;
}

async function checkRun(directory: string): Promise<number> {
  const records = await readRecords(directory);
  console.log(`${settingText(records.setting)}: ${visibleText(directory)}`);
  const verdict = checkRecords(records);
  switch (verdict.kind) {
    case 'follows':
      console.log(
        `VALID: all ${verdict.instances} instances follow the specification (${verdict.distinct} distinct ones, ${verdict.steps} steps).`,
      );
      return 0;
    case 'rejected':
      printSteps(verdict.steps, records.names);
      console.log(
        `INVALID: the specification does not allow step ${verdict.steps.length}${verdict.instance > 0 ? ` of instance ${verdict.instance}` : ''}.`,
      );
      return 1;
    case 'disagrees':
      printSteps(verdict.steps, records.names);
      console.log(`INVALID: two values are chosen in instance ${verdict.instance}, although every step is allowed.`);
      return 1;
    case 'alarmed':
      console.log(
        `UNKNOWN: the recorded steps are allowed, but ${visibleText(verdict.node)} raised an alarm, and its last step may not be recorded. See summary.txt.`,
      );
      return 2;
    case 'empty':
      console.log('UNKNOWN: no node has voted in this run.');
      return 2;
    default:
      return assertNever(verdict);
  }
}

function printSteps(steps: readonly RecordedStep[], names: readonly string[]): void {
  for (const [index, step] of steps.entries())
    console.log(`${String(index + 1).padStart(4)}  ${stepText(step, names)}`);
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  const isBadInput = error instanceof OperatingError || error instanceof QuorumSettingError;
  console.error(isBadInput ? visibleText(errorLine(error)) : error);
  process.exitCode = isBadInput ? 254 : 255;
}
