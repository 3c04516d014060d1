import { type Command, Option } from 'commander';
import { definitionOptions, type Settled } from '#definitions';
import { askedSeed, askedWorkers, durationMs, exitStatus, UsageError, visibleText, wholeNumber } from '#foundation';
import type { Finding } from '#harness/judge';
import { knownBugs, recordFindings } from '#harness/nightly';
import { asksForVirtualTime, runOptions } from '#harness/plan';
import { hasResults, storedResults } from '#harness/report';
import { memoryFolder, memoryStart, sendResult, sendsResults } from '#harness/run';
import {
  type BaselineSystem,
  carrySighting,
  checkHunt,
  type FixedOptions,
  type HuntContext,
  type HuntedSystem,
  huntOnWorkers,
  huntScreen,
  huntSystem,
  isWorker,
  ownersHunt,
  withOtherWorld,
  withTestFiles,
  writeFirstTestFiles,
} from '#harness/search';
import { runFiles } from '#harness/stored';
import { baselineSystem, knownSystems, needsLook, repeatableRun, settledKeys } from '#systems';
import { addSetUpOptions, chosenSystem, type SystemChoice } from '../chosen-system.ts';
import { collected } from '../help-texts.ts';
import { lookPlace } from '../look-place.ts';
import { choosesBuiltIn, systemOptions } from '../named-system.ts';
import { printResult } from '../print.ts';
import { sendListed, withEntry } from '../tell-parent.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { workersCluster } from '../workers-cluster.ts';

/** The options of `hunt --system`, as unchecked text. It also has the options of `run`. */
export type SystemHuntOptions = SystemChoice &
  Readonly<{
    seed?: string;
    seeds?: string;
    timeLimit?: string;
    environment?: string;
    workers?: string;
    on?: string;
    continue?: boolean;
    explain?: boolean;
    baseline?: string;
    set?: readonly string[];
    store: string;
    json?: boolean;
  }>;

export const systemHuntLimit = '10m';

/** As long as `shrink` takes by default. */
const exactMaxMs = 20 * 60_000;
const runsMax = 1_000_000_000;
const {
  seed: _seed,
  timeLimit: _timeLimit,
  endAt: _endAt,
  sabotage: _sabotage,
  failover: _failover,
  ...ofRun
} = { ...runOptions, ...definitionOptions };
/** Both kinds of hunt take these. */
const shared = ['nodes', 'quorums', 'unsafeQuorums'];

/** Options of `run` that have another meaning or default in a hunt. */
const helps: Readonly<Record<string, string>> = {
  workload: 'workload of every run (default: a random workload of the definition)',
  set: 'a setting of every run; can be repeated (default: random, if the definition offers it in "hunt")',
  nemesis:
    'faults of every run, as for "run" (default: random faults, of the kinds that the system promises to survive)',
  when: 'inject many overlapping faults at these events in every run, as for "run" (default: most simulated runs do)',
  races:
    'delay threads in every run, in "all" functions or in these; "none" makes no runs for races (default: some simulated runs do, if the program has busy threads)',
  nodes: 'number of nodes (built-in node: 1 to 31, by default random)',
  environment:
    'sim, process, docker or kubernetes (default: both the simulator and real nodes, in docker if it is running, else as processes)',
};

const fixedHeading = 'The same in every run, as for "run":';

/** Moves the options that both kinds of hunt take out of the group of the built-in node. */
export function regroupShared(command: Command): void {
  for (const option of command.options.filter((one) => shared.includes(one.attributeName()))) {
    option.helpGroup(fixedHeading).description = helps[option.attributeName()] ?? option.description;
  }
}

/** Adds `--system` and the options of `run` to the `hunt` command. */
export function withSystemOptions(command: Command): Command {
  command
    .optionsGroup('Your system:')
    .option(
      '--system <name or file>',
      `the file of your definition, or a bundled system: ${Object.keys(knownSystems).join(', ')} (default: paxos, the built-in node)`,
    );
  command.option(
    '--baseline <file>',
    'the definition of an earlier build; only findings that it does not have fail the hunt',
  );
  command.option('--no-explain', 'do not use the simulator to find the trigger of a finding');
  addSetUpOptions(command);
  for (const [name, { flag, help, isRepeated }] of Object.entries(ofRun)) {
    if (shared.includes(name)) continue;
    const option = new Option(flag, helps[name] ?? help);
    if (helps[name] === undefined) option.helpGroup(fixedHeading);
    if (isRepeated === true) option.argParser(collected);
    command.addOption(option);
  }
  return command.optionsGroup('Options:');
}

