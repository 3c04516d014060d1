import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '../docker/engine.ts';
import { StandInEngine } from '../docker/testing/stand-in-engine.ts';
import { archiveIdentity, imageIdentity } from './image-identity.ts';
import { ociArchive } from './testing/archives.ts';

const counts = (path: string): boolean => path === '/server';

async function identityOf({ program = 'one', command = 'serve', at = 0, password = 'hunter2' }): Promise<string> {
  const path = join(testFolder('identity-'), 'image.tar');
  const config = { created: at, config: { Cmd: [command, password], Labels: { at } } };
  const files = [
    { name: 'server', text: `${program} ${password}`, mtime: new Date(at) },
    { name: 'built-at', text: String(at) },
  ];
  writeFileSync(path, await ociArchive(config, [files]));
  return archiveIdentity(path, { counts, secrets: { PASSWORD: password } });
}

test('the identity of an image follows its programs and its command, but no time, label or secret', async () => {
  const first = await identityOf({});
  expect(await identityOf({ at: 9000, password: 'letmein' })).toBe(first);
  expect(new Set([first, await identityOf({ program: 'two' }), await identityOf({ command: 'idle' })]).size).toBe(3);
});

test('a pulled image is known by its id, and is not read', async () => {
  const body = { Id: 'sha256:7', RepoDigests: ['db@sha256:8'], Metadata: { LastTagTime: '0001-01-01T00:00:00Z' } };
  await using _engine = await StandInEngine.start({ 'GET /images/*/json': () => ({ body }) });
  expect(await imageIdentity(await engineOrThrow(), 'db', { counts, secrets: {} })).toBe('sha256:7');
});
