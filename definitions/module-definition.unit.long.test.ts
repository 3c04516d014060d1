import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';

const folder = suiteFolder('ballotproof-module-');

const rest = 'nodes: 3, ready: async () => true, workloads: { register: () => ({ perform: async () => null }) }';
const sound = `import { DefiniteFailure, defineSystem } from 'ballotproof/system';
export default defineSystem({ dockerfile: './built', alarms: [new DefiniteFailure('x').name], ${rest} });`;

/** Definition files, each with a fragment of the expected result. */
const cases = {
  'sound.ts': [sound, `"dockerfile":"${join(folder, 'built')}"`],
  'sound.mjs': [sound, '"alarms":["DefiniteFailure"]'],
  'unknown-key.mjs': [
    `export default { comand: '', image: 'x', ${rest} };`,
    'unknown key "comand"; did you mean "command"',
  ],
  'port.mjs': [`export default { port: 80, image: 'x', ${rest} };`, '"port" exists only in YAML'],
  'files.mjs': [`export default { files: {}, image: 'x', ${rest} };`, '"files" has to be a function, such as'],
  'agree.mjs': [
    `export default { agreeSeconds: 'soon', image: 'x', ${rest} };`,
    'agreeSeconds takes a number of seconds',
  ],
  'nothing.mjs': ['export const a = 1;', 'nothing.mjs: it has to export its definition'],
  'no-image.mjs': [`export default { ${rest} };`, 'the image is missing'],
  'throws.mjs': ['\nthrow new Error("no driver");', 'throws.mjs:2: no driver'],
  'no-javascript.mjs': ['\n\nconst = 3;', 'no-javascript.mjs:3: Unexpected token'],
} as const;

/** The test runner has its own loader, so the definitions are loaded by plain Node, all in one process. */
const loader = `
const { loadDefinition } = await import(process.argv[1]);
const outcomes = await Promise.all(process.argv.slice(2).map((path) =>
  loadDefinition(path).then(({ definition }) => JSON.stringify(definition), ({ code, message }) => code + ' ' + message)));
console.log(JSON.stringify(outcomes));`;

let outcomes: readonly string[] = [];
beforeAll(() => {
  const paths = Object.entries(cases).map(([name, [text]]) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  });
  const file = join(import.meta.dirname, '../systems/load-definition.ts');
  const args = ['--input-type=module', '-e', loader, file, ...paths];
  outcomes = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', stdio: 'pipe' })) as string[];
});

test.each(Object.entries(cases).map(([name, [, expected]], place) => [name, expected, place] as const))(
  'the definition in %s: %s',
  (name, expected, place) => {
    expect(outcomes[place]).toContain(expected);
    expect(outcomes[place]).toMatch(name.startsWith('sound') ? /^\{/ : /^USAGE [^\n]*$/);
  },
);
