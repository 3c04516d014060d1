import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, CommanderError } from 'commander';
import { describe, expect, test } from 'vitest';
import { wantedMutants } from '#cluster-node/system';
import { UsageError } from '#foundation';
import { findRun } from '../cluster-node/simulator/commands/hunt/find-run.ts';
import { drawOptions, type ScenarioOptions } from '../cluster-node/simulator/commands/hunt/scenario-options.ts';
import { fileCheckOptions, type HistoryCommandOptions } from './check-history-file.ts';
import { askedScope, type ExploreOptions } from './explore.ts';
import { commandLine } from './main.ts';
import type { MutantsOptions } from './mutants.ts';
import { askedCircumstances } from './quorum/asked-circumstances.ts';
import { askedFile, askedQuorums, askedSystem } from './quorum/asked-system.ts';
import type { BreakOptions } from './quorum/break.ts';
import type { CheckOptions } from './quorum/check.ts';
import type { CompareOptions } from './quorum/compare.ts';
import type { MeasureOptions } from './quorum/measure.ts';
import { planRuns, type RunCommandOptions } from './run.ts';
import { allHelps } from './testing/all-helps.ts';
import { documentedCommands } from './testing/documented-commands.ts';

const root = join(import.meta.dirname, '..');

/**
 * Extra checks after parsing: each builds the plan of its command and starts nothing. Other commands pass if the parser accepts them. The
 * arguments are those of commander's actions.
 */
const plans: Readonly<Record<string, (args: readonly string[], options: never) => unknown>> = {
  // An Antithesis set-up has to start before it can be planned.
  run: ([scenario], { system, ...options }: RunCommandOptions) =>
    options.antithesis ??
    planRuns(scenario, { ...options, ...(system !== undefined && { system: exampleOf(system) }) }),
  check: (_, options: HistoryCommandOptions) => fileCheckOptions(options),
  hunt: (_, options: ScenarioOptions) => drawOptions(options),
  replay: ([run = ''], options: ScenarioOptions) => (/^\d+$/.test(run) ? findRun(run, options) : drawOptions(options)),
  shrink: ([run = ''], options: ScenarioOptions) => (/^\d+$/.test(run) ? findRun(run, options) : drawOptions(options)),
  explore: (_, options: ExploreOptions) => askedScope(options),
  mutants: (_, { only }: MutantsOptions) => wantedMutants(only),
  'quorum check': ([file], options: CheckOptions) => {
    const asked = askedQuorums(askedFile(file, options), options);
    return askedCircumstances(options, 'kind' in asked ? [asked] : asked);
  },
  'quorum compare': ([a, b], options: CompareOptions) =>
    askedCircumstances(options, [askedSystem(a, {}), askedSystem(b, {})]),
  'quorum break': ([file], options: BreakOptions) =>
    options.schedule ?? options.upTo ?? askedSystem(askedFile(file, options), options),
  'quorum change': ([asked]) => askedSystem(asked, {}),
  'quorum measure': ([file], options: MeasureOptions) => askedSystem(askedFile(file, options), options),
};

/**
 * User definitions are taken from `examples/systems`. One stands in for the module, which needs current bundles, for definitions whose
 * plan needs Docker, and for the one that the tutorial writes. The long tests run the real ones.
 */
function exampleOf(system: string): string {
  const file = system.replace(
    /^\.\/(?:kv\.yaml|my-kv(?:\.mjs|-compose\.yaml|-running\.yaml))$/,
    './my-kv-workloads.yaml',
  );
  return file.startsWith('./') ? join(root, 'examples/systems', file) : system;
}

/** Null when `ballotproof` accepts the command line and can plan it, else its error. */
async function refusal(argv: readonly string[]): Promise<string | null> {
  try {
    await parse(argv, replaceAction);
    return null;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return null; // --help
    if (isNameOnly(argv) && !(error instanceof CommanderError && error.code === 'commander.unknownCommand'))
      return null;
    if (error instanceof CommanderError || error instanceof UsageError) return error.message;
    throw error;
  }
}

/** Whether a text only mentions a command, such as `ballotproof quorum check`. Such a command only has to exist. */
function isNameOnly(argv: readonly string[]): boolean {
  return argv.length <= 2 && argv.every((word) => /^[a-z]+$/.test(word));
}

