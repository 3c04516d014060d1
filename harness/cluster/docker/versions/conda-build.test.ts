import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { ContextFile } from '../build-image.ts';
import { condaBuild } from './conda-build.ts';

const offered = ['9.6', '12.2', '12.3', '12.30', '13.2', '14.0rc1', '18.6'].map((version) => ({ version }));
const micromamba = `#!/bin/sh
PATH=/usr/bin:/bin
[ "$1" = search ] && exec echo '${JSON.stringify({ result: { pkgs: offered } })}'
echo "$*" >"$(dirname "$0")/call"
umask 077
mkdir -p "$5/bin" "$5/include" && cd "$5" && touch bin/db include/db.h && chmod u+x bin/db && ln -s db bin/alias`;

async function install(version: string, { hasMicromamba = true } = {}) {
  const folder = testFolder('stand-in-micromamba-');
  if (hasMicromamba) writeFileSync(join(folder, 'micromamba'), micromamba, { mode: 0o755 });
  vi.stubEnv('PATH', folder);
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  const files: ContextFile[] = [];
  const problem = await condaBuild({
    packages: ['db'],
    version,
    base: 'base',
    architecture: 'arm64',
    signal: new AbortController().signal,
    build: async (given) => {
      for await (const file of given) files.push(file);
      return null;
    },
  });
  return { problem, files, call: () => readFileSync(join(folder, 'call'), 'utf8') };
}

test.each([
  ['12.3', '12.3'],
  ['12', '12.30'],
])('version %s installs %s from conda-forge alone, and the image names it', async (asked, exact) => {
  const { problem, files, call } = await install(asked);
  expect(problem).toBeNull();
  expect(call()).toContain(`db==${exact} --override-channels --channel conda-forge --platform linux-aarch64`);
  expect(files[0]?.content.toString()).toContain(`'db ${exact} from conda-forge'`);
});

test('the image gets programs for all users, with their links, and the installation is removed', async () => {
  const { files, call } = await install('13.2');
  const named = Object.fromEntries(files.map((file) => [file.name, file]));
  expect(named).toMatchObject({ 'conda/bin/db': { mode: 0o755 }, 'conda/bin/alias': { linkname: 'db' } });
  expect(named).not.toHaveProperty(['conda/include/db.h']);
  expect(existsSync(call().split(' ')[4] ?? '/')).toBe(false);
});

test('a missing version is not replaced by another one', async () => {
  expect(await install('12.4')).toMatchObject({
    problem: expect.stringMatching(/12.2, 12.3, 12.30, 13.2$/),
    files: [],
  });
});

test('without micromamba, the reason says how to get it', async () => {
  expect((await install('12.3', { hasMicromamba: false })).problem).toMatch(/"micromamba".*install it: https:/);
});
