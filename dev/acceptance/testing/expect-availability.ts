import { expect } from 'vitest';
import type { MeasureResults } from '#rollout';
import { isShort, observe } from './acceptance-test.ts';
import { ballotproof, expectJson } from './ballotproof.ts';
import type { Shell } from './shell.ts';

const systems = ['5/3/3/4', '10/8/3/7', '10/6/5/8', '5/5/1/3', 'examples/grid-2x3.json', 'examples/weights-2-1-1.json'];
const pathsOfEach = 4;
const withinMs = 120_000;

/** Checks that each path makes progress with as many dead nodes as it tolerates, and stops with one more. */
export async function expectAvailability(shell: Shell, environment: string): Promise<void> {
  for (const system of isShort ? systems.slice(0, 1) : systems) {
    const options = ['--environment', environment, '--seed', '7', '--store', shell.storeDirectory, '--json'];
    const measured = await ballotproof(shell, ['quorum', 'measure', system, ...options]);
    const { rows } = expectJson<MeasureResults>(measured);
    for (const { path, killed, predicted, measured: seen } of rows) {
      observe(`${path}, ${killed?.length ?? '?'} dead, ${predicted} predicted: ${seen}`);
    }
    expect.soft(rows, system).toHaveLength(2 * pathsOfEach);
    expect.soft(rows.filter(({ agrees }) => agrees !== true)).toEqual([]);
    expect.soft(measured.status, measured.stderr).toBe(0);
    expect.soft(measured.durationMs).toBeLessThanOrEqual(withinMs);
  }
}
