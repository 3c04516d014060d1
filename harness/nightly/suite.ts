import { readFileSync } from 'node:fs';
import { oneOf, UsageError } from '#foundation';
import { type Fields, YamlValue } from '#systems';

/** A suite of tests for one night. */
export type Suite = Readonly<{
  timeLimitMs: number;
  /** Files of passed runs are removed when the runs of the night exceed this size. */
  keepBytes: number;
  tests: readonly SuiteTest[];
  /** Tests that have to fail, because something in them is broken on purpose. */
  controls: readonly SuiteTest[];
  known: readonly KnownFinding[];
}>;

/** A Ballotproof command. Commands with a greater weight get more time. */
export type SuiteTest = Readonly<{ command: string; weight: number }>;

/** A finding that is being worked on. It does not fail a night before `until`. */
export type KnownFinding = Readonly<{ fingerprint: string; ticket: string; until: string | null }>;

const commands = ['run', 'hunt'] as const;
const keepDefaultBytes = 10 ** 9;
const combinationsMax = 1000;

/** Reads a suite file. @throws UsageError with the line */
export function readSuite(path: string): Suite {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch {
    throw new UsageError(`${path}: there is no such file. docs/nightly.md has an example.`);
  }
  const file = YamlValue.parse(path, text);
  const fields = file.fields(['time-limit', 'keep', 'tests', 'controls', 'known']);
  const tests = testsIn(fields.get('tests'));
  if (tests.length === 0) throw file.error('"tests" is missing: commands such as "- run register --environment sim".');
  return {
    timeLimitMs: fields.get('time-limit')?.durationMs() ?? 15 * 60_000,
    keepBytes: fields.get('keep')?.sizeBytes({ kilobyte: 1000 }) ?? keepDefaultBytes,
    tests,
    controls: testsIn(fields.get('controls')),
    known: (fields.get('known')?.items() ?? []).map(knownFinding),
  };
}

function testsIn(list: YamlValue | undefined): readonly SuiteTest[] {
  return (list?.items() ?? []).flatMap((item) =>
    item.isMap ? combinations(item) : [{ command: commandIn(item), weight: 1 }],
  );
}

/** One test for each combination of the values of the placeholders. */
function combinations(item: YamlValue): readonly SuiteTest[] {
  const entries = item.entries();
  const command = entries.get('command');
  if (command === undefined)
    throw item.error('"command" is missing, such as "command: run register --environment {environment}".');
  const weight = entries.get('weight')?.wholeNumber(1, 1000) ?? 1;
  let texts: readonly string[] = [commandIn(command)];
  for (const [name, value] of entries) {
    if (name === 'command' || name === 'weight') continue;
    const placeholder = `{${name}}`;
    if (!texts[0]?.includes(placeholder)) throw value.error(`the command has no ${placeholder}.`);
    texts = texts.flatMap((text) => value.texts().map((word) => text.replaceAll(placeholder, word)));
    if (texts.length > combinationsMax) throw value.error(`there are more than ${combinationsMax} combinations.`);
  }
  const left = /\{[\w-]+\}/.exec(texts[0] ?? '')?.[0];
  if (left !== undefined)
    throw item.error(`${left} has no values; add a line such as "${left.slice(1, -1)}: [one, other]".`);
  return texts.map((text) => ({ command: text, weight }));
}

function commandIn(value: YamlValue): string {
  const text = value.text().replace(/^(npx )?ballotproof /, '');
  try {
    oneOf('the command', text.split(/\s+/)[0] ?? '', commands);
  } catch (error) {
    throw value.error(error instanceof Error ? error.message : String(error));
  }
  return text;
}

function knownFinding(item: YamlValue): KnownFinding {
  const fields: Fields = item.fields(['fingerprint', 'ticket', 'until']);
  const fingerprint = fields.get('fingerprint');
  if (fingerprint === undefined) throw item.error('"fingerprint" is missing: copy it from the nightly report page.');
  const until = fields.get('until');
  if (until !== undefined && !/^\d{4}-\d{2}-\d{2}$/.test(until.text()))
    throw until.error(`"${until.text()}" is not a date; use the form 2027-01-31.`);
  return { fingerprint: fingerprint.text(), ticket: fields.get('ticket')?.text() ?? '', until: until?.text() ?? null };
}
