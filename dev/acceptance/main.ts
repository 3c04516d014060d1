import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { errorMessage } from '#foundation';
import { type Case, cases, casesNamed, secondsMax } from './cases.ts';
import { type CaseResult, type Counts, runCase } from './run-case.ts';
import { plannedSeconds, runCases } from './schedule.ts';
import { projectDirectory } from './testing/shell.ts';

// `npm run acceptance`: runs acceptance cases by name. Exit status: 0 all passed, 1 some failed or none ran, 254 wrong usage.

const usage = `Usage: npm run acceptance -- [NAME…] [--except NAME] [--list]
  NAME           a case, or the first words of several, such as kubernetes (default: all cases)
  --except NAME  leave these cases out; may be repeated
  --list         list the cases with their kinds and seconds, and run none
Example: npm run acceptance -- races roles`;

const options = {
  except: { type: 'string', multiple: true },
  list: { type: 'boolean' },
  help: { type: 'boolean' },
} as const;

const nameWidth = Math.max(...cases.map(({ name }) => name.length));
const lastLinesMax = 20;
const outcomeLabels = {
  passed: 'Passed',
  SKIPPED: 'With skipped tests',
  FAILED: 'Failed',
  STOPPED: 'Not finished',
  unstarted: 'Not started',
} as const;

process.exitCode = await main(process.argv.slice(2));

async function main(args: string[]): Promise<number> {
  let asked: ReturnType<typeof parseArgs<{ options: typeof options; allowPositionals: true }>>;
  try {
    asked = parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    return refuse(`${errorMessage(error).split(/\.\s/)[0]}. See "npm run acceptance -- --help".`);
  }
  const { values, positionals } = asked;
  if (values.help) {
    console.log(usage);
    return 0;
  }
  const { except = [] } = values;
  const unknown = [...positionals, ...except].find((words) => casesNamed(words).length === 0);
  if (unknown !== undefined) {
    const advice = `"npm run acceptance -- --list" lists the cases. If it was removed, "git log dev/acceptance" names the tests that replace it`;
    return refuse(`there is no case "${unknown}". ${advice}.`);
  }
  const named = new Set(positionals.length === 0 ? cases : positionals.flatMap(casesNamed));
  const chosen = [...named].filter((one) => !except.flatMap(casesNamed).includes(one));
  if (chosen.length === 0) return refuse('--except leaves no case.');
  return values.list ? list(chosen) : run(chosen);
}

function refuse(reason: string): number {
  console.error(reason);
  return 254;
}

function list(chosen: readonly Case[]): number {
  for (const { name, kind, seconds, subject } of chosen) {
    console.log(`${name.padEnd(nameWidth)}  ${kind.padEnd(9)}  ${String(seconds).padStart(4)} s  ${subject}`);
  }
  console.log(`Planned time: ${minutes(plannedSeconds(chosen))}.`);
  return 0;
}

async function run(chosen: readonly Case[]): Promise<number> {
  mkdirSync(join(projectDirectory, 'store'), { recursive: true });
  const directory = mkdtempSync(join(projectDirectory, 'store', 'acceptance-'));
  const interrupt = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => interrupt.abort());
  console.log(`Planned time: ${minutes(plannedSeconds(chosen))}. Files: ${directory}`);

  const results = new Map<Case, CaseResult>();
  const runAndReport = async (one: Case): Promise<void> => {
    const log = chosen.length === 1 ? null : join(directory, `${one.name}.log`);
    const startMs = performance.now();
    report('started', one, `planned ${one.seconds} s`);
    const timeUp = new AbortController();
    setTimeout(() => timeUp.abort(), secondsMax(one) * 1000).unref();
    const stop = AbortSignal.any([interrupt.signal, timeUp.signal]);
    const counts = await runCase(one, { directory: join(directory, one.name), log }, stop);
    results.set(one, counts);
    const outcome = outcomeOf(counts);
    const seconds = Math.round((performance.now() - startMs) / 1000);
    report(outcome, one, `${seconds} s (planned ${one.seconds} s): ${countsText([counts])}`);
    if (outcome !== 'passed' && log !== null) console.log(`${troubleIn(log)}\nLog: ${log}\n`);
  };
  await runCases(chosen, runAndReport, interrupt.signal);

  console.log(`\nDone in ${minutes(process.uptime())}. Files: ${directory}`);
  const isComplete = reportAll(chosen, results);
  return isComplete && [...results.values()].some(({ passed }) => passed > 0) ? 0 : 1;
}

/** Names the cases by their outcomes, and returns whether all have finished without a failure. */
function reportAll(chosen: readonly Case[], results: ReadonlyMap<Case, CaseResult>): boolean {
  const byOutcome = Map.groupBy(chosen, (one) => outcomeOf(results.get(one)));
  for (const [outcome, some] of byOutcome) console.log(`${outcomeLabels[outcome]}: ${namesOf(some)}`);
  const open = (['FAILED', 'STOPPED', 'unstarted'] as const).flatMap((outcome) => byOutcome.get(outcome) ?? []);
  if (open.length > 0) console.log(`Reproduce: npm run acceptance -- ${namesOf(open)}`);
  console.log(countsText([...results.values()]));
  return open.length === 0;
}

function outcomeOf(result: CaseResult | undefined): keyof typeof outcomeLabels {
  if (result === undefined) return 'unstarted';
  if (!result.isFinished) return 'STOPPED';
  if (result.failed > 0) return 'FAILED';
  return result.skipped > 0 ? 'SKIPPED' : 'passed';
}

function report(event: string, { name }: Case, details: string): void {
  console.log(`${minutes(process.uptime()).padStart(7)}  ${event.padEnd(7)}  ${name.padEnd(nameWidth)}  ${details}`);
}

/** The report of Vitest about the failed tests, or else the end of the log, which says what skipped tests need. */
function troubleIn(log: string): string {
  const lines = stripVTControlCharacters(readFileSync(log, 'utf8')).trimEnd().split('\n');
  const first = lines.findIndex((line) => /^⎯+ (?:Failed|Unhandled)/.test(line));
  return lines.slice(first === -1 ? -lastLinesMax : first).join('\n');
}

function countsText(all: readonly Counts[]): string {
  const total = (key: keyof Counts): number => all.reduce((sum, counts) => sum + counts[key], 0);
  return `${total('passed')} passed, ${total('failed')} failed${total('skipped') > 0 ? `, ${total('skipped')} skipped` : ''}`;
}

function namesOf(some: readonly Case[]): string {
  return some.map(({ name }) => name).join(' ') || 'none';
}

function minutes(seconds: number): string {
  return `${Math.round(seconds / 60)} min`;
}
