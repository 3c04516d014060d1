import type { Command } from 'commander';
import { paxosRunOptions } from '#cluster-node/system';
import { definitionOptions, setUpOptions } from '#definitions';
import { oneOf, UsageError } from '#foundation';
import { environmentNames, runOptions, traitsOf } from '#harness/plan';
import { choosesBuiltIn } from '../named-system.ts';

/** Every hunt takes these. */
const common = [
  'system',
  'environment',
  'nodes',
  'quorums',
  'unsafeQuorums',
  'seed',
  'seeds',
  'timeLimit',
  'workers',
  'on',
  'continue',
  'explain',
  'store',
  'json',
];

/**
 * Whether the parsed command hunts with plans for `run`. Only the built-in node has another hunt, which draws scenarios for its simulator.
 * @throws UsageError for an option that does not fit that hunt or that system
 */
export function isSystemHunt(command: Command, file: string | undefined): boolean {
  const options = command.opts<{ system?: string; antithesis?: string; environment?: string; when?: string }>();
  const hasScenarios = choosesBuiltIn(options);
  const { environment, when } = options;
  const isOnRealNodes = hasScenarios && environment !== undefined && isReal(environment);
  // The option that gives the built-in node the hunt of any other system.
  const real = isOnRealNodes ? `--environment ${environment}` : hasScenarios && when !== undefined ? '--when' : null;
  const drawsPlans = !hasScenarios || real !== null;
  if (file !== undefined && drawsPlans)
    throw new UsageError(
      real === null
        ? `${file} and --system cannot be combined: a scenario file is for the built-in node.`
        : `${file} and ${real} cannot be combined: a scenario file is hunted in the simulator. Leave one of them out.`,
    );
  const objectionTo = (name: string): string | null => {
    if (Object.hasOwn(runOptions, name))
      return drawsPlans
        ? null
        : 'works only for real nodes or a defined system; add --environment docker or --system, or leave it out.';
    if (Object.hasOwn({ ...definitionOptions, ...setUpOptions, baseline: true }, name))
      return hasScenarios ? 'works only for a defined system; add --system, or leave it out.' : null;
    if (!hasScenarios) return 'works only for the built-in node; leave it out, or leave out --system.';
    return real === null || Object.hasOwn(paxosRunOptions, name)
      ? null
      : `works only for scenarios in the simulator; leave it out, or leave out ${real}.`;
  };
  for (const option of command.options) {
    const name = option.attributeName();
    const objection = command.getOptionValueSource(name) === 'cli' && !common.includes(name) ? objectionTo(name) : null;
    if (objection !== null) throw new UsageError(`${option.long} ${objection}`);
  }
  return drawsPlans;
}

/** @throws UsageError */
function isReal(environment: string): boolean {
  return !traitsOf(oneOf('--environment', environment, environmentNames)).isVirtual;
}
