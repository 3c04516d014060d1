import { existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { errorMessage } from '#foundation';
import { type Case, cases, casesNamed } from './cases.ts';
import { chooseTurn, turnOfDay } from './choose-turn.ts';
import { type CaseResult, type Counts, runCase } from './run-case.ts';
import { plannedSeconds, runCases } from './schedule.ts';
import { projectDirectory } from './testing/shell.ts';

// `npm run acceptance`: runs acceptance cases by name. Exit status: 0 all passed, 1 some failed or none ran, 254 wrong usage.
// A turn also ends with 0 if its time was too short for a case.

const usage = `Usage: npm run acceptance -- [NAME…] [--except NAME] [--seconds N [--turn DAY]] [--list]
  NAME           a case, or the first words of several, such as kubernetes (default: all cases)
  --except NAME  leave these cases out; may be repeated
  --seconds N    run only the cases whose turn it is, as CI does, and stop after N seconds
  --turn DAY     take the turn of this day, such as 2027-01-31 (default: today, in UTC)
  --list         list the cases with their kinds and seconds, and run none
Example: npm run acceptance -- races roles`;

const options = {
  except: { type: 'string', multiple: true },
  seconds: { type: 'string' },
  turn: { type: 'string' },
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
  if (values.seconds === undefined) {
    if (values.turn !== undefined) return refuse('--turn needs --seconds.');
    return values.list ? list(chosen) : run(chosen, null);
  }

  const { turn: day = new Date().toISOString().slice(0, 10) } = values;
  const number = turnOfDay(day);
  if (number === null) return refuse(`--turn needs a day such as 2027-01-31, not "${day}".`);
  if (!/^\d{1,5}$/.test(values.seconds)) return refuse('--seconds needs a whole number from 0 to 99999.');
  const leftSeconds = Number(values.seconds);
  const missingPrograms = chosen.flatMap(({ programs = [] }) => programs).filter((name) => !isInstalled(name));
  const choice = chooseTurn(chosen, { number, leftSeconds, missingPrograms });
  console.log(`Chosen by --turn ${day} --seconds ${leftSeconds}: ${namesOf(choice.chosen)}`);
  for (const [reason, some] of Map.groupBy(choice.leftOut.keys(), (one) => choice.leftOut.get(one)))
    console.log(`${reason}: ${namesOf(some)}`);
  return values.list ? 0 : run(choice.chosen, leftSeconds);
}

function isInstalled(program: string): boolean {
  return (process.env['PATH'] ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));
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

/** `turnSeconds`: the time limit of a turn, whose cases run one at a time so that none slows another; null: it is no turn. */
async function run(chosen: readonly Case[], turnSeconds: number | null): Promise<number> {
  mkdirSync(join(projectDirectory, 'store'), { recursive: true });
  const directory = mkdtempSync(join(projectDirectory, 'store', 'acceptance-'));
  const interrupt = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => interrupt.abort());
  const isTurn = turnSeconds !== null;
  const timeUp = new AbortController();
  if (isTurn) setTimeout(() => timeUp.abort(), turnSeconds * 1000).unref();
  const stop = AbortSignal.any([interrupt.signal, timeUp.signal]);
  console.log(`Planned time: ${minutes(turnSeconds ?? plannedSeconds(chosen))}. Files: ${directory}`);

  const results = new Map<Case, CaseResult>();
  const runAndReport = async (one: Case): Promise<void> => {
    const log = chosen.length === 1 && !isTurn ? null : join(directory, `${one.name}.log`);
    const startMs = performance.now();
    report('started', one, `planned ${one.seconds} s`);
    const counts = await runCase(one, { directory: join(directory, one.name), log }, stop);
    results.set(one, counts);
    const outcome = outcomeOf(counts);
    const seconds = Math.round((performance.now() - startMs) / 1000);
    report(outcome, one, `${seconds} s (planned ${one.seconds} s): ${countsText([counts])}`);
    if (outcome !== 'passed' && log !== null) console.log(`${troubleIn(log)}\nLog: ${log}\n`);
  };
  if (!isTurn) await runCases(chosen, runAndReport, stop);
  else for (const one of chosen) if (!stop.aborted) await runAndReport(one);

  console.log(`\nDone in ${minutes(process.uptime())}. Files: ${directory}`);
  const isComplete = reportAll(chosen, results);
  const all = [...results.values()];
  if (isTurn) return interrupt.signal.aborted || all.some(({ failed }) => failed > 0) ? 1 : 0;
  return isComplete && all.some(({ passed }) => passed > 0) ? 0 : 1;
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
  if (result.failed > 0) return 'FAILED';
  if (!result.isFinished) return 'STOPPED';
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
