import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { UsageError } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { bundledYaml } from '#harness/stored';
import { knownSystems } from '../../systems/known-systems.ts';
import type { SystemDefinition } from '../definition.ts';
import { loadYamlDefinition } from '../yaml/load-yaml-definition.ts';
import { checkedDefinition } from './checked-definition.ts';

const folder = suiteFolder('ballotproof-schema-');

const nothing = async (): Promise<null> => null;
const functions = { image: 'kv', ready: nothing, workloads: { register: () => ({ perform: nothing }) } };
let loads = 0;

function asYaml(keys: object): SystemDefinition {
  const path = join(folder, `kv${++loads}.yaml`);
  writeFileSync(path, stringify({ image: 'kv', port: 80, client: './client {address}', ...keys }));
  return loadYamlDefinition(path);
}

function asModule(keys: object): SystemDefinition {
  return checkedDefinition({ ...functions, ...keys }, `kv${++loads}.mjs`, folder);
}

/** The error and the warnings of `load`, without file and line. */
function linesOf(load: () => unknown): readonly string[] {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const errors: string[] = [];
  try {
    load();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    errors.push(`error: ${error.message}`);
  }
  const lines = [...write.mock.calls.map(([line]) => String(line).trimEnd()), ...errors];
  return lines.map((line) => line.replace(/ \S*kv\d+\.(mjs|yaml:\d+):/, ''));
}

const batch = { settings: { batch: '1' } };

test.each<[object, 'error' | 'warning', string]>([
  [{ nodse: 3 }, 'error', 'unknown key "nodse"; did you mean "nodes"?'],
  [{ hunt: { fault: [] } }, 'error', 'unknown key "fault"; did you mean "faults"?'],
  [{ hunt: ['kill'] }, 'error', '"hunt" has to be an object with the keys settings, faults, onlyWith, without, nodes.'],
  [{ versions: { conad: ['kv'] } }, 'error', 'unknown key "conad"; did you mean "conda"?'],
  [{ claims: { fiel: 'votes' } }, 'error', 'unknown key "fiel"; did you mean "file"?'],
  [{ claims: 'logs' }, 'error', 'claims: "logs" is unknown; did you mean "log"?'],
  [{ changeQuorums: 'rolling' }, 'error', 'did you mean "rolling-restart"?'],
  [{ ports: [] }, 'warning', 'ports'],
  [{ ports: { raft: 70_000 } }, 'error', 'ports.raft has to be a whole number from 1 to 65535, not "70000".'],
  [{ ports: { 'my port': 1 } }, 'error', '"ports.my port" cannot be a name here'],
  [{ nodes: 0 }, 'error', 'nodes has to be a whole number from 1 to 31, not "0".'],
  [{ allowedAlarms: ['/[a/'] }, 'error', '"allowedAlarms" has "/[a/", which is no regular expression'],
  [{ ...batch, hunt: { settings: { bach: ['1'] } } }, 'warning', 'unknown setting "bach"; did you mean "batch"?'],
  [{ ...batch, hunt: { settings: { batch: [] } } }, 'error', '"hunt.settings.batch" is empty'],
  [{ ...batch, choices: { batch: 'number' }, hunt: { settings: { batch: ['many'] } } }, 'error', 'batch=many, which'],
  [{ needs: 'majorty' }, 'warning', 'needs: "majorty" is unknown; did you mean "majority"?'],
  [{ needs: 4 }, 'warning', 'needs has to be a whole number from 1 to 3, not "4".'],
  [{ nodes: 32 }, 'warning', 'from 1 to 31, not "32".'],
  [{ start: 'togther' }, 'warning', 'did you mean "together"?'],
  [{ startSeconds: 'soon' }, 'warning', 'startSeconds takes a number of seconds'],
  [{ promisesRecovery: 'ture' }, 'warning', 'did you mean "true"?'],
  [{ without: ['cass'] }, 'warning', 'without: "cass" is unknown; did you mean "cas"?'],
  [{ load: { rat: 5 } }, 'warning', 'unknown key "rat"; did you mean "rate"?'],
  [{ load: { rate: 'mx' } }, 'warning', 'or "max", not "mx".'],
  [{ load: { lists: { keysInUse: 1, appendsPerKey: 1, microsMax: 1, keys: 'evn' } } }, 'warning', 'mean "even"?'],
  [{ ...batch, choices: { batch: 'numbr' } }, 'warning', 'choices.batch: "numbr" is unknown; did you mean "number"?'],
  [{ ...batch, choices: { bach: 'number' } }, 'warning', 'unknown setting "bach"; did you mean "batch"?'],
  [{ settings: { sync: 'of' }, choices: { sync: ['off', 'always'] } }, 'warning', 'allow; did you mean "off"?'],
  [{ secrets: ['MY TOKEN'] }, 'warning', 'secrets takes names of environment variables'],
  [{ data: { path: '/data' } }, 'warning', '"data" has to be a list.'],
  [{ hunt: { faults: null } }, 'warning', '"hunt.faults" has to be a list.'],
  [{ zones: null }, 'warning', '"zones" has no value'],
  [{ packages: ['kv'] }, 'warning', 'packages and image cannot be combined'],
])('%j gets the same line from YAML and from a module, where it is reported as %s', (keys, inModule, part) => {
  const [line = '', ...more] = linesOf(() => asYaml(keys));
  expect([line, ...more]).toEqual([expect.stringMatching(/^error: [^\n]*$/)]);
  expect(line).toContain(part);
  expect(linesOf(() => asModule(keys))).toEqual([line.replace('error', inModule)]);
});

