import * as z from 'zod/mini';
import { oneOf, orElse, suggestion, textIn, UsageError } from '#foundation';
import { knownBugOf, knownBugSchema } from '#harness/judge';
import { is, YamlValue } from '#harness/plan';
import type { KnownBug } from '#interfaces';
import { standsFor, suiteWithStandIns } from './adapters/suite-stand-ins.ts';
import { retestCommands } from './subcommand/retest-commands.ts';

/** A suite of tests for one night. */
export type Suite = Readonly<{
  timeLimitMs: number;
  /** Files of passed runs are removed when the runs of the night exceed this size. */
  keepBytes: number;
  tests: readonly SuiteTest[];
  /** Tests that have to fail, because something in them is broken on purpose. */
  controls: readonly SuiteTest[];
  known: readonly KnownBug[];
  /** The file and the line of each command. */
  places: ReadonlyMap<string, string>;
}>;

/** A Ballotproof command. Commands with a greater weight get more time. */
export type SuiteTest = Readonly<{ command: string; weight: number }>;

const combinationsMax = 1000;

const commandLine = is.scalar(
  (given) => {
    const line = given.replace(/^(npx )?ballotproof /, '');
    oneOf('the command', line.split(/\s+/)[0] ?? '', ['run', 'hunt', 'retest']);
    return line;
  },
  { type: 'string', pattern: String.raw`^\s*((npx )?ballotproof )?(run|hunt|retest)(\s|$)` },
);

const testKeys = {
  command: is.required(commandLine, 'A command in which each other key replaces `{KEY}` by each of its values.'),
  weight: is.optional(is.wholeNumber(1, 1000), 'A greater weight gets more time (default: 1).'),
};
const testEntry = is.either(commandLine, z.catchall(z.object(testKeys), is.list(is.text)));

const suiteFile = is.fields({
  tests: is.required(
    is.items(testEntry, 1),
    'Commands of `run`, `hunt` and `retest`, such as `run register --environment sim` or `retest faults/*.yaml`.',
  ),
  controls: is.optional(
    is.items(testEntry),
    'Canaries: tests that must fail, because something in them is broken on purpose.',
  ),
  known: is.optional(
    is.items(knownBugSchema),
    'Findings that do not fail a nightly run, besides those that the definitions list.',
  ),
  'time-limit': is.optional(is.time, 'The total time (default: `15m`).', '`--time-limit` overrides it.'),
  keep: is.optional(
    is.size,
    'The limit for the passed runs of each nightly run (default: `1GB`, which is 10⁹ bytes).',
    'The oldest ones are removed first. Failing runs always stay.',
  ),
  $schema: is.schemaKey,
});

/** The keys of a suite file. `npm run docs:generate` makes schemas/suite.json and their reference from it. */
export const suiteSchema: is.Schema = suiteFile;

/** Reads a suite file. Its commands have stand-ins for their secrets. @throws UsageError with the line */
export function readSuite(path: string): Suite {
  return suiteIn(YamlValue.read(path, storedSuite(path)));
}

/** The text of a suite file as a night stores it, with stand-ins for its secrets. @throws UsageError with the line */
export function storedSuite(path: string): string {
  const text = textIn(path);
  const originals = commandsIn(YamlValue.read(path, text));
  const copy = suiteWithStandIns(
    text,
    originals.map(({ command }) => command),
  );
  const copied = copy === text ? originals : orElse(() => commandsIn(YamlValue.read(path, copy)), []);
  const wrong = originals.find(({ command }, at) => !standsFor(copied[at]?.command ?? '', command));
  if (wrong === undefined) return copy;
  throw wrong.item.error(
    'a secret of this test cannot be kept out of the store. Write __BALLOTPROOF_SET_PASSWORD__ in its place, and put it into the variable BALLOTPROOF_SET_PASSWORD.',
  );
}

function commandsIn(file: YamlValue): readonly Readonly<{ command: string; item: YamlValue }>[] {
  const given = file.parsed(suiteFile);
  return (['tests', 'controls'] as const).flatMap((key) =>
    (given[key] ?? []).flatMap((entry, index) => {
      const item = file.at(key, index);
      return combinations(entry, item).map(({ command }) => ({ command, item }));
    }),
  );
}

function suiteIn(file: YamlValue): Suite {
  const given = file.parsed(suiteFile);
  const testsIn = (key: 'tests' | 'controls'): readonly Readonly<{ test: SuiteTest; place: string }>[] =>
    (given[key] ?? []).flatMap((item, index) =>
      combinations(item, file.at(key, index))
        .flatMap((test) => byFile(test, file.at(key, index)))
        .map((test) => ({ test, place: file.at(key, index).place })),
    );
  const tests = testsIn('tests');
  const controls = testsIn('controls');
  return {
    timeLimitMs: given['time-limit'] ?? 15 * 60_000,
    keepBytes: given.keep ?? 10 ** 9,
    tests: tests.map(({ test }) => test),
    controls: controls.map(({ test }) => test),
    known: (given.known ?? []).map(knownBugOf),
    places: new Map([...controls, ...tests].map(({ test, place }) => [test.command, place])),
  };
}

function byFile(test: SuiteTest, item: YamlValue): readonly SuiteTest[] {
  const [, files] = /^retest\b(.*)/s.exec(test.command) ?? [];
  try {
    return files === undefined ? [test] : retestCommands(files).map((command) => ({ ...test, command }));
  } catch (error) {
    throw error instanceof UsageError ? item.error(error.message) : error;
  }
}

/** One test for each combination of the values of the placeholders. */
function combinations(given: z.output<typeof testEntry>, item: YamlValue): readonly SuiteTest[] {
  if (typeof given === 'string') return [{ command: given, weight: 1 }];
  const { command, weight = 1, ...values } = given;
  let texts: readonly string[] = [command];
  for (const [name, words] of Object.entries(values)) {
    const placeholder = `{${name}}`;
    const value = item.at(name);
    if (!texts[0]?.includes(placeholder)) {
      const known = ['weight', ...(command.match(/(?<=\{)[\w-]+(?=\})/g) ?? [])];
      throw value.error(`the command has no ${placeholder}; ${suggestion(name, known)}`);
    }
    if (words.length === 0)
      throw value.error(`"${name}" has no values, so this test would never run; add one, or remove the test.`);
    texts = texts.flatMap((line) => words.map((word) => line.replaceAll(placeholder, () => word)));
    if (texts.length > combinationsMax) throw value.error(`there are more than ${combinationsMax} combinations.`);
  }
  const left = /\{[\w-]+\}/.exec(texts[0] ?? '')?.[0];
  if (left !== undefined)
    throw item.error(`${left} has no values; add a line such as "${left.slice(1, -1)}: [one, other]".`);
  return texts.map((line) => ({ command: line, weight }));
}
