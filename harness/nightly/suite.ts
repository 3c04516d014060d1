import { oneOf } from '#foundation';
import { type Fields, YamlValue } from '../yaml/yaml-value.ts';

/** A suite of tests for one night. */
export type Suite = Readonly<{
  timeLimitMs: number;
  /** Files of passed runs are removed when the runs of the night exceed this size. */
  keepBytes: number;
  tests: readonly SuiteTest[];
  /** Tests that have to fail, because something in them is broken on purpose. */
  controls: readonly SuiteTest[];
  known: readonly KnownFinding[];
  /** The file and the line of each command. */
  places: ReadonlyMap<string, string>;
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
  const file = YamlValue.read(path);
  const fields = file.fields(['time-limit', 'keep', 'tests', 'controls', 'known']);
  const tests = testsIn(fields.get('tests'));
  const controls = testsIn(fields.get('controls'));
  if (tests.length === 0) throw file.error('"tests" is missing: commands such as "- run register --environment sim".');
  return {
    timeLimitMs: fields.get('time-limit')?.durationMs() ?? 15 * 60_000,
    keepBytes: fields.get('keep')?.sizeBytes({ kilobyte: 1000 }) ?? keepDefaultBytes,
    tests: tests.map(({ test }) => test),
    controls: controls.map(({ test }) => test),
    known: (fields.get('known')?.items() ?? []).map(knownFinding),
    places: new Map([...controls, ...tests].map(({ test, place }) => [test.command, place])),
  };
}

function testsIn(list: YamlValue | undefined): readonly Readonly<{ test: SuiteTest; place: string }>[] {
  return (list?.items() ?? []).flatMap((item) => {
    const tests = item.isMap ? combinations(item) : [{ command: commandIn(item), weight: 1 }];
    return tests.map((test) => ({ test, place: item.place }));
  });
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
    const words = value.texts();
    if (words.length === 0)
      throw value.error(`"${name}" has no values, so this test would never run; add one, or remove the test.`);
    texts = texts.flatMap((text) => words.map((word) => text.replaceAll(placeholder, () => word)));
    if (texts.length > combinationsMax) throw value.error(`there are more than ${combinationsMax} combinations.`);
  }
  const left = /\{[\w-]+\}/.exec(texts[0] ?? '')?.[0];
  if (left !== undefined)
    throw item.error(`${left} has no values; add a line such as "${left.slice(1, -1)}: [one, other]".`);
  return texts.map((text) => ({ command: text, weight }));
}

function commandIn(value: YamlValue): string {
  const text = value.text().replace(/^(npx )?ballotproof /, '');
  value.located(() => oneOf('the command', text.split(/\s+/)[0] ?? '', commands));
  return text;
}

function knownFinding(item: YamlValue): KnownFinding {
  const fields: Fields = item.fields(['fingerprint', 'ticket', 'until']);
  const fingerprint = fields.get('fingerprint');
  if (fingerprint === undefined) throw item.error('"fingerprint" is missing: copy it from the nightly report page.');
  const until = fields.get('until');
  if (until !== undefined && !isDate(until.text()))
    throw until.error(`"${until.text()}" is not a date; write year, month and day, such as 2027-01-31.`);
  return { fingerprint: fingerprint.text(), ticket: fields.get('ticket')?.text() ?? '', until: until?.text() ?? null };
}

function isDate(text: string): boolean {
  const [, year = 0, month = 0, day = 0] = (/^(\d{4})-(\d{2})-(\d{2})$/.exec(text) ?? []).map(Number);
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
  return day >= 1 && day <= days;
}
