import { type ParseArgsConfig, parseArgs } from 'node:util';
import { countIn, durationIn, errorMessage } from '#foundation';

export const protocols = ['classic', 'flexible', 'fast', 'fast-flexible'] as const;
export type Protocol = (typeof protocols)[number];

/** The settings of `npm run bench -- node`. */
export type BenchOptions = Readonly<{
  secondsPerLoad: number;
  warmUpSeconds: number;
  clusterSizes: readonly number[];
  protocols: readonly Protocol[];
  clientCounts: readonly number[];
  /** Compare with etcd where it is installed. */
  withEtcd: boolean;
  /** Directory for a CPU profile of each node. null: no profiles. */
  profileDirectory: string | null;
  /** Nodes record their inputs, as in a run. */
  recordsInputs: boolean;
  /** Additional delay of all traffic between two nodes, also for etcd. */
  linkDelayMs: number;
}>;

export const benchUsage = `Usage: npm run bench [-- start]
                        start-up time of commands, compared with "node -e 0"; exit status 1: over 5 times as long
       npm run bench -- commands [--only TEXT]
                        CPU time and memory of each command and of the library, at a usual size and at ten times that; needs a C
                        compiler, Python 3 and the simulator; exit status 1: one fails, or grows worse than linearly
       npm run bench -- run [--seconds NUMBER] [--clients NUMBER] [--repetitions NUMBER] [--against CHECKOUT]
                        operations per second of a run and their CPU time in the controller, with clients in memory and over HTTP
       npm run bench -- night [--minutes NUMBER]
                        CPU time, memory and disk of one nightly run (default: 60 minutes); exit status 1: a cost grows
       npm run bench -- figures [--out DIR] [--processes on|off]
                        draws latency and throughput of the four protocols into DIR (default: docs/paxos/figures);
                        exit status 2: some points of real processes are missing
       npm run bench -- environment
                        time to start, partition and remove containers
       npm run bench -- trace
                        throughput of etcd with and without a traced leader; exit status 1: under 80 %
       npm run bench -- changes [sizes | members | weights | others]… [--checkout DIR]
                        compares the calculation of changes of quorums with a search over all runs; exit status 1: they disagree
       npm run bench -- ledger [YEARS]
                        counts the wrong answers of nightly runs on a model of a project (default: 20 years)
       npm run bench -- collisions
                        waiting times of colliding writes while three of ten nodes are down
       npm run bench -- sim [--seconds NUMBER] [--rate NUMBER] [--seed NUMBER] [--oracles on|off]
                        events per second of simulated clusters; --seconds is simulated time (default: 240)
       npm run bench -- supervisor [--seconds NUMBER] [--seed NUMBER]
                        simulated seconds per CPU second of three etcd members, and the supervisor's memory after each minute;
                        --seconds is simulated time (default: 60; for the memory: 10m); exit status 1: under 3
       npm run bench -- bugs [CASE…] [--time-limit SECONDS | --cpu-limit SECONDS] [--seed NUMBER,…] [--explain]
                             [--system FILE]… [--set NAME=VALUE]… [--workload NAME] [--checkout DIR]… [--workers NUMBER]
                        hunts for each bug that is planted in a Multi-Paxos store (default: all, 3m each), or in each --system;
                        prints the CPU time by phase and by process, for each --checkout by turns (default: this one);
                        CASE is a number, none for the correct store, services or pull-requests; exit status 1: a false alarm
       npm run bench -- bugs [CASE…] --score | --renew
                        compares the verdicts and the runs with the committed score, or renews it; exit status 1: they are worse
       npm run bench -- rules [NAME…] [--seed NUMBER,…] [--witnesses | --keep-witnesses]
                        certifies example stores that each break a rule of Paxos; exit status 1: under nine in ten get DO NOT;
                        NAME is a broken store, an example, a rule, or a batch such as batch-1 (default: all);
                        --keep-witnesses keeps the scene of each conviction, and --witnesses runs only the kept scenes
       npm run bench -- rollouts [STORE…] [--half open|held] [--only flaws|twins] [--seed NUMBER] [--checkout FOLDER]
                                 [--keep FOLDER] [--witnesses | --write-only]
                        certifies eight stores that go wrong only in a change of the quorums, and their correct twins; needs a C
                        compiler; exit status 1: under seven in eight get DO NOT, one passes, or a twin does not pass
       npm run bench -- yield FOLDER…
                        what each rule of the hunt has cost and earned, in all hunts that are stored below the folders
       npm run bench -- record [--protocols NAME,…] [--nodes N] [--clients NUMBER] [--clusters NUMBER] [--pairs NUMBER] [--seconds NUMBER]
                        cost of recording the inputs of nodes: compares clusters with and without it;
                        exit status 1: over 10 % of throughput, 2: too few pairs to tell
       npm run bench -- quorum [--seconds NUMBER] [--nodes 3,5,10] [--clients NUMBER]
                        cost of a decision for each role; --clients: outstanding writes at one home node (default: 8)
       npm run bench -- checker [--only TEXT] [--seed NUMBER] [--repetitions NUMBER] [--limit SECONDS] [--plain-limit SECONDS]
                        time to check histories, compared with a plain search (--plain-limit 0: without it);
                        --only: histories whose name contains TEXT (example: --only '5 values C=30')
       npm run bench -- checker --peer COMMAND [--peer COMMAND] [--only TEXT] [--seed NUMBER] [--repetitions NUMBER] [--limit SECONDS]
                        "ballotproof check", the library and other checkers by turns, on shapes that the seed draws: wall time, CPU time, peak memory and verdicts;
                        COMMAND gets the path of a history, and prints valid, invalid or unknown (docs/contributing/benchmarks.md)
       npm run bench -- mistakes [--checkout FOLDER]
                        makes the usual mistakes in five definitions, and scores the screens; needs Python 3, Docker and the simulator;
                        exit status 1: fewer than nine of ten have their stage and their evidence, or one has wrong advice
       npm run bench -- promises [--all | --witnesses] [--checkout FOLDER] [--seed NUMBER] [--keep FOLDER] [--flaw NAMES]
                                 [--command run,hunt,nightly] [--form process,image,compose] [--environment sim,real] [--nodes 1,3]
                        tests stores that each break one promise, in a sample of the chosen cells or in all; needs a C compiler, Docker
                        and the simulator; exit status 1: a flaw passes in silence, a correct store is accused, or a record lacks a fault
       npm run bench -- clocks [--half open|held] [--bug NAMES] [--only flaws|twins] [--cpu-limit SECONDS] [--seed NUMBER]
                               [--workers NUMBER] [--checkout FOLDER] [--without-clock-keys] [--keep FOLDER]
                               [--docker | --margins | --witnesses | --write-only]
                        hunts twelve public bugs of clocks and leases, and their correct twins (default: 5m of CPU time each);
                        needs C, Go, Java and Python; exit status 1: a twin is accused, or too few bugs or margins are found
       npm run bench -- history [--night TIME] [--nights NUMBER] [--seed NUMBER] [--checkout FOLDER] [--keep FOLDER]
                        nightly runs on a generated repository with four bugs (default: 14 nights of 10m); needs a C compiler and
                        Docker; exit status 1: a test file or a commit comes late, a blame is wrong, or a night has no new test
       npm run bench -- first-finding [--against CHECKOUT] [--case 'FILE KEY=VALUE']... [--only TEXTS] [--seeds NUMBERS]
                                      [--limit SECONDS] [--environment NAME] [--checkout FOLDER]
                        wall time from the start of a default hunt to its first finding (default: seeds 1 to 5, at most 5m each)
       npm run bench -- isolation [--against CHECKOUT] [--only TEXT] [--repetitions NUMBER] [--seed NUMBER]
                                  [--count NUMBER] [--clients NUMBER] [--keys NUMBER] [--staleness NUMBER]
                        cost of checking --count valid transactions (default: 100k) at twelve levels, compared with a tenth of them,
                        and with another built checkout; also without times, compared with times (--only untimed);
                        exit status 1: a cost is too high, or a verdict is wrong
       npm run bench -- node [options]
  --seconds NUMBER      duration of each load (default: 5)
  --warm-up NUMBER      duration of the warm-up before it, in seconds (default: 1)
  --nodes N,N           cluster sizes, 3 or 5 (default: 3,5)
  --protocols NAME,…    classic, flexible, fast, fast-flexible (default: all)
  --clients N,N         clients, each with one write outstanding (default: 1,64,500)
  --profile DIR         write a CPU profile of each node to DIR; slows nodes slightly
  --record-inputs       nodes record their inputs, as in runs
  --link-delay MS       additional delay between nodes, in milliseconds: shows when fast rounds help (default: 0)
  --no-etcd             do not compare with etcd, even if it is installed
Times take units (500ms, 2m), and so do counts (1k).
Example: npm run bench -- node --protocols classic --clients 500`;

