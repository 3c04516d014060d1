import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { programFunctions } from '#simulator';
import { programs } from '../cluster/simulated/testing/simulate.ts';
import { coveredRun } from './testing/covered-run.ts';

describe('a Go program', { tags: ['simulator', 'python3', 'go'], timeout: 300_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-go-'));

  beforeAll(() => void vi.stubEnv('XDG_CACHE_HOME', folder));
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  test.each([
    { mode: 'exe', hasC: false },
    { mode: 'exe', hasC: true },
    { mode: 'pie', hasC: false },
    { mode: 'pie', hasC: true },
  ])('has its lines and functions as $mode, with cgo: $hasC, also stripped', async ({ mode, hasC }) => {
    const [program, stripped] = [join(folder, `${mode}-${hasC}`), join(folder, `${mode}-${hasC}-stripped`)];
    execFileSync('go', ['build', '-buildvcs=false', `-buildmode=${mode}`, '-o', program], {
      cwd: join(programs, 'covered-go'),
      env: { GOPATH: folder, ...process.env, CGO_ENABLED: hasC ? '1' : '0' },
    });
    execFileSync('strip', ['-o', stripped, program]);

    const { text, lcov, marks } = await coveredRun(stripped);
    expect(marks).toEqual([
      'kind_string.go runs 1',
      'main.go never 0',
      'main.go never 0',
      'main.go runs 1',
      'main.go runs 1',
      'main.go runs 1',
    ]);
    expect(text).toContain(`Not counted: ${hasC ? 'its code in C; ' : ''}1 generated file (wire.pb.go).`);
    expect((await coveredRun(program)).lcov).toBe(lcov);

    // Faults find their places in these. The symbols come from the linker, and not from Go's table.
    const addresses = (path: string): readonly (number | undefined)[] =>
      ['main.describe', 'main.unused'].map(
        (name) => programFunctions(path).functions.find((one) => one.name === name)?.address,
      );
    expect(addresses(program)).not.toContain(undefined);
    expect(addresses(stripped)).toEqual(addresses(program));
  });
});