test('so does the name of a workload', () => {
  const [line = ''] = linesOf(() => asYaml({ workloads: ['regster'] }));
  expect(line).toContain('did you mean "register"?');
  expect(linesOf(() => asModule({ workloads: { regster: nothing } }))).toEqual([line.replace('error', 'warning')]);
});

test.each(['ranges', 'leases'])('a program and a module can have a client for %s', (name) => {
  expect(linesOf(() => asYaml({ workloads: [name] }))).toEqual([]);
  expect(linesOf(() => asModule({ workloads: { [name]: nothing } }))).toEqual([]);
});

test.each([asYaml, asModule])('an alarm that was a text to earlier releases is a warning: %o', (load) => {
  expect(linesOf(() => load({ alarms: ['/[a/'] }))).toEqual([expect.stringMatching(/^warning: "alarms" has/)]);
});

test.each([asYaml, asModule])('both formats read data in the same ways: %o', (load) => {
  const keys = { ...batch, choices: { batch: [1, 64] }, load: { rate: 500 }, data: '/data', startSeconds: '2m' };
  const read = { nodes: 3, choices: { batch: ['1', '64'] }, load: { rate: '500' }, data: ['/data'], startSeconds: 120 };
  expect(load(keys)).toMatchObject(read);
});

test('a module keeps its settings and the wrong values that may have worked', () => {
  const keys = { nodes: 3, needs: 'majorty', startSeconds: 7200, settings: { sync: false } };
  linesOf(() => expect(asModule(keys)).toEqual({ ...functions, ...keys, needs: undefined }));
});

test('a warning is given once, also if a child process loads the definition again', () => {
  const load = (): unknown => checkedDefinition({ ...functions, start: 'x' }, 'twice.mjs', folder);
  expect(linesOf(() => [load(), load()])).toHaveLength(1);
  const inChild = `(await import(process.argv[1])).warnOnce('twice.mjs', process.argv[2])`;
  const saidInChild = (message: string): string =>
    spawnSync(
      process.execPath,
      [
        '--input-type=module',
        '-e',
        inChild,
        join(import.meta.dirname, '../../foundation/adapters/warn-once.ts'),
        message,
      ],
      { encoding: 'utf8', timeout: 120_000 },
    ).stderr;
  expect(saidInChild('start: "x" is unknown; did you mean "together"? Known: together, first-alone.')).toBe('');
  expect(saidInChild('other')).toBe('warning: twice.mjs: other\n');
});

test('a key of the other format is named as such', () => {
  expect(() => asYaml({ progress: 'x' })).toThrow('"progress" exists only in a module');
  expect(() => asModule({ fail: [400] })).toThrow('"fail" exists only in YAML');
});

test('the bundled modules follow the schema', async () => {
  const systems = await Promise.all(
    Object.entries(knownSystems)
      .filter(([name]) => !existsSync(bundledYaml(name)))
      .map(async ([name, load]) => [name, await load()] as const),
  );
  expect(linesOf(() => systems.map(([name, system]) => checkedDefinition(system, name, '.')))).toEqual([]);
});

test('named processes begin in the folder of a module, unless they belong to an image', () => {
  const keys = { process: () => 'kv', processes: { agent: () => 'agent' } };
  const scriptWith = (more: object): string | undefined =>
    asModule({ ...keys, ...more }).processes?.['agent']?.({ name: 'n1', index: 0, all: ['n1'], address: 'n1' }, {});
  expect(scriptWith({ image: undefined })).toContain(folder);
  expect(scriptWith({ command: () => 'kv' })).toBe('agent');
  expect(() => scriptWith({})).toThrow('in an image, "processes" run beside "command"');
});