/** Wrong usage: one line, exit status 254. */
export class BenchUsageError extends Error {
  override readonly name = 'BenchUsageError';
}

/** Parses the arguments of `npm run bench --`. null: help was requested. @throws BenchUsageError */
export function parseBenchOptions(argv: readonly string[]): BenchOptions | null {
  const { values, positionals } = parsed({
    args: [...argv],
    allowPositionals: true,
    options: {
      seconds: { type: 'string', default: '5' },
      'warm-up': { type: 'string', default: '1' },
      nodes: { type: 'string', default: '3,5' },
      protocols: { type: 'string', default: protocols.join(',') },
      clients: { type: 'string', default: '1,64,500' },
      profile: { type: 'string' },
      'record-inputs': { type: 'boolean' },
      'link-delay': { type: 'string', default: '0' },
      'no-etcd': { type: 'boolean' },
      help: { type: 'boolean' },
    },
  });
  if (values.help === true) return null;
  if (positionals.length !== 1 || positionals[0] !== 'node') {
    throw new BenchUsageError('choose a benchmark; "npm run bench -- --help" lists them.');
  }
  return {
    secondsPerLoad: positive('seconds', values.seconds),
    warmUpSeconds: positive('warm-up', values['warm-up']),
    clusterSizes: values.nodes.split(',').map(clusterSize),
    protocols: values.protocols.split(',').map(protocolNamed),
    clientCounts: values.clients.split(',').map((text) => count('clients', text)),
    withEtcd: values['no-etcd'] !== true,
    profileDirectory: values.profile ?? null,
    recordsInputs: values['record-inputs'] === true,
    linkDelayMs: delay(values['link-delay']),
  };
}

