import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { withoutStandIns } from '#foundation';
import { testFolder } from '#foundation/testing';
import { readSuite, type Suite, storedSuite } from './suite.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('suite-');
});

function read(text: string): Suite {
  const path = join(directory, 'nightly.yaml');
  writeFileSync(path, text);
  return readSuite(path);
}

test('a suite lists commands, and expands each combination of values into one', () => {
  const suite = read(`
time-limit: 2h
keep: 500MB
controls: [run register --reads local]
tests:
  - npx ballotproof hunt --seeds 100
  - command: run {workload} --environment {environment}
    workload: [register, append]
    environment: [sim, process]
    weight: 3
known:
  - { fingerprint: 4a62415555d7, ticket: ABC-12, until: 2027-01-31 }
`);
  expect(suite).toEqual({
    timeLimitMs: 7_200_000,
    keepBytes: 5e8,
    places: expect.any(Map),
    controls: [{ command: 'run register --reads local', weight: 1 }],
    tests: [
      { command: 'hunt --seeds 100', weight: 1 },
      { command: 'run register --environment sim', weight: 3 },
      { command: 'run register --environment process', weight: 3 },
      { command: 'run append --environment sim', weight: 3 },
      { command: 'run append --environment process', weight: 3 },
    ],
    known: [{ fingerprint: '4a62415555d7', ticket: 'ABC-12', until: '2027-01-31' }],
  });
});

test.each([
  ['time-limit: 15', 'nightly.yaml:1: "tests" is missing'],
  ['tests: [run register]\ntime-limit: 15', 'nightly.yaml:2: time-limit takes a time such as 90s, 15m or 2h, not "15"'],
  ['tests: run register', '"tests" has to be a list'],
  ['tests: [rum register]', 'did you mean "run"?'],
  ['tests:\n  - command: run {what}', '{what} has no values'],
  ['tests:\n  - command: run register\n    what: [a]', 'nightly.yaml:3: the command has no {what}'],
  ['tests: [run register]\nknown: [{ ticket: A }]', '"fingerprint" is missing'],
  ['tests: [run register]\nknown: [{ fingerprint: a, until: soon }]', '"soon" is not a date'],
  ['tests: [hunt]\nknown: [{ fingerprint: a, until: 2027-13-01 }]', 'nightly.yaml:2: "2027-13-01" is not a date'],
  ['tests: [hunt]\nknown: [{ fingerprint: a, until: 2027-02-29 }]', 'nightly.yaml:2: "2027-02-29" is not a date'],
  ['tests:\n  - hunt\n  - command: run {what}\n    what: []', 'nightly.yaml:4: "what" has no values'],
  ['tests: [{ command: hunt, weight: [1, 2] }]', '"weight" takes one value, not a list'],
  ['test: []', 'unknown key "test"; did you mean "tests"?'],
])('an invalid suite is rejected with the line number: %j', (text, why) => {
  expect(() => read(text)).toThrow(why);
  expect(() => read(text)).toThrow(/^[^\n]*$/);
});

function forgetStandIns(): void {
  onTestFinished(() => {
    for (const name of Object.keys(process.env)) if (name.startsWith('BALLOTPROOF_SET_')) delete process.env[name];
  });
}

test('the commands and the copy of a suite have stand-ins for secrets, whose values the commands inherit', () => {
  forgetStandIns();
  const text = `tests:
  - run register --set 'password=open sesame' --set mode=fast
  - { command: "hunt --set=password={word}", word: [first-one, second-one] }
`;
  const { tests } = read(text);
  const copy = storedSuite(join(directory, 'nightly.yaml'));
  expect(JSON.stringify([tests, copy])).not.toMatch(/sesame|-one/);
  expect(withoutStandIns(copy, (name) => process.env[name] ?? '')).toBe(text);
  expect(read(copy).tests).toEqual(tests);
});

test.each([String.raw`run --set password=open\$sesame`, '{ command: "run --set password={word}", word: [dragon] }'])(
  'a secret for which no stand-in works is refused: %s',
  (entry) => {
    forgetStandIns();
    expect(() => read(`tests:\n  - ${entry}\n`)).toThrow(/nightly.yaml:2: a secret of this test cannot be kept out/);
  },
);

test('the copy of a suite lacks the secret of a test that is commented out', () => {
  forgetStandIns();
  read('tests:\n  - run register\n  # - run register --set password=open-sesame\n');
  expect(storedSuite(join(directory, 'nightly.yaml'))).not.toContain('sesame');
});
