import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { errorMessage } from '#foundation';
import { caseFile, caseNamed, caseNames } from './case-files.ts';
import { turnOf } from './rota.ts';
import { isPart, scheduledTurns } from './schedule.ts';
import { endProcessGroup } from './testing/end-process-group.ts';
import { projectDirectory } from './testing/shell.ts';

// `npm run acceptance`: runs acceptance cases by name with vitest. Exit status: 0 all passed, 1 some failed or none ran,
// 254 wrong usage.

const usage = `Usage: npm run acceptance -- [NAME…] [--short] [--part K/N] | --rota
  NAME      case to run (default: all of them)
  --short   short runs; tests without a short form are skipped
  --part    only every Nth test of a case, beginning with the Kth
  --turns   print the turns of the weekly rota as JSON
  --rota    short runs of the few cases that CI runs for this commit
  --list    list the tests of the cases, and run none
Example: npm run acceptance -- counterexamples`;

const config = ['--config', 'vitest.acceptance.config.ts'];

process.exitCode = await main(process.argv.slice(2));

async function main(argv: string[]): Promise<number> {
  const flag = { type: 'boolean' } as const;
  const options = {
    short: flag,
    part: { type: 'string', default: '1/1' } as const,
    turns: flag,
    rota: flag,
    list: flag,
    help: flag,
  };
  let asked: ReturnType<typeof parseArgs<{ options: typeof options; allowPositionals: true }>>;
  try {
    asked = parseArgs({ args: argv, options, allowPositionals: true });
  } catch (error) {
    return refuse(errorMessage(error));
  }
  const { values, positionals } = asked;
  if (values.help) {
    process.stdout.write(`${usage}\n\nCases: ${caseNames().join(', ')}\n`);
    return 0;
  }
  if (values.turns) {
    process.stdout.write(`${JSON.stringify(scheduledTurns())}\n`);
    return 0;
  }
  if (!isPart(values.part)) return refuse(`--part "${values.part}" names no part; write 2/8 for the second of eight.`);
  if (values.rota && !values.list)
    return positionals.length === 0 ? runTurn() : refuse('--rota selects the cases itself; give no names.');
  const unknown = positionals.find((name) => caseNamed(name) === null);
  if (unknown !== undefined) return refuse(`there is no case "${unknown}"; there are ${caseNames().join(', ')}.`);
  const names = [...new Set(positionals.map((name) => caseNamed(name) ?? name))];
  for (const number of positionals.filter((name) => !names.includes(name))) {
    process.stderr.write(`${number} is the case ${caseNamed(number)}\n`);
  }
  return values.list ? list(names) : run(names, values.short === true, values.part);
}

function refuse(reason: string): number {
  process.stderr.write(`${reason}\n`);
  return 254;
}

/** Prints one line per test, with the name of its case first. */
async function list(names: readonly string[]): Promise<number> {
  // Many cases declare their tests in a loop or through a function, so Vitest has to load the files.
  const args = ['list', ...config, ...names.map(caseFile), '--no-staticParse', '--no-isolate', '--json'];
  const listed = await execa('vitest', args, { cwd: projectDirectory, preferLocal: true });
  const tests = JSON.parse(listed.stdout) as readonly Readonly<{ name: string; file: string }>[];
  const width = Math.max(...caseNames().map((name) => name.length));
  for (const name of caseNames()) {
    for (const test of tests.filter(({ file }) => file.endsWith(caseFile(name)))) {
      process.stdout.write(`${name.padEnd(width)}  ${test.name}\n`);
    }
  }
  return 0;
}

/** Outside a git checkout, the turn is that of the first case. */
async function runTurn(): Promise<number> {
  const head = await execa('git', ['rev-parse', 'HEAD'], { cwd: projectDirectory, reject: false });
  const names = turnOf(head.failed ? '0' : head.stdout);
  process.stdout.write(`The turn of this commit: npm run acceptance -- --short ${names.join(' ')}\n`);
  return run(names, true);
}

async function run(names: readonly string[], isShort: boolean, part = '1/1'): Promise<number> {
  mkdirSync(join(projectDirectory, 'store'), { recursive: true });
  const directory = mkdtempSync(join(projectDirectory, 'store', 'acceptance-'));
  const countsFile = join(directory, 'counts.json');
  const vitest = execa('vitest', ['run', ...config, ...names.map(caseFile)], {
    cwd: projectDirectory,
    preferLocal: true,
    stdio: 'inherit',
    reject: false,
    env: {
      ACCEPTANCE_DIRECTORY: directory,
      ACCEPTANCE_SHORT: String(isShort),
      ACCEPTANCE_PART: part,
      BALLOTPROOF_TEST_COUNTS: countsFile,
    },
  });
  // An interrupt kills the vitest workers before they can stop their programs, so this process stops them.
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => vitest.kill(signal));
  const { exitCode = 1 } = await vitest;
  await endPrograms(join(directory, 'running'));

  const { passed, failed, skipped } = readCounts(countsFile, exitCode);
  if (failed === 0) rmSync(directory, { recursive: true, force: true });
  else process.stdout.write(`The files of the runs are kept in ${directory}.\n`);
  process.stdout.write(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}\n`);
  return failed === 0 && passed > 0 ? 0 : 1;
}

/** Stops the programs that tests left running. The directory has one file for each. */
async function endPrograms(runningDirectory: string): Promise<void> {
  mkdirSync(runningDirectory, { recursive: true });
  await Promise.all(readdirSync(runningDirectory).map((pid) => endProcessGroup(Number(pid))));
}

type Counts = Readonly<{ passed: number; failed: number; skipped: number }>;

/** An interrupted vitest writes no counts, which is treated as a failure. */
function readCounts(countsFile: string, exitCode: number): Counts {
  try {
    const counts = JSON.parse(readFileSync(countsFile, 'utf8')) as Counts;
    return exitCode !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
  } catch {
    return { passed: 0, failed: 1, skipped: 0 };
  }
}
