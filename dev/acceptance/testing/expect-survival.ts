import { expect } from 'vitest';
import { isShort } from './acceptance-test.ts';
import { expectResults, runRegister } from './ballotproof.ts';
import type { Shell } from './shell.ts';

export type SafeSetting = Readonly<{ options: string; hasFastRounds: boolean; okMin: number }>;

/** Five safe settings, each with the number of operations that must succeed in a minute. */
export const safeSettings: readonly SafeSetting[] = [
  {
    options: '--nodes 5 --protocol fast-flexible --phase1 3 --classic 3 --fast 4',
    hasFastRounds: true,
    okMin: 5_000,
  },
  { options: '--nodes 5 --protocol classic --phase1 3 --classic 3', hasFastRounds: false, okMin: 2_500 },
  { options: '--nodes 4 --protocol flexible --phase1 3 --classic 2', hasFastRounds: false, okMin: 2_500 },
  { options: '--nodes 4 --protocol fast --phase1 3 --classic 3 --fast 3', hasFastRounds: true, okMin: 2_500 },
  {
    options: '--nodes 10 --protocol fast-flexible --phase1 8 --classic 3 --fast 7',
    hasFastRounds: true,
    okMin: 2_500,
  },
];

export type Disturbance = Readonly<{ environment: string; kinds: readonly string[] }>;

/** Checks that a run is valid, and that each kind of fault and each path of the protocol was seen. */
export async function expectSurvival(
  shell: Shell,
  { options, hasFastRounds, okMin }: SafeSetting,
  { environment, kinds }: Disturbance,
): Promise<void> {
  const [timeLimit, interval] = isShort ? [6 * kinds.length + 2, 6] : [60, 10];
  const nemesis = `--nemesis ${kinds.join(',')} --nemesis-interval ${interval}`;
  const load = `--rate 200 --time-limit ${timeLimit} --seed 7`;
  const run = await runRegister(shell, `${options} ${nemesis} ${load}`, environment);
  const { verdict, sentence, facts } = expectResults(run);
  const { ops, windows, protocol } = facts;
  expect.soft([verdict, run.status], sentence).toEqual(['valid', 0]);
  expect.soft(ops.ok, 'ok operations').toBeGreaterThan((okMin * timeLimit) / 60);
  const effective = windows.filter(({ outcome }) => outcome === 'effective');
  expect
    .soft(
      effective.map(({ kind }) => kind),
      'kinds of fault that were proved effective',
    )
    .toEqual(expect.arrayContaining([...kinds]));
  if (!hasFastRounds) return;
  expect.soft(protocol.fast, 'fast decisions').toBeGreaterThan(0);
  expect.soft(protocol.collisions, 'collisions').toBeGreaterThan(0);
  expect.soft(protocol.recoveries, 'recoveries').toBeGreaterThan(0);
}
