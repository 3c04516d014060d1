/** The names that only the tests of other parts need. */

export { expectedMs } from '../choose-test.ts';
export { summarizeNight } from '../classify.ts';
export type { NightRecord } from '../night.ts';
export { NightFiles } from '../night-files.ts';
export { parseShard, testsOfShard } from '../shards.ts';
export { knownVariable } from '../subcommand/known-today.ts';
export { readSuite, suiteSchema } from '../suite.ts';
