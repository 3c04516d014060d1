import { expect, test, vi } from 'vitest';
import { definedUpgrade } from '../nodes/defined-upgrade.ts';
import { keepsData } from '../nodes/keeps-data.ts';
import { loadText, register } from './testing/load-text.ts';

const container = { name: 'n2', index: 1, address: '198.18.0.11', all: ['n1', 'n2'] };
const local = { ...container, port: 7, peers: { n1: 'h:6' }, data: '/my data', filesFolder: '/my files' };
const both = ['image: kv', 'port: 80', 'data: [/var/kv]', register];

test('a process and a container get their own paths', () => {
  const { process, command, environment, localFiles, files } = loadText([
    ...both,
    'process: kv -c {file:kv.conf}',
    'command: kv -c {file:kv.conf} {data}',
    'environment: { LOG: "{data}/log", CONF: "{file:kv.conf}" }',
    'files:\n  kv.conf: |\n    dir {data}\n    port {port}',
  ]);
  expect(process?.(local, {}, 'first')).toContain("kv -c '/my files/kv.conf'");
  expect(environment?.({}, local)).toEqual({ LOG: '/my data/log', CONF: '/my files/kv.conf' });
  expect(localFiles?.(local, {})).toEqual({ 'kv.conf': 'dir /my data\nport 7\n' });
  expect(command?.(container, {}, 'first')).toBe('kv -c /kv.conf /var/kv');
  expect(environment?.({}, container)).toEqual({ LOG: '/var/kv/log', CONF: '/kv.conf' });
  expect(files?.(container, {})).toEqual({ 'kv.conf': 'dir /var/kv\nport 80\n' });
});

test('files that no text names keep their last newline, and may have a setting "data"', () => {
  const { files, localFiles } = loadText([
    ...both,
    'process: kv',
    'settings: { data: a }',
    'files:\n  /kv: |\n    {data}',
  ]);
  expect([files?.(container, { data: 'b' }), localFiles]).toEqual([{ '/kv': 'b\n' }, undefined]);
});

test.each([
  ['{"port": {port}, "peers": {}}', '{"port": 7, "peers": {}}', null],
  [
    'server { listen {port}; location ~ a{3} {return 200;} }',
    'server { listen 7; location ~ a{3} {return 200;} }',
    null,
  ],
  [String.raw`t = {{port}}, \{port}, \{x}`, 't = {7}, {port}, {x}', null],
  ['listen {prot}', 'listen {prot}', 'kv.yaml:2: the file keeps the unknown placeholder {prot}; did you mean "port"?'],
  ['{prot} {prot} {host}', '{prot} {prot} {host}', 'The file also keeps {host}.'],
  ['{nodes:{index} {host} {port}}', '0 h 6\n1 198.18.0.11 7', null],
  ['{peers:{index} {hots}}', '0 {hots}', 'the file keeps the unknown placeholder {hots}'],
  ['{nodez:{index} @}', '{nodez:1 @}', 'kv.yaml:2: the file keeps the unknown placeholder {nodez}'],
  [String.raw`\{nodes:{index}}`, '{nodes:1}', null],
])('the template %s keeps its own braces', (template, expected, warning) => {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const { localFiles } = loadText(['process: kv {file:a}', 'files: { a: { template: t }, b: { from: t } }', register], {
    t: template,
  });
  expect(localFiles?.(local, {})).toEqual({ a: expected, b: template });
  expect(write.mock.calls).toEqual(warning === null ? [] : [[expect.stringContaining(warning)]]);
});

test.each([
  ['{nodes:{index} @', 'kv.yaml:2: {nodes: is no placeholder'],
  ['{nodes:{peers}}', '{nodes:{peers}} is no placeholder'],
  ['{port|hex}', '{port|hex} is no placeholder'],
])('the template %s is refused, because it begins like a known placeholder', (t, error) => {
  expect(() => loadText(['process: kv {file:a}', 'files: { a: { template: t } }', register], { t })).toThrow(error);
});

test.each(['{port:{node}}', '{prot:{node}}'])('a command with %s is refused', (text) => {
  expect(() => loadText([`process: kv ${text}`, register])).toThrow(`kv.yaml:1: ${text} is no placeholder`);
});

test('a placeholder in a setting gets a warning', () => {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  loadText(['process: kv {log}', 'settings: { log: "{data}/log" }', register]);
  expect(write.mock.calls).toEqual([[expect.stringContaining('kv.yaml:2: the setting keeps the placeholder {data}')]]);
});

test('a file can give a process its data folder, and the setting of an upgrade', () => {
  const definition = loadText([
    'process: kv {file:a}',
    'files: { a: "{data} {format}" }',
    'settings: { format: 1 }',
    'upgrade: { format: 2 }',
    register,
  ]);
  expect(keepsData(definition, 'program', {})).toBe(true);
  expect(definedUpgrade(definition, { format: '1' }, { form: 'program', isVirtual: true })).not.toBeNull();
});

test.each([
  [['process: kv {file:b}', 'files: { a: x }'], 'unknown placeholder {file:b}; did you mean "file:a"?'],
  [['process: kv {file:../a}', 'files: { ../a: x }'], 'kv.yaml:2: "../a" cannot be the name of a file'],
  [['process: kv {file:a}', 'files: { a: {} }'], 'either "from" or "template"'],
  [['process: kv {file:a}', 'files: { a: { template: none } }'], 'none cannot be read as text'],
  [['image: kv', 'port: 80', 'environment: { A: "{data}" }'], '{data} is the first folder of "data"'],
  [
    ['process: kv {x}', 'versions: { debian: kv }', 'settings: { version: 1 }'],
    String.raw`data, version, occasion. For plain text, write \{x}.`,
  ],
])('%j is refused', (lines, expected) => {
  expect(() => loadText([...lines, register])).toThrow(expected);
});
