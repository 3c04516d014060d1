import { expect, test } from 'vitest';
import { fuzzDeciders } from './fuzz-deciders.ts';
import { objectShapes } from './object-shapes.ts';

const seed = Number(process.env['TEST_SEED'] ?? 1);
// Together with the separate register and transaction tests, this makes 100 000 histories per full test run.
const historiesPerFamily = 2_000;

test.each(Object.keys(objectShapes))(
  `every decider agrees with brute force on 2000 small %s histories, from seed ${seed}`,
  (family) => {
    const counts = fuzzDeciders({ seed, count: historiesPerFamily, families: [family] })[family];
    expect(Math.min(counts?.valid ?? 0, counts?.invalid ?? 0)).toBeGreaterThan(historiesPerFamily / 20);
  },
);
