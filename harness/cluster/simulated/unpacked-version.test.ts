import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { type UnpackedVersion, unpackedVersion } from './unpacked-version.ts';

const standIns = {
  micromamba: `echo '{"version": "1.0"}'`,
  'apt-get': `
    read -r _ _ _ suite _ <sources.list
    case $suite in bookworm) version=1%3a2.1+ds-1;; trixie) version=3.5.16-4;; *) echo 'E: no route' >&2; exit 100;; esac
    case $5 in --print-uris) echo "'http://deb.debian.org/kv.deb' kv-server_\${version}_amd64.deb 1";; kv-*) : >$5-$suite.deb;; esac`,
  'dpkg-deb': `
    [ $1 = -f ] && exec echo 'adduser, kv-tools (= 3.5.16-4), libc6 (>= 2.34)'
    mkdir -p $3/usr/sbin && : >$3/usr/sbin/$2`,
};

let folder = '';
beforeEach(() => {
  folder = testFolder('unpacked-version-');
  for (const [name, script] of Object.entries(standIns))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  vi.stubEnv('XDG_CACHE_HOME', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

function unpack(version: string, announce: (line: string) => void = () => undefined): Promise<UnpackedVersion> {
  const source = { version, conda: ['kv'], debian: ['kv-server'] };
  return unpackedVersion({ system: 'kv', source, announce, signal: new AbortController().signal });
}

test('a version comes from the release of Debian that has it, with its parts, and only once', async () => {
  const announce = vi.fn<(line: string) => void>();
  const [first, second] = await Promise.all([unpack('3.5', announce), unpack('3.5', announce)]);
  expect([second, await unpack('3.5', announce)]).toEqual([first, first]);
  expect(first.programs.map((path) => readdirSync(path))).toEqual([['kv-server-trixie.deb', 'kv-tools-trixie.deb']]);
  expect(announce.mock.calls.slice(1)).toEqual([['unpacked kv-server 3.5.16 from Debian']]);
  expect([visibleIn(dirname(first.folder)).length, existsSync(join(first.folder, 'apt'))]).toEqual([1, false]);
});

test('a version that nobody has is refused with the offers, and leaves nothing', async () => {
  await expect(unpack('3.5.1')).rejects.toThrow(
    'kv 3.5.1 is not available: the nearest on conda-forge: 1.0; Debian bookworm has 2.1, trixie has 3.5.16, sid cannot be used (E: no route).',
  );
  expect(visibleIn(join(folder, 'ballotproof/versions'))).toEqual([]);
});

function visibleIn(cache: string): readonly string[] {
  return readdirSync(cache).filter((name) => name !== '.in-use');
}
