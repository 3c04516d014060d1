import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { SITE } from '#simulator';
import { type ArchitectureName, toolFor } from '#simulator/testing';
import { architectures } from '#simulator/tracer/architecture';
import { programs } from '../cluster/simulated/testing/simulate.ts';
import { functionSites } from './function-sites.ts';

/** Builds `source` with `command`. The result has the traits of the sites of each function, such as `beforeSync+store afterSync`. */
function sitesOf(
  name: ArchitectureName,
  [tool = '', ...flags]: readonly string[],
  source: string,
): Readonly<Record<string, string>> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-sites-'));
  const options = { cwd: folder.path, encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  execFileSync(tool, [...flags, '-o', 'program', join(programs, source)], options);
  const listing = execFileSync(toolFor(name, 'objdump'), ['-dz', '--no-show-raw-insn', 'program'], options);
  const context = { ...architectures[name], isGo: source.endsWith('.go'), nameAt: () => undefined };
  return Object.fromEntries(
    Array.from(listing.matchAll(/<(?:main\.)?(\w+)>:\n(.*?)\n\n/gs), ([, own = '', body = '']) => {
      const instructions = Array.from(body.matchAll(/(\w+):\t(.*)/g), ([, address = '', text = '']) => ({
        address: Number.parseInt(address, 16),
        text,
      }));
      return [
        own,
        functionSites(instructions, context)
          .map(({ traits }) => traitsText(traits))
          .join(' '),
      ];
    }),
  );
}

function traitsText(traits: number): string {
  return Object.entries(SITE)
    .flatMap(([trait, bit]) => ((traits & bit) === 0 ? [] : trait))
    .join('+');
}

for (const name of ['x64', 'arm64'] as const)
  describe(`the sites on ${name}`, { tags: [`gcc-${name}`] }, () => {
    const atomic = 'beforeSync+store afterSync';

    test('of C are its locks, atomics, calls and uses of shared memory', () => {
      expect(sitesOf(name, [toolFor(name, 'gcc'), '-O2'], 'sites.c')).toMatchObject({
        store: 'store',
        load: 'load',
        compare: 'load',
        add: expect.stringMatching(/^beforeSync(?:\+store)? afterSync$/),
        publish: atomic,
        locked: 'beforeSync afterSync beforeSync afterUnlock',
        release: 'beforeSync',
        call: 'afterCall',
        address: '',
        local: '',
        data: '',
        ...(name === 'arm64' && {
          newer: 'beforeSync+store beforeSync+afterSync+load beforeSync+afterSync+store afterSync',
        }),
      });
    });

    test('of unoptimized C leave out the variables in its frame', () => {
      expect(sitesOf(name, [toolFor(name, 'gcc'), '-O0'], 'sites.c')).toMatchObject({ store: 'store', local: '' });
    });

    test('of Go include channels, and leave out the read of the stack limit', { tags: ['go'] }, () => {
      const go = ['env', `GOARCH=${name === 'x64' ? 'amd64' : name}`, 'go', 'build'];
      expect(sitesOf(name, go, 'sites.go')).toMatchObject({
        store: 'store',
        load: 'load',
        add: expect.stringContaining(atomic),
        send: expect.stringMatching(/^beforeSync afterSync/),
        release: expect.stringMatching(/^beforeSync afterUnlock/),
      });
    });
  });

test('on arm64, no site lies between an exclusive load and its store, or in a constant', () => {
  const code = [
    'ldr\tx27, 18 <f+0x18>',
    'ldaxr\tx0, [x1]',
    'add\tx0, x0, x27',
    'stlxr\tw2, x0, [x1]',
    'cbnz\tw2, 4 <f+0x4>',
    'ret',
  ];
  const instructions = [...code, 'str\tx3, [x4]', '.inst\t0x00012345'].map((text, at) => ({ address: 4 * at, text }));
  const sites = functionSites(instructions, { ...architectures.arm64, isGo: true, nameAt: () => undefined });
  expect(sites.map(({ address }) => address)).toEqual([4, 16]);
});
