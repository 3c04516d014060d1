import { expect, test } from 'vitest';
import { engineOrThrow } from './engine.ts';
import { librariesIn } from './node-for-image.ts';
import { ensureNodeImage } from './node-image.ts';
import { StandInEngine } from './testing/stand-in-engine.ts';

const noImage = { 'GET /images/*/json': () => ({ status: 404, body: { message: 'no such image' } }) };

test.each([
  { field: 'errorDetail', event: { errorDetail: { message: 'no space left on device' } } },
  { field: 'error', event: { error: 'no space left on device' } },
])('a build error in the field $field is reported', async ({ event }) => {
  await using _engine = await StandInEngine.start({
    ...noImage,
    'POST /build': () => ({ lines: [{ stream: 'Step 1/9 : RUN unpack\n' }, { stream: 'unpacking\n' }, event] }),
  });
  await expect(ensureNodeImage(await engineOrThrow())).rejects.toThrow(
    /could not be built on .*: no space left on device \(unpacking\)/,
  );
});

test('a Node that does not start in the image is reported with the cause and a remedy', async () => {
  await using _engine = await StandInEngine.start({
    ...noImage,
    'POST /build': () => ({
      lines: [{ stream: 'node: GLIBC_2.40 not found\n' }, { error: 'The command returned a non-zero code: 86' }],
    }),
  });
  await expect(ensureNodeImage(await engineOrThrow())).rejects.toThrow(
    /^Node .* does not start in .*GLIBC_2.40 not found.*npm install .* node-linux-/,
  );
});

test('the image gets the libraries of Node, except those of glibc', () => {
  const printed = [
    'linux-vdso.so.1 (0x00007ff26a16b000)',
    'libatomic.so.1 => /lib/libatomic.so.1 (0x00007ff26a150000)',
    'libcrypto.so.3 => /my tools/lib/libcrypto.so.3 (0x00007ff26a150000)',
    'libm.so.6 => /lib/libm.so.6 (0x00007ff262d20000)',
    'libc.so.6 => /lib/libc.so.6 (0x00007ff26281e000)',
    'libgone.so.2 => not found',
    '/lib64/ld-linux-x86-64.so.2 (0x00007ff26a16d000)',
  ];
  expect(librariesIn(printed.map((line) => `\t${line}\n`).join(''))).toEqual({
    'libatomic.so.1': '/lib/libatomic.so.1',
    'libcrypto.so.3': '/my tools/lib/libcrypto.so.3',
  });
});
