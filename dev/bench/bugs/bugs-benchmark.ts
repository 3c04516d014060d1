import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { textTableRow } from '#foundation';
import { type Explained, explainedLines } from '#harness/report';
import { childrenCpuMs } from '../children-cpu.ts';
import { BenchUsageError, count, parsed, positive } from '../options.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import { bugNames, buildStore, findGo, noBug, plantBug } from './planted-store.ts';
import { type Yields, yieldLines, yieldsSchema } from './yield-table.ts';

const bin = join(import.meta.dirname, '../../../bin/ballotproof.mjs');
const widths = [4, 11, 6, 5];
/** A hunt may need this much more than its time limit, to end its last run and to repeat a failure. */
const graceMs = 300_000;

const huntReport = z.object({
  verdict: z.enum(['valid', 'invalid', 'unknown']),
  sentence: z.string(),
  runs: z.record(z.string(), z.number()),
  yields: yieldsSchema,
  failures: z.array(z.object({ explanations: z.array(z.custom<Explained>()) })),
});

/** The result of the hunt for one bug. */
export type BugHunt = Readonly<{
  bug: string;
  verdict: 'valid' | 'invalid' | 'unknown';
  sentence: string;
  /** The number of runs with each verdict. */
  runs: Readonly<Record<string, number>>;
  cpuMs: number;
  yields?: Yields;
  failures?: readonly Readonly<{ explanations: readonly Explained[] }>[];
}>;

type BugsOptions = Readonly<{ bugs: readonly string[]; seconds: number; seeds: readonly number[]; explains: boolean }>;

/** Hunts in the store with each bug, and prints a row for each hunt, and then what each rule of the policy has earned. Returns false if the correct store was reported as invalid. */
export async function benchmarkBugs(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const options = parseBugsOptions(args);
  const go = await findGo();
  await execa(process.execPath, [bin, '--version'], { timeout: graceMs }); // so that no hunt pays for a rebuild
  say(`${textTableRow(widths, ['bug', 'result', 'CPU s', 'runs'])}  first line of the report`);
  const hunts: BugHunt[] = [];
  for (const bug of options.bugs) {
    using directory = temporaryDirectory();
    await plantBug(bug, directory.path);
    await buildStore(go, directory.path);
    for (const seed of options.seeds) {
      const hunted = await hunt(bug, directory.path, { ...options, seed });
      hunts.push(hunted);
      say(bugLine(hunted));
      for (const line of hunted.failures?.[0]?.explanations.flatMap(explainedLines) ?? []) say(`      ${line}`);
    }
  }
  const planted = hunts.filter(({ bug }) => bug !== noBug);
  const seconds = Math.round(planted.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / 1000);
  if (planted.length > 0)
    say(`found ${planted.filter(isInvalid).length} of ${planted.length}, in ${seconds} CPU seconds`);
  for (const line of ['', ...yieldLines(hunts.map(({ yields = [] }) => yields))]) say(line);
  return !hunts.some((hunted) => hunted.bug === noBug && isInvalid(hunted));
}

/** @throws BenchUsageError */
export function parseBugsOptions(args: readonly string[]): BugsOptions {
  const { values, positionals } = parsed({
    args: [...args],
    allowPositionals: true,
    options: {
      'time-limit': { type: 'string', default: '3m' },
      seed: { type: 'string', default: '1' },
      explain: { type: 'boolean', default: false },
    },
  });
  const names = bugNames();
  const unknown = positionals.find((name) => name !== noBug && !names.includes(name));
  if (unknown !== undefined)
    throw new BenchUsageError(`bugs: there is no bug "${unknown}"; choose from ${names.join(', ')} and ${noBug}.`);
  return {
    bugs: positionals.length > 0 ? positionals : names,
    seconds: positive('time-limit', values['time-limit']),
    seeds: values.seed.split(',').map((seed) => count('seed', seed)),
    explains: values.explain,
  };
}

/** One row of the table. */
export function bugLine(hunted: BugHunt): string {
  const { bug, verdict, cpuMs, runs, sentence } = hunted;
  const [ifInvalid, otherwise] = bug === noBug ? ['FALSE ALARM', verdict] : ['found', 'missed'];
  const total = Object.values(runs).reduce((sum, some) => sum + some, 0);
  const cells = [bug, isInvalid(hunted) ? ifInvalid : otherwise, (cpuMs / 1000).toFixed(1), total];
  return `${textTableRow(widths, cells)}  ${verdict.toUpperCase()}: ${sentence.split('\n')[0]}`;
}

async function hunt(
  bug: string,
  directory: string,
  { seconds, seed, explains }: BugsOptions & Readonly<{ seed: number }>,
): Promise<BugHunt> {
  const options = `--system paxos-kv.yaml --environment sim --workers 1 --seed ${seed} --time-limit ${seconds} --json${explains ? '' : ' --no-explain'}`;
  const beforeMs = childrenCpuMs();
  const { exitCode, stdout, stderr } = await execa(process.execPath, [bin, 'hunt', ...options.split(' ')], {
    cwd: directory,
    reject: false,
    timeout: 1000 * seconds + graceMs,
  });
  if (exitCode === undefined || exitCode > 2) {
    const message = `bugs: the hunt for ${bug} gave no verdict: ${stderr.split('\n').at(-1)}`;
    throw exitCode === 254 ? new BenchUsageError(message) : new Error(message);
  }
  return { bug, cpuMs: childrenCpuMs() - beforeMs, ...huntReport.parse(JSON.parse(stdout)) };
}

function isInvalid({ verdict }: BugHunt): boolean {
  return verdict === 'invalid';
}
