import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { tarOf } from '#harness/cluster/testing';
import { definitionIn } from './definition-file.ts';
import { systemVersion } from './system-version.ts';

test('the build of a Compose file follows the programs of its named images and its sources', {
  tags: ['docker', 'compose'],
}, async () => {
  const image = `ballotproof-test:${randomUUID()}`;
  const remove = (): Promise<unknown> => execa('docker', ['rmi', image], { reject: false });
  onTestFinished(async () => void (await remove()));
  // As on a fresh runner, the image gets a new id, and its files get new times.
  const replaceImage = async (program: string): Promise<void> => {
    await remove();
    const input = await tarOf([
      { name: 'db.war', mode: 0o644, text: program, mtime: new Date() },
      { name: 'var/log/install.json', text: randomUUID() },
    ]);
    await execa('docker', ['import', '-', image], { input });
  };
  const buildWith = async (server: string): Promise<unknown> => {
    const folder = testFolder('build-');
    const files = {
      'shop.yaml': 'compose: compose.yaml\nport: 80\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }',
      'compose.yaml': `services: { db: { image: "${image}" }, app: { build: . } }`,
      Dockerfile: 'FROM scratch\nCOPY . /',
      'server.py': server,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const source = join(folder, 'shop.yaml');
    const loaded = { name: 'shop', source, definition: await definitionIn(source) };
    return (await systemVersion(loaded, { settings: {}, image: null, runsImage: true, secrets: {} })).build;
  };
  expect(await buildWith('bug')).toBeUndefined();
  await replaceImage('one');
  const [first, fixed] = [await buildWith('bug'), await buildWith('fix')];
  await replaceImage('one');
  expect(await buildWith('bug')).toBe(first);
  await replaceImage('two');
  expect(new Set([undefined, first, fixed, await buildWith('bug')]).size).toBe(4);
});
