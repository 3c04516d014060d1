import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { UsageError, warnOnce } from '#foundation';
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

test.each<[object, string]>([
  [{ nodse: 3 }, 'unknown key "nodse"; did you mean "nodes"?'],
  [{ hunt: { fault: [] } }, 'unknown key "fault"; did you mean "faults"?'],
  [{ hunt: ['kill'] }, '"hunt" has to be an object with the keys settings, faults, onlyWith, without, nodes.'],
  [{ versions: { conad: ['kv'] } }, 'unknown key "conad"; did you mean "conda"?'],
  [{ claims: { fiel: 'votes' } }, 'unknown key "fiel"; did you mean "file"?'],
  [{ claims: 'logs' }, 'claims: "logs" is unknown; did you mean "log"?'],
  [{ changeQuorums: 'rolling' }, 'did you mean "rolling-restart"?'],
  [{ ports: [] }, 'ports'],
  [{ ports: { raft: 70_000 } }, 'ports.raft has to be a whole number from 1 to 65535, not "70000".'],
  [{ ports: { 'my port': 1 } }, '"ports.my port" cannot be a name here'],
  [{ nodes: 0 }, 'nodes has to be a whole number from 1 to 31, not "0".'],
  [{ allowedAlarms: ['/[a/'] }, '"allowedAlarms" has "/[a/", which is no regular expression'],
  [{ ...batch, hunt: { settings: { bach: ['1'] } } }, 'unknown setting "bach"; did you mean "batch"?'],
  [{ ...batch, hunt: { settings: { batch: [] } } }, '"hunt.settings.batch" is empty'],
  [{ ...batch, choices: { batch: 'number' }, hunt: { settings: { batch: ['many'] } } }, 'batch=many, which'],
  [{ needs: 'majorty' }, 'needs: "majorty" is unknown; did you mean "majority"?'],
  [{ needs: 4 }, 'needs has to be a whole number from 1 to 3, not "4".'],
  [{ nodes: 32 }, 'from 1 to 31, not "32".'],
  [{ start: 'togther' }, 'did you mean "together"?'],
  [{ startSeconds: 'soon' }, 'startSeconds takes a number of seconds'],
  [{ promisesRecovery: 'ture' }, 'did you mean "true"?'],
  [{ without: ['cass'] }, 'without: "cass" is unknown; did you mean "cas"?'],
  [{ load: { rat: 5 } }, 'unknown key "rat"; did you mean "rate"?'],
  [{ load: { rate: 'mx' } }, 'or "max", not "mx".'],
  [{ load: { lists: { keysInUse: 1, appendsPerKey: 1, microsMax: 1, keys: 'evn' } } }, 'mean "even"?'],
  [{ ...batch, choices: { batch: 'numbr' } }, 'choices.batch: "numbr" is unknown; did you mean "number"?'],
  [{ ...batch, choices: { bach: 'number' } }, 'unknown setting "bach"; did you mean "batch"?'],
  [{ settings: { sync: 'of' }, choices: { sync: ['off', 'always'] } }, 'allow; did you mean "off"?'],
  [{ secrets: ['MY TOKEN'] }, 'secrets takes names of environment variables'],
  [{ data: { path: '/data' } }, '"data" has to be a list.'],
  [{ hunt: { faults: null } }, '"hunt.faults" has to be a list.'],
  [{ zones: null }, '"zones" has no value'],
  [{ alarms: ['/[a/'] }, '"alarms" has "/[a/", which is no regular expression'],
  [{ profiles: ['a'] }, '"profiles" belong to "compose"'],
  [{ packages: ['kv'] }, 'packages and image cannot be combined'],
])('%j is refused with the same line in YAML and in a module', (keys, part) => {
  const [line = '', ...more] = linesOf(() => asYaml(keys));
  expect([line, ...more]).toEqual([expect.stringMatching(/^error: [^\n]*$/)]);
  expect(line).toContain(part);
  expect(linesOf(() => asModule(keys))).toEqual([line]);
});

test('so does the name of a workload', () => {
  const [line = ''] = linesOf(() => asYaml({ workloads: ['regster'] }));
  expect(line).toContain('did you mean "register"?');
  expect(linesOf(() => asModule({ workloads: { regster: nothing } }))).toEqual([line]);
});

test.each(['ranges', 'leases'])('a program and a module can have a client for %s', (name) => {
  expect(linesOf(() => asYaml({ workloads: [name] }))).toEqual([]);
  expect(linesOf(() => asModule({ workloads: { [name]: nothing } }))).toEqual([]);
});

test('an action cannot have the name of a fault', () => {
  expect(() => asModule({ actions: { recreate: nothing } })).toThrow('"recreate" is already a fault');
});

test.each([asYaml, asModule])('both formats read data in the same ways: %o', (load) => {
  const keys = { ...batch, choices: { batch: [1, 64] }, load: { rate: 500 }, data: '/data', startSeconds: '2m' };
  const read = { nodes: 3, choices: { batch: ['1', '64'] }, load: { rate: '500' }, data: ['/data'], startSeconds: 120 };
  expect(load(keys)).toMatchObject(read);
});

test('a module keeps its settings', () => {
  const keys = { nodes: 3, settings: { sync: false } };
  expect(asModule(keys)).toEqual({ ...functions, ...keys });
});

test('a warning is given once, also in a child process', () => {
  expect(linesOf(() => [warnOnce('twice.mjs', 'same'), warnOnce('twice.mjs', 'same')])).toHaveLength(1);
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
  expect(saidInChild('same')).toBe('');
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
