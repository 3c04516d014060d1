import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { composeText } from './compose-text.ts';
import { type ProjectSource, readProject, type UserProject } from './read-project.ts';

let folder = '';

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

function read(names: readonly string[], more: Omit<ProjectSource, 'compose'> = {}): Promise<UserProject> {
  return readProject({ compose: names.map((name) => join(folder, name)), ...more }, {});
}

async function started(...args: Parameters<typeof read>): Promise<readonly string[]> {
  return Object.keys((await read(...args)).file.services).toSorted();
}

function service(name: string): string {
  return `services: { ${name}: { image: kv } }`;
}

describe('Compose reads', { tags: ['docker', 'compose'] }, () => {
  beforeEach(() => {
    folder = testFolder('read-project-');
    for (const variable of ['COMPOSE_FILE', 'COMPOSE_PROFILES']) vi.stubEnv(variable, undefined);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
  });

  test('the override file only beside a single file with a default name', async () => {
    write({ 'compose.yaml': service('a'), 'compose.override.yml': service('b'), 'big.yml': service('c') });
    expect(await started(['compose.yaml'])).toEqual(['a', 'b']);
    expect(await started(['compose.yaml'], { isList: true })).toEqual(['a']);
    expect(await started(['compose.yaml', 'big.yml'])).toEqual(['a', 'c']);
    expect(await started(['big.yml'])).toEqual(['c']);
    write({ 'docker-compose.override.yml': service('d') });
    await expect(read(['compose.yaml'])).rejects.toThrow('has several override files');
    write({ '.env': 'COMPOSE_FILE=compose.yaml:big.yml\n' });
    expect(await started(['compose.yaml'])).toEqual(['a', 'c']);
  });

  test('the name of the project, and paths from its folder, in every version', async () => {
    write({ 'c.yml': 'name: shop # ours\nservices: { a: { image: kv, env_file: [a.env] } }', 'a.env': 'A=b\n' });
    expect((await read(['c.yml'])).file).toMatchObject({ name: 'shop', services: { a: { environment: { A: 'b' } } } });
  });

  test('profiles from the definition, else from the environment, else from .env', async () => {
    const services = ['a', 'b', 'c'].map((name) => `${name}: { image: kv, profiles: [with-${name}] }`);
    write({ 'c.yml': `services: { ${services.join(', ')} }` });
    const { file, disabled } = await read(['c.yml']);
    expect([file.services, Object.keys(disabled).toSorted()]).toEqual([{}, ['a', 'b', 'c']]);
    await expect(read(['c.yml'], { profiles: ['wiht-a'] })).rejects.toThrow('did you mean "with-a"?');
    write({ '.env': 'COMPOSE_PROFILES=with-a\n' });
    expect(await started(['c.yml'])).toEqual(['a']);
    vi.stubEnv('COMPOSE_PROFILES', 'with-b,with-c');
    expect(await started(['c.yml'])).toEqual(['b', 'c']);
    expect(await started(['c.yml'], { profiles: ['with-c'] })).toEqual(['c']);
  });

  test('the same values from the file of a run as from the files of the user', async () => {
    const texts = ['1_000', 'no', '2030-05-06', '1e3', '0o17', '089', '1.10', '12:30', '~', 'é😀\u007f', "it's"];
    const quoted = Object.fromEntries(texts.map((text, index) => [`V${index}`, text]));
    write({
      'c.yml': `services:
  a:
    extends: { file: base/base.yml, service: base }
    environment: { PRICE: '$$5 $\${X}', FILLED: '\${FROM_DOT_ENV}' }`,
      'base/base.yml': composeText({ services: { base: { image: 'kv', env_file: 'kv.env', environment: quoted } } }),
      'base/kv.env': 'FROM_FILE=on\n',
      '.env': "FROM_DOT_ENV='pa$word'\n",
    });
    const expected = { ...quoted, PRICE: '$5 ${X}', FILLED: 'pa$word', FROM_FILE: 'on' };
    const { services } = (await read(['c.yml'])).file;
    expect(services['a']?.['environment']).toEqual(expected);
    write({ 'run.json': composeText({ services }) });
    expect((await read(['run.json'])).file.services['a']?.['environment']).toEqual(expected);
  });
});
