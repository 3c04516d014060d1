import { type Command, CommanderError } from 'commander';
import { type HuntOptions, planHunt } from '#cluster-node/simulator';
import { commandWords, errorLine, exitStatus, NoRoute, UsageError } from '#foundation';
import { environmentNamed, faultsOfPlan, moveEarlyToSimulate } from '#harness/cluster';
import type { Suite, SuiteTest } from '#harness/nightly';
import { asksForVirtualTime, type PlannedTest, type RunPlan, traitsOf } from '#harness/plan';
import { huntTrials, type Trial } from '#harness/search';
import { needsLook, openTestFiles } from '#systems';
import { sayFirst } from './built-in-notice.ts';
import { lookPlace } from './look-place.ts';
import { commandLine, usageLine } from './main.ts';
import { choosesBuiltIn, namedSystem } from './named-system.ts';
import { errorStatus } from './print-error.ts';
import { planRuns, type RunCommandOptions } from './run.ts';
import { isSystemHunt } from './search/hunt-kind.ts';
import { baselineOf, fixedOf, planSystemHunt, type SystemHuntOptions } from './search/hunt-system.ts';
import { askedRetest, type RetestOptions } from './search/retest.ts';
import { moveIfSimulated } from './search/retest-files.ts';

/**
 * Parses and plans every command of a suite, as `planRuns` does. `ownTests`: the tests of this shard. `trials`: if workers run
 * the night, it gets those of each command. It announces tests of the built-in node.
 * @throws UsageError with the line of the first wrong command
 */
export async function refuseWrongCommands(
  { controls, tests, places }: Suite,
  ownTests: readonly SuiteTest[],
  trials?: Map<string, readonly Trial[]>,
): Promise<void> {
  const own = new Set([...controls, ...ownTests].map((test) => test.command));
  const builtIn = new Set<string>();
  for (const command of new Set([...controls, ...tests].map((test) => test.command))) {
    const objection = await objectionTo(command, async (parsed) => {
      await plan(parsed, own.has(command));
      trials?.set(command, await trialsOf(parsed));
      if (parsed.name() !== 'retest' && choosesBuiltIn(parsed.opts())) builtIn.add(command);
    });
    if (objection !== null) throw new UsageError(`${places.get(command)}: "${command}": ${objection}`);
  }
  const count = ownTests.filter(({ command }) => builtIn.has(command)).length;
  if (count > 0)
    sayFirst(
      `Testing the built-in node in ${count} of ${ownTests.length} tests. To test your own system, add --system FILE to them.`,
    );
}

/** Parses a command of a suite, and gives it to `check`. Null: neither has found a wrong usage. */
export async function objectionTo(command: string, check: (parsed: Command) => Promise<void>): Promise<string | null> {
  const silent = { writeOut: () => undefined };
  const program = commandLine(() => undefined).configureOutput(silent);
  program.hook('preSubcommand', (_program, named) => void named.configureOutput(silent).action(() => check(named)));
  try {
    await program.parseAsync([...commandWords(command)], { from: 'user' });
    return null;
  } catch (error) {
    if (error instanceof NoRoute) throw error; // the whole night starts again in a container
    if (error instanceof CommanderError) return error.exitCode === 0 ? 'it only prints a text.' : usageLine(error);
    // Other errors, such as a Docker engine that does not answer, fail only their own test.
    return errorStatus(error) === exitStatus.usage ? errorLine(error) : null;
  }
}

/** The night gives each command its seed. The machine of another shard may have other secrets, programs and rights. */
async function plan(command: Command, runsHere: boolean): Promise<void> {
  const [argument] = command.args;
  if (command.name() === 'retest') {
    askedRetest(command.opts<RetestOptions>());
    if (!runsHere) return;
    const given = command.opts<RetestOptions>();
    return moveIfSimulated(await openTestFiles(command.args, given, lookPlace(given)));
  }
  if (command.name() === 'hunt') {
    if (!isSystemHunt(command, argument)) planHunt(argument, { ...command.opts<HuntOptions>(), seed: '1' });
    else if (runsHere) {
      const options = command.opts<SystemHuntOptions>();
      await planSystemHunt({ ...options, seed: '1' });
      // A night that cannot move into a container still runs its other tests.
      if (asksForVirtualTime(options)) await moveEarlyToSimulate();
    }
    return;
  }
  const options = command.opts<RunCommandOptions>();
  const { system, environment } = options;
  if (!runsHere && !choosesBuiltIn(options)) return;
  // A stack that does not start fails only its own tests.
  if (await needsLook(system)) return asksForVirtualTime(options) ? moveEarlyToSimulate() : undefined;
  const [first] = await planRuns(argument, { ...options, seed: '1' });
  if (first === undefined || environment === undefined) return;
  // A simulator has the same faults on every machine. A container engine that is down fails only its own tests.
  const { isVirtual, hasContainers } = traitsOf(environment);
  if (isVirtual || (runsHere && !hasContainers))
    await environmentNamed(environment, faultsOfPlan(first.plan), first.profile);
}

/** None for the built-in node, which needs no file of this machine. @throws UsageError if a worker cannot run it */
async function trialsOf(command: Command): Promise<readonly Trial[]> {
  const options = command.opts<RunCommandOptions & SystemHuntOptions>();
  const { environment, system: source } = options;
  const traits = environment === undefined ? null : traitsOf(environment);
  if (command.name() === 'retest') throw new UsageError('workers cannot run regression tests; run them without --on.');
  if (options.on !== undefined) throw new UsageError('a worker cannot start workers; leave out --on.');
  if (options.antithesis !== undefined) throw new UsageError('workers cannot run an Antithesis set-up.');
  if (choosesBuiltIn(options) && traits?.hasContainers !== true) return [];
  if (traits?.isVirtual !== true) throw new UsageError('workers run this only with --environment sim.');
  const [run] = command.name() === 'run' ? await planRuns(command.args[0], { ...options, seed: '1' }) : [];
  const fixed = { ...fixedOf(options), ...(run !== undefined && { workload: run.plan.workload }) };
  const ofSeed = async ({ seed }: RunPlan): Promise<PlannedTest | undefined> =>
    (await planRuns(command.args[0], { ...options, seed: String(seed), testCount: '1' }))[0];
  return huntTrials(await namedSystem(source).load(), fixed, {
    planner: run && ofSeed,
    baseline: await baselineOf(options),
  });
}
