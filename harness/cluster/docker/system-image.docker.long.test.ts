import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ImageSource } from '#interfaces';
import { buildImage, imageId } from './build-image.ts';
import { engineOrThrow } from './engine.ts';
import type { HeldImage } from './held-image.ts';
import { ensureNodeImage } from './node-image.ts';
import { systemImage } from './system-image.ts';
import { removeBuilds } from './testing/remove-builds.ts';

const label = `ballotproof.test=system-image-${process.pid}`;
const app = `ballotproof-test-app:${process.pid}`;
let folder = '';
let announced: string[] = [];

async function image(source: ImageSource = { folder }): Promise<HeldImage> {
  const request = {
    system: 'kv',
    source,
    store: join(folder, 'store'),
    announce: (line: string) => void announced.push(line),
  };
  return systemImage(await engineOrThrow(), request, new AbortController().signal);
}

async function printed({ id }: HeldImage, script: string): Promise<string> {
  const args = ['run', '--rm', '--network', 'none', id, 'sh', '-c', script];
  return (await promisify(execFile)('docker', args, { timeout: 60_000 })).stdout.trim();
}

async function buildApp(release: string): Promise<void> {
  const engine = await engineOrThrow();
  const content = Buffer.from(`FROM ${await ensureNodeImage(engine)}\nLABEL ${label}\nENV RELEASE=${release}\n`);
  expect(await buildImage(engine.docker, [{ name: 'Dockerfile', content }], { t: app })).toBeNull();
}

describe('the image of a Dockerfile', { tags: ['docker'] }, () => {
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'system-image-'));
    announced = [];
    await ensureNodeImage(await engineOrThrow());
  });
  afterEach(async () => {
    rmSync(folder, { recursive: true, force: true });
    await removeBuilds((await engineOrThrow()).docker, label);
  });

  test('has the links and empty folders of its context, and no ignored files', async () => {
    writeFileSync(join(folder, 'Dockerfile'), `ARG BASE\nFROM $BASE\nLABEL ${label}\nCOPY . /app\n`);
    writeFileSync(join(folder, '.dockerignore'), '[Dd]ockerfile\n.dockerignore\nstore\n');
    for (const name of ['empty', 'store']) mkdirSync(join(folder, name));
    symlinkSync('empty', join(folder, 'link'));
    await using built = await image();
    expect(await printed(built, 'ls -AF /app')).toBe('empty/\nlink@');
    expect(announced).toEqual(['building the image of kv ...']);
  });

  test('follows its base, while an earlier run keeps its own image until it ends', async () => {
    const { docker } = await engineOrThrow();
    writeFileSync(join(folder, 'Dockerfile'), `FROM ${app}\n`);
    await buildApp('old');
    await using earlier = await image();
    await using named = await image({ name: app });
    await buildApp('new');
    await using later = await image();
    const releases = await Promise.all([earlier, named, later].map((each) => printed(each, 'echo $RELEASE')));
    expect(releases).toEqual(['old', 'old', 'new']);
    expect(announced).toContainEqual(expect.stringContaining('Add store to'));

    for (const each of [earlier, later]) await each[Symbol.asyncDispose]();
    expect([await imageId(docker, earlier.id), await imageId(docker, later.id)]).toEqual([null, later.id]);
  });

  test('that cannot be built is reported with the output of the failed step', async () => {
    writeFileSync(join(folder, 'Dockerfile'), 'ARG BASE\nFROM $BASE\nRUN echo no $((6 * 7)); exit 3\n');
    await expect(image()).rejects.toThrow(/^the image of kv could not be built: .*no 42.*code: 3.*$/);
  });
});
