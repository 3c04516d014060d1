import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { loadDefinition } from '#systems';
import { planRuns } from './run.ts';
import {
  definitionKind,
  documentedDefinitions,
  exampleSystems,
  makeExampleProject,
  manual,
} from './testing/documented-definitions.ts';
import { lacks } from './testing/lacks.ts';

// documented-definitions.long.test.ts starts the complete definitions.

const definitions = [...manual].flatMap(([page, content]) => documentedDefinitions(page, content));
const complete = definitions.filter(({ isComplete }) => isComplete);
const fragments = definitions.filter(({ isComplete }) => !isComplete);
const shipped = (name: string): string => readFileSync(join(exampleSystems, name), 'utf8');
const shippedDefinitions = readdirSync(exampleSystems).filter(
  (name) => extname(name) !== '' && definitionKind(extname(name).slice(1), shipped(name)) !== null,
);

const bases = ['my-kv.yaml', 'my-kv-process.yaml', 'my-kv-client.yaml', 'my-kv-compose.yaml'];

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-fragments-'));
  makeExampleProject(folder);
  if (lacks('openssl')) return;
  mkdirSync(join(folder, 'certs'));
  for (const name of ['ca', 'client', 'n1', 'n2', 'n3']) {
    const request = `req -x509 -newkey ed25519 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.pem`;
    execFileSync('openssl', request.split(' '), { cwd: join(folder, 'certs'), stdio: 'ignore' });
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => void vi.unstubAllEnvs());

test.each(complete)('$place: a complete definition is followed by its command, and is shown as shipped', (shown) => {
  const { file, text } = shown;
  expect(file, 'the next code block needs "npx ballotproof run … --system ./FILE"').not.toBeNull();
  const isShipped = existsSync(join(exampleSystems, file ?? ''));
  expect(text).toBe(isShipped ? shipped(file ?? '') : text);
});

test('the manual shows each definition of examples/systems', () => {
  expect(shippedDefinitions).toContain('my-kv.yaml');
  expect(complete.map(({ file }) => file)).toEqual(expect.arrayContaining(shippedDefinitions));
});

/** Plans a run of a new definition. Returns the error; null: there is none. */
async function refusal(name: string, text: string, scenario?: string, nemesis = 'kill'): Promise<string | null> {
  const system = join(folder, name);
  writeFileSync(system, text);
  const options = { system, nemesis, testCount: '1', store: join(folder, 'store') };
  const canPlan = !(['docker', 'compose'].some(lacks) && /^compose:/m.test(text)); // Compose tells the names of the nodes
  return (canPlan ? planRuns(scenario, options) : loadDefinition(system)).then(() => null, String);
}

test.each(fragments.filter(({ format }) => format === 'data'))(
  '$place: a YAML fragment can be added to one of the examples, and a run is planned',
  { tags: ['openssl'] },
  async ({ text }) => {
    const fragment = parse(text, { merge: true }) as Readonly<{ secrets?: readonly string[] }>;
    for (const name of fragment.secrets ?? []) vi.stubEnv(name, 'a secret of the test');
    const refusals: (string | null)[] = [];
    for (const base of bases) {
      if (refusals.includes(null)) break;
      refusals.push(await refusal(base, stringify({ ...(parse(shipped(base)) as object), ...fragment })));
    }
    expect(refusals, refusals.join('\n')).toContain(null);
  },
);

test.each(fragments.filter(({ format }) => format === 'module'))(
  '$place: a fault or a workload can be added to a module, and a run with it is planned',
  async ({ text, place }) => {
    const [, name, kind] = /const (\w+) = define(Fault|Workload)\(/.exec(text) ?? [];
    const own = kind === 'Fault' ? `customFaults: { own: ${name} }` : `customWorkloads: { own: ${name} }`;
    const sources = join(import.meta.dirname, '../definitions/index.ts'); // the bundles may be stale
    const module = `${text.replace('ballotproof/system', sources)}
      const client = () => ({ perform: async () => null });
      const workloads = { ${kind === 'Fault' ? 'register' : 'own'}: client };
      export default { dockerfile: './my-kv', nodes: 3, ready: async () => true, workloads, ${own} };`;
    const run = kind === 'Fault' ? (['register', 'own'] as const) : (['own', 'kill'] as const);
    expect(await refusal(`${place.replaceAll(/\W/g, '-')}.mts`, module, ...run)).toBeNull();
  },
);

test('definitions and their commands are found, and other code blocks are left out', () => {
  const block = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;
  const command = block('', 'npx ballotproof run --system ./a.yaml');
  const page = [
    block('yaml', 'process: a\nclient: b'),
    command,
    block('json', '{\n  "image": "a",\n  "client": "b"\n}'),
    '## The command of another section',
    command,
    block('yaml', 'fail: [400]').replaceAll(/^/gm, '  '),
    block('js', "import { defineSystem } from 'ballotproof/system';\nexport default defineSystem({});"),
    block('yaml', 'tests: [hunt]'),
    block('yaml', 'services:\n  a: { image: b }'),
    block('json', '{ "nodes": 3 }'),
  ];
  const found = documentedDefinitions('a.md', page.join('\n'));
  expect(found.map(({ place, isComplete, file }) => [place, isComplete, file])).toEqual([
    ['a.md:1', true, 'a.yaml'],
    ['a.md:8', true, null],
    ['a.md:18', false, null],
    ['a.md:21', true, null],
  ]);
});
