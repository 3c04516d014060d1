import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { keepScripts } from '#harness/cluster/testing';
import { places } from '#simulator';
import { definitionPlace, findDefinition, simulatedPlace } from './definition-place.ts';
import { runFiles } from './run-store.ts';

let folder = '';
beforeEach(() => {
  folder = realpathSync(testFolder('ballotproof-place-'));
});

function write(path: string, text = 'process: ./server'): string {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text, { mode: 0o644 });
  return join(folder, path);
}

test('the project is the repository of a definition, or that of the run that is repeated', () => {
  const file = write('app/tests/kv.yaml');
  write('app/.git', '');
  expect(definitionPlace(file)).toEqual({ project: join(folder, 'app'), definition: 'tests/kv.yaml' });
  expect(definitionPlace(file, 'kv.yaml')).toEqual({ project: join(folder, 'app/tests'), definition: 'kv.yaml' });
});

test('a definition that has moved is looked for above the run, at its old place, and in the run', () => {
  const record = { version: 1, definition: 'tests/moved.yaml', folders: { project: join(folder, 'old') } };
  const files = runFiles(dirname(write('new/artifacts/run/simulation.json', JSON.stringify(record))));
  write('new/artifacts/run/definition.yaml');
  write('new/artifacts/tests/moved.yaml', 'process: ./another');
  for (const project of ['new/artifacts/run/project', 'old', 'new']) {
    const before = findDefinition(files, 'moved.yaml');
    expect(before === null).toBe(project.endsWith('project'));
    const path = write(`${project}/tests/moved.yaml`);
    expect(findDefinition(files, 'moved.yaml')).toBe(path);
  }
});

test.each([
  ['server.py', 'token = next_token()', true],
  ['start', '#!/bin/sh\nexec server --password "$PASSWORD"', true],
  ['server.py', 'check("a declared secret")', false],
  ['server.py', 'DB_PASSWORD = "hunter2"', false],
  ['start.sh', 'export API_TOKEN=abcdef', false],
  ['client.js', 'connect("amqp://admin:hunter2@n1")', false],
  ['key.pem', 'anything', false],
  ['../library.py', '', false],
  ['large.py', '#'.repeat(2 ** 20), false],
])(
  'the scripts of a run that has read %s (case %#) are kept only if they are small and have no secret',
  (name, text, isKept) => {
    const files = runFiles(join(folder, 'run'));
    const place = { project: join(folder, 'app'), definition: 'kv.yaml' };
    write('app/kv.yaml');
    keepScripts(files, place, {
      system: { secrets: { KEY: 'a declared secret' } },
      seen: [join(places.project, name)],
      record: { files: { [write(`app/${name}`, text)]: '' } },
    });
    expect([files.project, join(files.project, name)].map((path) => existsSync(path))).toEqual([isKept, isKept]);
  },
);

test('a bundled system has a project only if it is written in YAML', () => {
  expect(simulatedPlace({ source: 'etcd', isBundled: true })).toBeNull();
  expect(simulatedPlace({ source: 'patroni', isBundled: true })).toEqual({
    project: expect.stringMatching(/systems\/patroni$/),
    definition: 'patroni.yaml',
  });
});

test('a run on real nodes finds a definition that had an absolute path on another machine, also after a change', () => {
  const files = runFiles(dirname(write('app/store/set/1/definition.yaml')));
  const path = write('app/tests/kv.yaml');
  expect(findDefinition(files, '/runner/work/tests/kv.yaml')).toBe(path);
  write('app/tests/kv.yaml', 'process: ./server --sync');
  expect(findDefinition(files, '/runner/work/tests/kv.yaml')).toBeNull();
  expect(findDefinition(files, '/runner/work/tests/kv.yaml', '/runner/work/store/set/1')).toBe(path);
});