/** Exit status 0: no new finding, 1: a new finding, 2: the runs have shown too little. */
export async function huntSystemCommand(options: SystemHuntOptions, command: Command): Promise<number> {
  const { store } = options;
  const cluster = workersCluster(command);
  if (cluster !== null && !asksForVirtualTime(options))
    throw new UsageError(
      '--on kubernetes needs --environment sim. For real nodes in pods, use --environment kubernetes.',
    );
  if (cluster !== null && options.antithesis !== undefined)
    throw new UsageError('workers cannot run an Antithesis set-up; leave out --on.');
  const limits = limitsOf(options);
  const looking = lookPlace(options);
  const settled = (await settledKeys(options.system, looking)) ?? (await settledKeys(options.baseline, looking));
  const baseline = await baselineOf(options, settled);
  const system = await chosenSystem(options, settled);
  using runner = terminalRunner(store, { stopping: 'stopping: the report covers the runs so far', isQuiet: true });
  const fixed = fixedOf(options);
  // In a night, a worker runs whole hunts.
  const isPart = isWorker() && options.on === 'local';
  // A part always has a seed. It has got the earlier memory only if the whole hunt begins with that.
  const memory = { folder: memoryFolder(store), from: memoryStart(store, options.seed !== undefined && !isPart) };
  const explains = options.explain !== false;
  const known = knownBugs(system);
  await sendListed(system);
  for (const { fingerprint, until } of system.known?.filter((entry) => !known.includes(entry)) ?? [])
    runner.say(visibleText(`the entry ${fingerprint} of "known" has expired on ${until}, so its bug counts as new`));
  // The runs that try round numbers in a test file keep to the time limit too.
  const deadline = AbortSignal.timeout(Math.ceil(Math.min(limits.timeLimitMs ?? 2 ** 31, 2 ** 31 - 1)));
  const startMs = performance.now();
  const trying = cluster === null ? { runner, store, deadline } : null;
  const open = (directory: string) => repeatableRun(directory);
  let written = Promise.resolve();
  const given = new Set<string>();
  const keyOf = ({ directory, sentence }: Finding): string => `${directory} ${sentence}`;
  // A hunt may be killed before its end, so each finding gets its first test file while the hunt goes on.
  const onFindings: HuntContext['onFindings'] = (findings) => {
    recordFindings(findings.map((one) => withEntry(one, system)));
    const fresh = findings.filter((one) => !given.has(keyOf(one)));
    for (const one of fresh) given.add(keyOf(one));
    written = written.then(() => writeFirstTestFiles(fresh, system));
  };
  const complete = async (ended: HuntedSystem): Promise<HuntedSystem> => {
    if (isPart) return ended;
    await written;
    const withFiles = await withTestFiles(ended, system, trying);
    const leftMs = Math.min(exactMaxMs, startMs + (limits.timeLimitMs ?? Infinity) - performance.now());
    const end = leftMs < 1 ? AbortSignal.abort() : AbortSignal.timeout(Math.floor(leftMs));
    // A night makes the first finding of each kind exact when it shrinks it.
    const simulates = !sendsResults() && !isWorker();
    return withOtherWorld(withFiles, {
      runner,
      store,
      workers: limits.workers,
      deadline: end,
      open,
      explains,
      simulates,
    });
  };
  const askedClusters: HuntContext['askedClusters'] = {
    most: options.workers === undefined ? 'measured' : limits.workers,
    load: () => chosenSystem(options, settled),
  };
  const place: HuntContext = {
    ...limits,
    // Loading a set-up starts its containers.
    ...(options.antithesis === undefined && { askedClusters }),
    runner,
    store,
    memory,
    alsoSimulates: options.environment === undefined,
    explains,
    baseline,
    known,
    carry: explains ? carrySighting(open) : undefined,
    hasPage: !isWorker(),
    onFindings: isPart ? undefined : onFindings,
    answer: (ended) =>
      printResult(options, ended, () => huntScreen({ ...ended, takesRetest: !choosesBuiltIn(options) })),
    complete,
  };
  const report = await (cluster === null
    ? huntSystem(system, fixed, { ...place, ...(isPart && { whole: ownersHunt(system.name, store) }) })
    : huntOnWorkers(system, fixed, { ...place, cluster, args: command.parent?.args ?? [], abandon: runner.abandon }));
  await written;
  const { verdict, sentence, failures } = report;
  const directory = verdict === 'invalid' ? (failures[0]?.directory ?? null) : null;
  if (report.page !== null) await sendResult({ kind: 'page', page: report.page });
  await sendResult({
    kind: 'findings',
    findings: failures.flatMap(({ violations }) => violations).map((finding) => withEntry(finding, system)),
  });
  await sendResult({ kind: 'evidence', ...report.shown });
  await sendResult(
    directory === null || !hasResults(runFiles(directory))
      ? { kind: 'empty-hunt', verdict, sentence }
      : { kind: 'run', results: storedResults(runFiles(directory)) },
  );
  return exitStatus[verdict];
}

/** Checks the options and the definition. Starts nothing but the survey of a set-up. @throws UsageError */
export async function planSystemHunt(options: SystemHuntOptions): Promise<void> {
  limitsOf(options);
  await baselineOf(options);
  if (!(await needsLook(options.system))) checkHunt(await chosenSystem(options), fixedOf(options));
}

/** Undefined: the hunt has none. @throws UsageError */
export async function baselineOf(
  { baseline, antithesis, system = '', set = [] }: SystemHuntOptions,
  settled?: Settled,
): Promise<BaselineSystem | undefined> {
  if (baseline === undefined) return undefined;
  if (antithesis !== undefined)
    throw new UsageError('--baseline and --antithesis cannot be combined; leave one of them out.');
  return baselineSystem(baseline, system, set, settled);
}

function limitsOf(options: SystemHuntOptions): Omit<HuntContext, 'runner' | 'store'> {
  const { seed, seeds, timeLimit: given, workers } = options;
  const timeLimit = given ?? (seeds === undefined ? systemHuntLimit : undefined);
  return {
    workers: askedWorkers(workers),
    hasOwnLimit: (given ?? seeds) !== undefined,
    continues: options.continue === true,
    firstSeed: askedSeed(seed, Number.MAX_SAFE_INTEGER - runsMax),
    runsMax: seeds === undefined ? null : wholeNumber('--seeds', seeds, 1, runsMax),
    timeLimitMs: timeLimit === undefined ? null : durationMs('--time-limit', timeLimit, { bare: 'seconds' }),
  };
}

/** The options that apply to every run. */
export function fixedOf(options: object): FixedOptions {
  return Object.fromEntries(
    Object.entries(options).filter(([name]) => Object.hasOwn({ ...ofRun, ...systemOptions }, name)),
  );
}