/** The values of options that all take a text, with `defaults` for those that are not given. @throws BenchUsageError */
export function optionValues<Defaults extends Record<string, string>>(
  argv: readonly string[],
  defaults: Defaults,
): Defaults {
  const options = Object.fromEntries(Object.keys(defaults).map((name) => [name, { type: 'string' as const }]));
  return { ...defaults, ...parsed({ args: [...argv], options }).values };
}

/** @throws BenchUsageError */
export function parsed<Config extends ParseArgsConfig>(config: Config): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    throw new BenchUsageError(errorMessage(error), { cause: error });
  }
}

/** @throws BenchUsageError */
function delay(text: string): number {
  const value = durationIn(text, 1) ?? Number.NaN;
  if (!(value >= 0 && value <= 1_000))
    throw new BenchUsageError(`--link-delay ${text} is not a number of milliseconds from 0 to 1000.`);
  return value;
}

/** A number of seconds. @throws BenchUsageError */
export function positive(option: string, text: string): number {
  const value = (durationIn(text, 1000) ?? Number.NaN) / 1000;
  if (!(value > 0 && value <= 3_600))
    throw new BenchUsageError(`--${option} ${text} is not a number of seconds, or a time such as 500ms, up to 1h.`);
  return value;
}

/** Parses a count of at least one. @throws BenchUsageError */
export function count(option: string, text: string): number {
  const value = countIn(text) ?? Number.NaN;
  if (!Number.isInteger(value) || value < 1 || value > 10_000) {
    throw new BenchUsageError(`--${option} ${text} is not a whole number from 1 to 10000.`);
  }
  return value;
}

/** Parses a count without an upper limit. @throws BenchUsageError */
export function wholeNumber(option: string, text: string, least: number): number {
  const value = countIn(text) ?? Number.NaN;
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw new BenchUsageError(`--${option} ${text} is not a whole number of at least ${least}.`);
}

/** Parses a number of nodes. @throws BenchUsageError */
export function clusterSize(text: string): number {
  if (text !== '3' && text !== '5') throw new BenchUsageError(`--nodes must be 3 or 5, not ${text}.`);
  return Number(text);
}

/** @throws BenchUsageError */
export function protocolNamed(text: string): Protocol {
  const found = protocols.find((protocol) => protocol === text);
  if (found === undefined) throw new BenchUsageError(`--protocols ${text} is not one of ${protocols.join(', ')}.`);
  return found;
}
