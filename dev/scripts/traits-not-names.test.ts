import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
/** In `checker`, "process" is a field of a history. */
const folders = 'api,cli,cluster-node,definitions,harness,interfaces,nemesis,rollout,simulator,systems,workloads';
const sources = globSync(`{${folders}}/**/*.ts`, { cwd: root, exclude: ['**/*.test.ts', '**/testing/**'] }).map(
  (path) => ({ path, lines: readFileSync(join(root, path), 'utf8').split('\n') }),
);

/** Matches a comparison with `value`, a `case`, a search for it, and a search in a list that has it. */
function comparisonWith(value: string): string {
  return `[=!]== ${value}|${value} [=!]==|case ${value}|(includes|runsIn)\\(${value}\\)|${value}.*\\]\\)?\\.(includes|has)\\(`;
}

const environmentQuestion = new RegExp(
  `${comparisonWith("'(docker|process|sim)'")}|\\[[\\w.]*environment(\\.name)?\\]|\\bsim: ['{[\\d]`,
);
const builtInQuestion = new RegExp(
  `${comparisonWith("('paxos'|paxos(\\.name)?\\b)")}|'system' in (?!value)|(?<!isBuiltIn: \\w+\\.)\\bisBuiltIn\\b(?!: |')|options\\.system [=!]== undefined`,
);

function placesOf(question: RegExp): readonly string[] {
  return sources.flatMap(({ path, lines }) =>
    lines.flatMap((line) => (!/^\s*(\/?\*|\/\/)/.test(line) && question.test(line) ? [`${path}: ${line.trim()}`] : [])),
  );
}

test('outside the environments, code asks "traitsOf" and compares no name of an environment', () => {
  const allowed = /^harness\/(cluster\/(?!injectors|remote)|plan\/environment-traits\.ts)/;
  expect(placesOf(environmentQuestion).filter((place) => !allowed.test(place))).toEqual([]);
});

test('only the lookups by name and the reader of stored plans ask whether a system is the built-in node', () => {
  expect(placesOf(builtInQuestion).toSorted()).toEqual([
    expect.stringMatching(/^cli\/named-system\.ts: /),
    expect.stringMatching(/^systems\/defined-run\.ts: /),
    expect.stringMatching(/^systems\/load-definition\.ts: /),
  ]);
});

test.each([
  [`plan.environment !== 'sim'`, environmentQuestion],
  [`case 'docker':`, environmentQuestion],
  [`['docker', 'process'].includes(name)`, environmentQuestion],
  [`system.runsIn('docker')`, environmentQuestion],
  ['places[plan.environment]', environmentQuestion],
  [`system.name === 'paxos'`, builtInQuestion],
  ['source !== paxos.name', builtInQuestion],
  [`!('system' in plan)`, builtInQuestion],
  ['isBuiltIn ? one : other', builtInQuestion],
])('%s counts as a question for a name', (line, question) => {
  expect(line).toMatch(question);
});
