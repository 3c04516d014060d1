import { writeFileSync } from 'node:fs';
import type { Command } from 'commander';
import { mutants } from '#cluster-node';
import { durationMs, oneOf, refuseWithoutFolder, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { type QuorumSystem } from '#quorums';
import {
  type Exploration,
  type ExploreScope,
  explorationText,
  messagesThatChoose,
  pathScenario,
  scenarioText,
} from '#simulator';
import {
  askedVariants,
  explorationVerdicts,
  exploredNodesMax,
  exploreWithin,
  paxosRunOptions,
  planExploration,
  type ScopeOptions,
  variantNames,
} from '#systems';
import { jsonHelp } from './help-texts.ts';
import { Interrupts } from './interrupts.ts';
import { printResult, say } from './print.ts';
import { type AskedSystem, askedSystem } from './quorum/asked-system.ts';

/** The options of `explore` as parsed by commander. */
export type ExploreOptions = ScopeOptions &
  Pick<AskedSystem, (typeof sizeNames)[number]> &
  Readonly<{ mutant?: string; statesMax: string; timeLimit?: string; out?: string; json?: boolean }>;

/** Adds options and the action to the `explore` command. */
export function addExplore(explore: Command, end: (status: number) => void): void {
  explore.optionsGroup('Cluster:');
  for (const { flag, help, default: usual } of variantNames.map((name) => paxosRunOptions[name]))
    explore.option(flag, `${help} (default: ${usual})`);
  explore
    .option('--nodes <n>', `number of nodes, 1 to ${exploredNodesMax}`)
    .option('--phase1 <n>', 'size of a phase-1 quorum, L')
    .option('--classic <n>', 'size of a phase-2 quorum in a classic round, R')
    .option('--fast <n>', 'size of a phase-2 quorum in a fast round, F (default: no fast rounds)')
    .option('--mutant <name>', 'break one protocol rule in every node; sets default quorum sizes')
    .optionsGroup('Events to try:')
    .option(
      '--rounds <n>',
      'number of rounds, assigned to the nodes round-robin; the first is fast if --fast is given',
      '2',
    )
    .option('--plan <list>', 'explicit list of rounds, such as n1:fast,n2,n1; overrides --rounds')
    .option('--homes <list>', 'nodes that receive one client command each (default: n1,n2)')
    .option('--crashes <n>', 'maximum number of crashes per node', '0')
    .option('--instances <n>', 'number of instances in which nodes vote', '1')
    .option('--messages <list>', `kinds of messages that are delivered (default: ${messagesThatChoose.join(',')})`)
    .optionsGroup('Options:')
    .option('--states-max <n>', 'maximum number of states', '200M')
    .option('--time-limit <time>', 'time limit, in seconds or such as 10m (default: none)')
    .option('--out <file>', 'write the shortest path to a violation as a scenario file')
    .option('--json', jsonHelp)
    .addHelpText('after', help)
    .action(async (options: ExploreOptions) => end(await exploreCommand(options)));
}

const sizeNames = ['nodes', 'phase1', 'classic', 'fast'] as const;

const help = `
Exit status: 0 all states explored, no violation; 1 violation found; 2 stopped before all states were explored; 254 wrong usage;
255 Ballotproof itself failed.
Example: ballotproof explore --nodes 3 --phase1 2 --classic 2 --rounds 2 --crashes 1`;

/**
 * Explores and prints the result. Returns 0 if all states were explored without a violation, 1 for a violation, and 2 if the
 * search stopped early.
 */
export async function exploreCommand(options: ExploreOptions): Promise<number> {
  const scope = askedScope(options);
  const statesMax = wholeNumber('--states-max', options.statesMax, 1, 2_000_000_000);
  const { timeLimit, out } = options;
  refuseWithoutFolder('--out', out);
  const limitMs =
    timeLimit === undefined
      ? Number.POSITIVE_INFINITY
      : durationMs('--time-limit', timeLimit, { bare: 'seconds', minMs: 100 });
  using interrupts = new Interrupts(say, { stopping: 'stopping' });
  const isMutant = options.mutant !== undefined;
  const found = await exploreWithin(scope, { statesMax, limitMs, isMutant, stop: interrupts.stop, say });
  printResult(options, found, () => explorationText(scope, found, found));
  if (out !== undefined) writeScenario(out, scope.system, found, options);
  return exitStatus[explorationVerdicts[found.end]];
}

/** Parses the options into a scope. Starts nothing. @throws UsageError */
export function askedScope(options: ExploreOptions): ExploreScope {
  const mutant =
    options.mutant === undefined ? null : mutants.get(oneOf('--mutant', options.mutant, [...mutants.keys()]));
  const sizes = Object.fromEntries(sizeNames.flatMap((name) => (options[name] ? [[name, options[name]]] : [])));
  const isOfMutant = mutant !== null && mutant !== undefined && Object.keys(sizes).length === 0;
  if (!isOfMutant) refuseWithoutSizes(options);
  const system = isOfMutant ? mutant.system : askedSystem(undefined, sizes);
  return planExploration(system, mutant ?? null, options);
}

/** @throws UsageError */
function refuseWithoutSizes(options: ExploreOptions): void {
  const missing = (['nodes', 'phase1', 'classic'] as const).find((size) => options[size] === undefined);
  if (missing === undefined) return;
  throw new UsageError(
    `--${missing} is missing; give --nodes, --phase1, --classic and optionally --fast, or only --mutant.`,
  );
}

function writeScenario(file: string, system: QuorumSystem, { violation }: Exploration, options: ExploreOptions): void {
  if (violation === null || violation.path.length === 0) return;
  const because = `Found by exhaustive exploration: ${violation.message}.`;
  const setting = { system, protocol: askedVariants(options), mutant: options.mutant ?? null, because };
  writeFileSync(file, scenarioText(pathScenario(violation.path, setting)));
}
