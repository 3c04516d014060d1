import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { programFunctions } from '#simulator';
import { programs } from '../cluster/simulated/testing/simulate.ts';
import { programBlocks } from './program-blocks.ts';
import { SourceLines } from './source-lines.ts';
import { coveredRun } from './testing/covered-run.ts';

describe('the lines of C and C++', { tags: ['simulator', 'python3', 'cc', 'c++'] }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-lines-'));
  /** The paths in `line` are relative, as in most builds. */
  const built = (line: string, input = ''): string => {
    const [compiler = '', ...args] = line.split(' ');
    const program = join(folder, line.replaceAll(/\W/g, '').slice(0, 40));
    execFileSync(compiler, ['-o', program, ...args], { cwd: programs, input });
    return program;
  };
  const blocksOf = (program: string) => programBlocks(program, new AbortController().signal);

  beforeAll(() => void vi.stubEnv('XDG_CACHE_HOME', folder));
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  test.each(['-gdwarf-5 -fPIE -pie', '-gdwarf-4 -fno-PIE -no-pie'])(
    'have the overloads of a header, with %s',
    async (flags) => {
      const { text, lcov, marks } = await coveredRun(built(`c++ ${flags} covered-cpp/main.cpp`));
      expect(marks).toEqual([
        'ledger.h never 0',
        'ledger.h never 0',
        'ledger.h runs 1',
        'ledger.h runs 1',
        'main.cpp never 0',
        'main.cpp runs 1',
        'main.cpp runs 1',
      ]);
      expect(lcov.match(/^FNDA:.*/gm)?.toSorted()).toEqual([
        'FNDA:0,core::Ledger::add@13',
        'FNDA:1,core::Ledger::add@8',
        'FNDA:1,main',
      ]);
      expect(text).not.toContain('Not counted');
    },
  );

  test('are the same in each version of DWARF, and if they are compressed', async () => {
    const usual = await blocksOf(built('c++ -gdwarf-5 covered-cpp/main.cpp'));
    for (const flags of [
      '-gdwarf-2',
      '-gdwarf-5 -gz=zlib',
      '-gdwarf-4 -gz=zlib-gnu',
      '-g -Wl,--compress-debug-sections=zstd',
    ])
      expect(await blocksOf(built(`c++ ${flags} covered-cpp/main.cpp`)), flags).toEqual(usual);
  });

  test('of C are the same with and without PIE', async () => {
    const withPie = await coveredRun(built('cc -g -fPIE -pie -pthread covered.c'));
    expect(withPie.text).toContain('Never ran: never_called');
    expect((await coveredRun(built('cc -g -fno-PIE -no-pie -pthread covered.c'))).lcov).toBe(withPie.lcov);
  });

  test('give no line to a function without debug information', async () => {
    const object = built('cc -O0 -c -x c -', 'int replicate(void) { return 0; }');
    const path = built(`cc -O0 -g -pthread covered.c ${object}`);
    const lines = new SourceLines();
    await lines.option({ kind: 'program', name: 'store', path, file: path }, new AbortController().signal);
    const { functions } = programFunctions(path);
    const lineOf = (name: string) => lines.at('store', (functions.find((one) => one.name === name)?.address ?? 0) + 4);
    expect([lineOf('main')?.file, lineOf('replicate')]).toEqual([join(programs, 'covered.c'), null]);
  });

  test('are listed for an experiment although the one that began the list was aborted', async () => {
    const path = built('cc -O0 -g -pthread covered.c');
    const lines = new SourceLines();
    const program = { kind: 'program', name: 'store', path, file: path } as const;
    await Promise.all([
      lines.option({ ...program, path: `${path}-of-ended-process` }, AbortSignal.abort()),
      lines.option(program, new AbortController().signal),
    ]);
    const main = programFunctions(path).functions.find(({ name }) => name === 'main');
    expect(lines.at('store', (main?.address ?? 0) + 4)?.file).toBe(join(programs, 'covered.c'));
  });

  test('name the code that is not counted', async () => {
    const library = built('cc -shared -fPIC -Wl,-soname,libwire.so.2 -x c -', 'int encode(void) { return 0; }');
    const object = built('cc -c -x c -', 'int encode(void); int replicate(void) { return encode(); }');
    const program = built(`cc -g -pthread covered.c ${object} ${library}`);
    expect((await blocksOf(program)).leftOut).toEqual([
      '1 function without debug information (replicate)',
      '1 shared library (libwire.so.2)',
    ]);
  });
});