/** Parses a command line. `prepare` receives each command that the line may name, after its options are added. */
async function parse(argv: readonly string[], prepare: (command: Command) => void): Promise<void> {
  const silent = { writeOut: () => undefined };
  const prepareAll = (command: Command): void => {
    prepare(command.configureOutput(silent));
    command.commands.forEach(prepareAll);
  };
  const program = commandLine(() => undefined).configureOutput(silent);
  program.hook('preSubcommand', (_program, named) => prepareAll(named));
  await program.parseAsync([...argv], { from: 'user' });
}

function replaceAction(command: Command): void {
  const isOnlyGroup = command.commands.length > 0 && command.registeredArguments.length === 0;
  if (isOnlyGroup) return;
  command.action(async () => {
    await plans[nameOf(command)]?.(command.args, command.opts<never>());
  });
}

/** Such as `quorum check`; empty for the program itself. */
function nameOf(command: Command): string {
  return command.parent === null ? '' : `${nameOf(command.parent)} ${command.name()}`.trimStart();
}

const documents = globSync(['*.md', 'docs/**/*.md', 'examples/**/*.md', 'systems/**/*.md', 'testdata/**/*.md'], {
  cwd: root,
});
const commands = [
  ...documents.toSorted().flatMap((file) => documentedCommands(file, readFileSync(join(root, file), 'utf8'))),
  ...(await allHelps()).flatMap(({ name, full }) => documentedCommands(`ballotproof ${name} --help-all`, full)),
];

describe('a documented command line is accepted, or rejected if its comment says so', () => {
  test.each(commands.map((command) => [`${command.file}:${command.line}`, command.argv.join(' '), command] as const))(
    '%s: ballotproof %s',
    async (_place, _text, { argv, isRefused }) => {
      const message = await refusal(argv);
      if (isRefused) expect(message).not.toBeNull();
      else expect(message).toBeNull();
    },
  );

  test('and the repository files it names exist', () => {
    const files = commands.flatMap(({ file, line, argv }) =>
      argv.filter((word) => /^(?:examples|testdata)\//.test(word)).map((path) => ({ place: `${file}:${line}`, path })),
    );
    expect(files.length).toBeGreaterThan(5);
    expect(files.filter(({ path }) => globSync(path, { cwd: root }).length === 0)).toEqual([]);
  });
});

test('command lines are found in code blocks and in sentences', () => {
  const text = [
    'Call `npx ballotproof clean`, or `ballotproof list`; `npm test` is something else.',
    'npx ballotproof check a.edn --initial \'{"x": 1}\'   # what "it" says',
    '$ ballotproof quorum check 10/8/3/6   # refused',
    'npm start -- --seed 7 > out.txt',
    'Example: ballotproof doctor',
  ];
  expect(
    documentedCommands('a.md', text.join('\n')).map(({ line, argv, isRefused }) => [line, argv, isRefused]),
  ).toEqual([
    [1, ['clean'], false],
    [1, ['list'], false],
    [2, ['check', 'a.edn', '--initial', '{"x": 1}'], false],
    [3, ['quorum', 'check', '10/8/3/6'], true],
    [4, ['run', 'register', '--seed', '7'], false],
    [5, ['doctor'], false],
  ]);
});

test('detects commands that "ballotproof" rejects: unknown command or option, invalid value, unsafe quorums', async () => {
  expect(await refusal(['rnu'])).toContain('unknown command');
  expect(await refusal(['quorum', 'chek'])).toContain('unknown command');
  expect(await refusal(['run', '--sed', '7'])).toContain('unknown option');
  expect(await refusal(['run', 'register', '--nemesis', 'kil'])).toContain('did you mean "kill"');
  expect(await refusal(['run', '--nodes', '10', '--phase1', '8', '--classic', '3', '--fast', '6'])).toContain(
    'L + 2F > 2N',
  );
  expect(await refusal(['run', '--nodes', '5'])).toBeNull();
});

test('package.json, the help and the README describe the product in the same words', () => {
  const description = commandLine(() => undefined).description();
  expect(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))).toMatchObject({ description });
  expect(readFileSync(join(root, 'README.md'), 'utf8').split('\n')[2]).toBe(description);
});
