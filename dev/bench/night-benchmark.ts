import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { fileTextOrNull, jsonOrNull, orElse } from '#foundation';
import { folderBytes, type NightSummary } from '#harness/nightly';
import { childrenCpuMs } from './children-cpu.ts';
import { nightHeading, nightVerdict, type Sixth, sixthLine } from './night-report.ts';
import { count, optionValues } from './options.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const root = join(import.meta.dirname, '../..');
const program = join(root, 'bin/ballotproof.mjs');
const common = '--system tiny.yaml --environment sim --nemesis power --nemesis-interval 2 --rate 20';
const run = `run register ${common} --time-limit 4`;
const hunt = `hunt ${common} --workers 1 --seeds 2 --time-limit 35`;
const definition = `nodes: 1
process: exec ./server {port} {data}
register: { read: "GET /{key}", write: "PUT /{key} {value}" }
`;
const withoutBugs = ['CRASHES_AT_START', 'DROPS_WRITES', 'LOSES_WRITES_IN_KILL', 'FORGETS_IN_PAUSE'].map(
  (bug) => `-D${bug}=0`,
);
const referenceEveryMs = 15_000;

/** Runs one night on a tiny store, and prints its costs for each sixth of the time. Returns the exit status. @throws BenchUsageError */
export async function benchmarkNight(argv: readonly string[], print: (line: string) => void): Promise<number> {
  const minutes = count('minutes', optionValues(argv, { minutes: '60' }).minutes);
  const keepBytes = minutes * 300_000;
  using folder = temporaryDirectory();
  const cwd = folder.path;
  execFileSync('cc', ['-O1', ...withoutBugs, '-o', 'server', join(root, 'cli/testing/tiny-store.c')], { cwd });
  writeFileSync(join(cwd, 'tiny.yaml'), definition);
  const suite = { 'time-limit': `${minutes * 60}s`, keep: `${keepBytes / 1000}KB`, tests: [run, hunt] };
  writeFileSync(join(cwd, 'suite.yaml'), JSON.stringify(suite));
  await referenceCpuMs(cwd); // builds the package, and fills the caches

  print(nightHeading(keepBytes));
  const night = execa(process.execPath, [program, 'nightly', 'suite.yaml'], { cwd, reject: false });
  const ended = new AbortController();
  const startMs = performance.now();
  const sixths: Sixth[] = [];
  const sixthNow = (): Sixth => {
    const place = Math.min(5, Math.floor((performance.now() - startMs) / (minutes * 10_000)));
    for (;;) {
      const last = sixths.at(-1);
      if (last !== undefined && sixths.length > place) return last;
      if (last !== undefined) print(sixthLine(sixths.length, last));
      sixths.push({ runs: 0, cpuMs: 0, referencesMs: [], residentBytes: 0, passedBytes: 0 });
    }
  };
  const measureReferences = async (): Promise<void> => {
    while (!ended.signal.aborted) {
      const cpuMs = await referenceCpuMs(cwd);
      // Once the night has ended, its CPU time is in that of the children too.
      if (usageOf(night.pid) !== null) sixthNow().referencesMs.push(cpuMs);
      await setTimeout(Math.min(referenceEveryMs, minutes * 5_000), null, { signal: ended.signal }).catch(() => null);
    }
  };
  const references = measureReferences();
  const sizes = new Map<string, number>();
  let cpuMs = 0;
  for await (const line of night.iterable({ from: 'stderr' })) {
    const [, command] = /^[A-Z]+ +(run|hunt) /.exec(line) ?? [];
    const usage = usageOf(night.pid);
    if (command === undefined || usage === null) continue;
    const sixth = sixthNow();
    const { runs, passedBytes } = storedNow(join(cwd, 'store'), sizes);
    sixth.runs += runs;
    sixth.cpuMs += usage.cpuMs - cpuMs;
    sixth.residentBytes = Math.max(sixth.residentBytes, usage.residentBytes);
    sixth.passedBytes = Math.max(sixth.passedBytes, passedBytes);
    ({ cpuMs } = usage);
  }
  ended.abort();
  await references;
  const { stdout, stderr, exitCode } = await night;
  const last = sixths.at(-1);
  if (last !== undefined) print(sixthLine(sixths.length, last));
  const { lines, status } = nightVerdict(sixths, keepBytes);
  print(['', ...lines, '', stdout || stderr].join('\n'));
  return exitCode === 0 || exitCode === 2 ? status : 255;
}

/** The CPU time of one fixed run in a fresh folder. */
async function referenceCpuMs(cwd: string): Promise<number> {
  rmSync(join(cwd, 'fresh'), { recursive: true, force: true });
  const beforeMs = childrenCpuMs();
  await execa(process.execPath, [program, ...run.split(' '), '--seed', '1', '--store', 'fresh'], { cwd });
  return childrenCpuMs() - beforeMs;
}

/** `cpuMs` includes all children that have ended. Null: the process is gone. */
function usageOf(pid: number | undefined): Readonly<{ cpuMs: number; residentBytes: number }> | null {
  const ticks = fileTextOrNull(`/proc/${pid}/stat`)?.split(') ').at(-1)?.split(' ').slice(11, 15);
  const [, kilobytes] = /VmRSS:\s+(\d+)/.exec(fileTextOrNull(`/proc/${pid}/status`) ?? '') ?? [];
  if (ticks === undefined || kilobytes === undefined) return null;
  return { cpuMs: 10 * ticks.reduce((sum, one) => sum + Number(one), 0), residentBytes: 1024 * Number(kilobytes) };
}

/** The runs of the last command, and the size of all passed runs that exist. `sizes` saves measuring a run twice. */
function storedNow(store: string, sizes: Map<string, number>): Pick<Sixth, 'runs' | 'passedBytes'> {
  const name = readdirSync(join(store, 'nights')).find((entry) => /^\d/.test(entry)) ?? '';
  const line = readFileSync(join(store, 'nights', name, 'night.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .at(-1);
  const { verdict, directory, page } = jsonOrNull(line ?? '') as NightSummary['records'][number];
  if (verdict === 'valid' && directory !== null) sizes.set(directory, folderBytes(join(store, directory)));
  const existing = orElse(() => readdirSync(join(store, 'register')), []);
  const report =
    page === undefined
      ? null
      : (jsonOrNull(fileTextOrNull(join(store, page, '../hunt.json')) ?? '') as {
          timeline: readonly unknown[];
        } | null);
  return {
    runs: report?.timeline.length ?? (directory === null ? 0 : 1),
    passedBytes: existing.reduce((sum, one) => sum + (sizes.get(`register/${one}`) ?? 0), 0),
  };
}
