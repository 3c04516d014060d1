import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { readSteps, runFiles } from '#harness/stored';
import { contradictionsIn, sizesText } from '#nemesis';
import { buildStores } from './build-stores.ts';

const program = join(import.meta.dirname, '../../../bin/ballotproof.mjs');

describe('a run through a whole change', { tags: ['simulator', 'cc'] }, () => {
  const folder = suiteFolder('ballotproof-whole-change-');
  beforeAll(() => buildStores(folder));

  async function changed(
    definition: string,
    bug: string,
    quorums: string,
    changeTo: string,
    nemesis = 'quorum-change',
  ) {
    const system = `--system ./${definition}.yaml --set bug=${bug} --quorums ${quorums} --change-to ${changeTo}`;
    const run = `run register --environment sim --nemesis ${nemesis} --nemesis-interval 4 --time-limit 4 --rate 10 --seed 1`;
    const words = `${run} ${system} --json`.split(' ');
    const { stdout } = await execa(process.execPath, [program, ...words], { cwd: folder, reject: false });
    const { verdict, directory } = JSON.parse(stdout) as Readonly<{ verdict: string; directory: string }>;
    return { verdict, steps: await readSteps(runFiles(resolve(folder, directory))) };
  }

  test.each([
    ['registers', 'quorum-change'],
    ['log', 'quorum-change'],
    ['log', 'quorum-change:calm'],
  ])('measures the sizes of %s after %s, and reads the old keys', async (definition, nemesis) => {
    const { verdict, steps } = await changed(definition, 'none', '5/3/3', '5/4/3', nemesis);
    expect([verdict, steps.map(sizesText)]).toEqual(['valid', ['L=4, R=3', 'L=3, R=3']]);
    for (const { oldKeys } of steps) expect([oldKeys.due > 0, oldKeys.read]).toEqual([true, oldKeys.due]);
  });

  test('sees that nodes keep their first phase-1 quorum', async () => {
    const { steps } = await changed('registers', 'sizes-on-disk', '5/3/3', '5/4/3');
    expect(steps.flatMap(contradictionsIn)).toContainEqual(expect.objectContaining({ hasWorked: true }));
  });

  test('without faults, sees that a leader keeps its classic quorum until the next election', async () => {
    const { steps } = await changed('log', 'sizes-at-next-election', '5/4/2', '5/4/3', 'quorum-change:calm');
    expect(steps.flatMap(contradictionsIn)[0]).toMatchObject({ phase: 'classic', hasWorked: true });
  });

  test('loses old keys if nodes only claim to catch up', async () => {
    const { verdict, steps } = await changed('no-log', 'none', '3/2/2', '5/3/3');
    expect([verdict, steps.some(({ oldKeys }) => oldKeys.lost > 0)]).toEqual(['invalid', true]);
  });

  test.each([
    ['registers', 'skips-unchanged-values', '3/2/2', '5/3/3'],
    ['registers', 'counts-removed-members', '4/3/3', '3/2/2'],
    ['log', 'writes-to-replaced-file', '5/3/3', '5/4/3'],
  ])('loses a write on %s with the flaw %s', async (definition, bug, quorums, changeTo) => {
    expect((await changed(definition, bug, quorums, changeTo)).verdict).toBe('invalid');
  });

  test('does not pass if the nodes cannot go back', async () => {
    const { verdict, steps } = await changed('log', 'no-way-back', '5/3/3', '5/4/3');
    expect(verdict).not.toBe('valid');
    expect(steps.at(-1)).toMatchObject({ isBack: true, failure: { isOutage: true } });
  });
});
