import { type Mutant, mutantNamed, mutants, type ReadMode } from '#cluster-node';
import { askedVariants, paxosRunOptions, planQuorums, type VariantOptions, variantNames } from '#cluster-node/system';
import { readQuorumSystem } from '#definitions';
import { oneOf, shellQuoted, wholeNumber } from '#foundation';
import { nodeSetNodesMax, type QuorumSystem } from '#quorums';
import { type DrawOptions, protocols } from '../../scenario/index.ts';

/** Options that fix properties which the seed would otherwise choose. */
export type ScenarioOptions = Readonly<{
  nodes?: string;
  protocol?: string;
  phase1?: string;
  classic?: string;
  fast?: string;
  quorums?: string;
  unsafeQuorums?: boolean;
  onBrokenPick?: string;
  reads?: string;
  operations?: string;
  faults?: string;
  mutant?: string;
}> &
  VariantOptions;

/** The flags and help texts of these options, in the order of the help. */
export const scenarioFlags: readonly (readonly [name: keyof ScenarioOptions, flags: string, help: string])[] = [
  ['nodes', '--nodes <n>', `number of nodes, 1 to ${nodeSetNodesMax} (default: random, mostly 3 to 5)`],
  ['protocol', '--protocol <name>', `${protocols.join(', ')} (default: random)`],
  ['phase1', '--phase1 <n>', 'size of a phase-1 quorum, L (default: random safe quorum sizes)'],
  ['classic', '--classic <n>', 'size of a phase-2 quorum in a classic round, R'],
  ['fast', '--fast <n>', 'size of a phase-2 quorum in a fast round, F'],
  ['quorums', paxosRunOptions.quorums.flag, paxosRunOptions.quorums.help],
  ['unsafeQuorums', '--unsafe-quorums', 'allow quorums that can choose two values; does not change the verdict'],
  [
    'onBrokenPick',
    '--on-broken-pick <how>',
    'when a node finds two possible values: stop, or choose one and continue (default: stop; with --mutant: choose)',
  ],
  ['reads', '--reads <how>', 'log, index, lease or local (default: random, except local, which is unsafe)'],
  ...variantNames.map(
    (name) => [name, paxosRunOptions[name].flag, `${paxosRunOptions[name].help} (default: random)`] as const,
  ),
  ['operations', '--operations <n>', 'client operations in each run (default: 40; with leases 150)'],
  ['faults', '--faults <which>', 'all, or none, which also makes the network reliable (default: all)'],
  ['mutant', '--mutant <name>', 'break one protocol rule in every node, with settings that reveal it'],
];

/** Converts the options for drawing scenarios. @throws UsageError with one line for the first invalid option */
export function drawOptions(options: ScenarioOptions): DrawOptions {
  const mutant =
    options.mutant === undefined ? null : mutantNamed(oneOf('--mutant', options.mutant, [...mutants.keys()]));
  const onBrokenPick = options.onBrokenPick ?? (mutant === null ? 'stop' : 'choose');
  const reads = options.reads ?? mutant?.reads ?? (mutant === null ? undefined : 'log');
  return {
    ...requestedSystem(options, mutant),
    ...(reads === undefined ? {} : { reads: oneOf<ReadMode>('--reads', reads, ['log', 'index', 'lease', 'local']) }),
    ...(options.operations === undefined
      ? {}
      : { operations: wholeNumber('--operations', options.operations, 1, 100_000) }),
    ...(options.faults === undefined ? {} : { faults: oneOf('--faults', options.faults, ['all', 'none']) }),
    variants: askedVariants(options),
    onBrokenPick: oneOf('--on-broken-pick', onBrokenPick, ['stop', 'choose']),
    mutant: mutant?.name ?? null,
  };
}

/** The options as command-line flags, each preceded by a space. */
export function toFlags(options: ScenarioOptions): string {
  return scenarioFlags
    .map(([name, flags]) => {
      const value = options[name];
      if (value === undefined || value === false) return '';
      const [flag = ''] = flags.split(' ');
      if (value === true) return ` ${flag}`;
      return ` ${flag} ${shellQuoted(value)}`;
    })
    .join('');
}

/** The first option that was given, as a flag. undefined: none was given. */
export function firstScenarioFlag(options: ScenarioOptions): string | undefined {
  const found = scenarioFlags.find(([name]) => options[name] !== undefined);
  return found?.[1].split(' ')[0];
}

/**
 * Quorum sizes or a file determine the whole system. Otherwise the mutant does, or the number of nodes and the
 * protocol.
 */
function requestedSystem(
  options: ScenarioOptions,
  mutant: Mutant | null,
): Pick<DrawOptions, 'system' | 'nodes' | 'protocol'> {
  const { phase1, classic, fast, quorums } = options;
  if ([phase1, classic, fast, quorums].some((given) => given !== undefined)) return { system: plannedSystem(options) };
  if (mutant !== null && options.nodes === undefined && options.protocol === undefined)
    return { system: mutant.system };
  return {
    ...(options.nodes === undefined ? {} : { nodes: wholeNumber('--nodes', options.nodes, 1, nodeSetNodesMax) }),
    ...(options.protocol === undefined ? {} : { protocol: oneOf('--protocol', options.protocol, protocols) }),
  };
}

function plannedSystem({
  nodes,
  protocol,
  phase1,
  classic,
  fast,
  quorums,
  unsafeQuorums,
}: ScenarioOptions): QuorumSystem {
  return planQuorums({
    ...(nodes === undefined ? {} : { nodes }),
    ...(protocol === undefined ? {} : { protocol }),
    ...(quorums === undefined ? {} : { quorums: readQuorumSystem(quorums) }),
    phase1,
    classic,
    fast,
    unsafeQuorums: unsafeQuorums === true,
  }).quorums;
}
