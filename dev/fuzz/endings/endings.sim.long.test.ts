import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { caseText, drawCase, type EndingCase } from './draw-case.ts';
import { judgeCase } from './judge-case.ts';
import { buildStores } from './testing/build-stores.ts';

const checkout = resolve(import.meta.dirname, '../../..');
const cases = [5, 7, 16, 19, 21, 29, 46, 47, 48, 50, 52, 57, 275].map(drawCase);
/** These commands end by themselves soon after their failure. The others have an hour. */
const mayBeLate = [7, 50];

test('the fixed cases have every command, moment and disturbance', () => {
  const many = Array.from({ length: 1000 }, (_, seed) => drawCase(seed));
  expect(new Set(cases.flatMap(traitsOf))).toEqual(new Set(many.flatMap(traitsOf)));
});

describe('the law holds', { tags: ['simulator', 'cc', 'mount'] }, () => {
  let stores = '';
  beforeAll(async () => {
    // The first command builds the checkout.
    await execa(process.execPath, [join(checkout, 'bin/ballotproof.mjs'), '--version']);
    const built = buildStores();
    stores = built.folder;
    return () => built[Symbol.dispose]();
  });

  test.for(cases.map((one) => [one.seed, caseText(one), one] as const))('seed %i, %s', async ([seed, , one]) => {
    const { breaches, effect } = await judgeCase(seed, { checkout, stores });
    expect(breaches, `Reproduce: npm run fuzz -- endings --seed ${seed} --count 1`).toEqual([]);
    expect(effect).toBeOneOf([
      one.hasBug ? 'at stake' : 'correct store',
      ...(mayBeLate.includes(seed) ? ['too late'] : []),
    ]);
  });
});

function traitsOf({ subject, environment, moment, hasBug, runsOn, steps }: EndingCase): readonly string[] {
  return [
    subject,
    environment,
    moment,
    `bug: ${hasBug}`,
    `runs on: ${runsOn}`,
    `steps: ${steps.length}`,
    ...steps.map(({ disturbance }) => disturbance),
  ];
}
