import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { SystemDefinition } from '../definition.ts';
import { type Launch, sharedLaunch } from './shared-launch.ts';

/** A project whose service `api` has this line, beside a folder of that name. */
function project(line: string): Launch & Readonly<{ sources: string }> {
  const folder = realpathSync(testFolder('ballotproof-shared-launch-'));
  const [compose, sources] = [join(folder, 'compose.yaml'), join(folder, 'api')];
  mkdirSync(sources);
  writeFileSync(compose, `services:\n  api:\n    ${line}\n`);
  const definition: Partial<SystemDefinition> = { compose };
  const source = join(folder, 'kv.yaml');
  return { source, definition: definition as SystemDefinition, form: 'image', settings: {}, image: null, sources };
}

test('services that differ only in the names of their images start alike, and name no folder', () => {
  expect(sharedLaunch(project('image: kv:a'), project('image: kv:b'))).toEqual({
    paths: [[], []],
    hasSameImageNames: false,
  });
  expect(sharedLaunch(project('command: serve --sync'), project('command: serve'))).toBeNull();
});

test('a service that is built names its own folder', () => {
  const [now, old] = [project('build: api'), project('build: api')];
  expect(sharedLaunch(now, old)?.paths[1]).toContain(old.sources);
});

test.each([
  ['volumes: [./api:/data]', false],
  ['volumes: [./api:/app]\n    command: serve --data /app', false],
  ['volumes: [./api:/app]\n    command: python /app/pkg/server.py', true],
  ['volumes: [./api:/app]\n    command: python -m pkg.server', true],
  ['volumes: [./api:/app]\n    command: npm start', false],
  ['volumes: [./api:/app]\n    entrypoint: [python, pkg/server.py]', true],
  ['volumes: [./api:/app]\n    command: serve --root .', false],
  ['volumes: [./api:/app] # make sure that it exists', false],
  ['volumes: [./api:/app]\n    healthcheck: { test: [CMD, /app/pkg/server.py] }', false],
  ['build: { context: ./api }', true],
])('a service with "%s" runs the code of its folder: %s', (line, answer) => {
  const [now, old] = [project(line), project(line)];
  for (const { sources } of [now, old]) {
    mkdirSync(join(sources, 'pkg'));
    writeFileSync(join(sources, 'pkg/server.py'), '');
  }
  expect(sharedLaunch(now, old)?.paths[1].includes(old.sources)).toBe(answer);
});
