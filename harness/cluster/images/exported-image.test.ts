import { hash } from 'node:crypto';
import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { constants, gzipSync, zstdCompressSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { ImageSource } from '#interfaces';
import { contextDigest } from './context-digest.ts';
import { exportedImage } from './exported-image.ts';
import { noteSource, saveImage, type UnpackedImage } from './image-cache.ts';
import { architectures, type Entry, ociArchive, type Packing, tarOf } from './testing/archives.ts';

let folder = '';
beforeEach(() => {
  folder = testFolder('ballotproof-images-');
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  vi.stubEnv('DOCKER_HOST', `unix://${folder}/no-engine`);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

const { signal } = new AbortController();

function exported(source: ImageSource, pinned?: string): Promise<UnpackedImage> {
  return exportedImage(source, {
    system: 'kv',
    store: join(folder, 'store'),
    pinned,
    announce: () => undefined,
    signal,
  });
}

async function fromArchive(archive: Promise<Buffer>): Promise<UnpackedImage> {
  writeFileSync(join(folder, 'image.tar'), await archive);
  return exported({ name: join(folder, 'image.tar') });
}

const namesIn = (root: string): readonly string[] =>
  readdirSync(root, { recursive: true, encoding: 'utf8' }).toSorted();

test('later layers replace and hide the files of earlier ones', async () => {
  const lower: readonly Entry[] = ['gone/file', 'emptied/old', 'emptied/inner/old', 'replaced', 'kept'].map((name) => ({
    name,
    text: 'old',
  }));
  const upper: readonly Entry[] = [
    { name: '.wh.gone' },
    { name: 'emptied/inner/new' },
    { name: 'emptied/.wh..wh..opq' },
    { name: 'replaced', text: 'new', mode: 0o4111 },
    { name: 'twin', type: 'link', linkname: 'replaced' },
  ];
  const config = { config: { Env: ['A=b=c'], Cmd: ['serve'], ExposedPorts: { '53/udp': {}, '80/tcp': {} } } };
  const { root, settings, hasShell } = await fromArchive(ociArchive(config, [lower, upper]));
  expect(namesIn(root)).toEqual(['emptied', 'emptied/inner', 'emptied/inner/new', 'kept', 'replaced', 'twin']);
  expect(readFileSync(join(root, 'twin'), 'utf8')).toBe('new');
  expect(lstatSync(join(root, 'replaced'))).toMatchObject({ mode: 0o100711, mtimeMs: 5000 });
  expect([settings.variables['A'], settings.command, settings.ports, hasShell]).toEqual([
    'b=c',
    ['serve'],
    [80],
    false,
  ]);
});

test('no entry reaches a file outside the root', async () => {
  const outside = join(folder, 'outside');
  mkdirSync(outside);
  writeFileSync(join(outside, 'own'), 'mine');
  const entries: readonly Entry[] = [
    { name: 'out', type: 'symlink', linkname: outside },
    { name: 'out/written', text: 'x' },
    { name: 'out/.wh.own' },
    { name: `${'../'.repeat(20)}${outside}/climbed`, text: 'x' },
    { name: '.wh...' },
    { name: 'out/.wh..wh..opq' },
    { name: 'chain', type: 'symlink', linkname: `${'../'.repeat(20)}out` },
    { name: 'chain/own', type: 'symlink', linkname: join(outside, 'absent') },
    { name: 'twin', type: 'link', linkname: 'chain/own' },
    { name: 'twin', text: 'x' },
    { name: 'chain/own', text: 'x' },
  ];
  const { root } = await fromArchive(ociArchive({}, [entries]));
  expect([namesIn(outside), namesIn(root + outside)]).toEqual([['own'], ['climbed', 'own', 'written']]);
  await expect(
    fromArchive(ociArchive({}, [[{ name: 'twin', type: 'link', linkname: join(outside, 'own') }]])),
  ).rejects.toThrow('ENOENT');
  expect(readFileSync(join(outside, 'own'), 'utf8')).toBe('mine');
});

test.each<[string, () => Promise<Buffer>, string]>([
  ['a text', async () => Buffer.from('no archive '.repeat(100)), 'is not the archive of one image'],
  ['the files of a container', () => tarOf([{ name: 'bin/sh' }]), 'it has no index.json'],
  ['two images', () => tarOf([{ name: 'manifest.json', text: '[{"Config":"a"},{"Config":"b"}]' }]), 'it has 2 images'],
  ['a layer without a digest', () => ociArchive({ rootfs: {} }, [[]]), 'it has 1 layers, and digests for 0'],
  [
    'another processor',
    () => ociArchive({ architecture: architectures.other }, []),
    `is for linux/${architectures.other}`,
  ],
])('an archive of %s is refused', async (_, archive, sentence) => {
  await expect(fromArchive(archive())).rejects.toThrow(sentence);
});

const mixed = Array.from({ length: 9000 }, (_, index) => hash('sha256', String(index))).join('') + 'x'.repeat(400_000);
const twoFiles: readonly Entry[] = [
  { name: 'first', text: 'a' },
  { name: 'second', text: mixed },
];
const skippable = Buffer.from('5e2a4d1803000000616263', 'hex');
const inTwo = (layer: Buffer, compress: (part: Buffer) => Buffer): readonly Buffer[] =>
  [layer.subarray(0, 1024), layer.subarray(1024)].map((part) => compress(part));
const bare = { params: { [constants.ZSTD_c_checksumFlag]: 1, [constants.ZSTD_c_contentSizeFlag]: 0 } };

test.each<[string, Packing]>([
  ['several gzip members', { compress: (layer) => Buffer.concat(inTwo(layer, gzipSync)) }],
  ['several zstd frames', { compress: (layer) => Buffer.concat(inTwo(layer, zstdCompressSync)) }],
  [
    'skippable frames and checksums',
    {
      compress: (layer) =>
        Buffer.concat([...inTwo(layer, (part) => Buffer.concat([skippable, zstdCompressSync(part, bare)])), skippable]),
    },
  ],
  ['two tags', { listed: [{}, {}] }],
  [
    'builds for other systems and processors',
    {
      listed: [
        { digest: 'sha256:absent', platform: { architecture: architectures.local, os: 'windows' } },
        { platform: { architecture: architectures.local, os: 'linux' } },
        { digest: 'sha256:absent', platform: { architecture: architectures.local, os: 'linux', variant: 'v3' } },
      ],
    },
  ],
])('an archive with %s is read whole', async (_, packing) => {
  const { root } = await fromArchive(ociArchive({}, [twoFiles], packing));
  expect(readFileSync(join(root, 'second'), 'utf8') === mixed).toBe(true);
});

test.each<[string, (layer: Buffer) => Buffer]>([
  ['ends after a file', (layer) => gzipSync(layer.subarray(0, 1024))],
  ['ends within a file', (layer) => zstdCompressSync(layer).subarray(0, 200_000)],
  ['has another byte', (layer) => Buffer.from(layer).fill('b', 512, 513)],
  ['is empty', () => Buffer.alloc(0)],
])('a layer that %s is refused, and is not cached', async (_, compress) => {
  await expect(fromArchive(ociArchive({}, [twoFiles], { compress }))).rejects.toThrow('cannot be unpacked');
  expect(namesIn((await fromArchive(ociArchive({}, [twoFiles]))).root)).toEqual(['first', 'second']);
});

test('without an engine, a copy of the cache serves a build context until that changes, and a stored run also then', async () => {
  const context = join(folder, 'context');
  mkdirSync(join(context, 'logs'), { recursive: true });
  writeFileSync(join(context, 'Dockerfile'), 'FROM scratch');
  writeFileSync(join(context, '.dockerignore'), 'logs');
  const { id } = await saveImage(Readable.from([await ociArchive({}, [[{ name: 'server' }]])]), signal);
  await noteSource(JSON.stringify({ context: await contextDigest(context, { store: '' }) }), id);

  cpSync(join(folder, 'cache'), join(folder, 'other-cache'), { recursive: true });
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'other-cache'));
  cpSync(context, join(folder, 'moved'), { recursive: true });
  writeFileSync(join(folder, 'moved/logs/new'), '');
  const image = await exported({ folder: join(folder, 'moved') });
  expect([image.id, lstatSync(join(image.root, 'server')).mtimeMs]).toEqual([id, 5000]);

  writeFileSync(join(context, 'server.py'), '');
  await expect(exported({ folder: context })).rejects.toThrow(
    'the image of kv has not been exported from these sources',
  );
  expect(await exported({ folder: context }, id)).toEqual(image);
});
