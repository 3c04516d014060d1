import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { counted, orElse, shellQuoted } from '#foundation';
import { caseText, drawCase } from './endings/draw-case.ts';
import { type Judged, judgeCase } from './endings/judge-case.ts';
import { buildStores } from './endings/testing/build-stores.ts';

const usage = `Usage: npm run fuzz -- endings [options]
Disturbs hunts, nightly runs and certifications with signals, a full disk or a second command. No announced failure may be lost.
  --count NUMBER     number of cases (default: 20)
  --seed NUMBER      seed of the first case; each further one has the next number (default: random; printed)
  --checkout FOLDER  the Ballotproof to test (default: this one)
Example: npm run fuzz -- endings --seed 1 --count 200`;

const ownCheckout = resolve(import.meta.dirname, '../..');

type Options = Readonly<{ seed: number; count: number; checkout: string }>;

/** `npm run fuzz -- endings`. Exit status: 0 the law held, 1 it broke, 2 most cases had no failure at stake, 254 wrong usage. */
async function main(): Promise<number> {
  const options = orElse(() => parseOptions(process.argv.slice(2)), null);
  if (options === null) {
    console.error(usage);
    return 254;
  }
  const { checkout, count } = options;
  // A checkout builds itself in its first command, which no case may disturb.
  await execa(process.execPath, [join(checkout, 'bin/ballotproof.mjs'), '--version']);
  using stores = buildStores();
  const repeat = (seed: number | string): string =>
    `npm run fuzz -- endings --seed ${seed} --count 1${checkout === ownCheckout ? '' : ` --checkout ${shellQuoted(checkout)}`}`;
  console.log(`Repeat a case with: ${repeat('SEED')}`);
  const all: Judged[] = [];
  for (let { seed } = options; all.length < count; seed += 1) {
    const judged = await judgeCase(seed, { checkout, stores: stores.folder });
    const { effect, breaches, statuses, cpuSeconds, folder } = judged;
    all.push(judged);
    const details = `${effect}; status ${statuses.join(', ')}; ${cpuSeconds.toFixed(1)} CPU s`;
    console.log(
      `${breaches.length === 0 ? 'held  ' : 'BROKEN'} seed ${seed}: ${caseText(drawCase(seed))} (${details})`,
    );
    if (breaches.length === 0) continue;
    for (const line of [...breaches, `Files: ${folder}`, `Reproduce: ${repeat(seed)}`]) console.log(`         ${line}`);
  }
  return conclude(all);
}

function conclude(all: readonly Judged[]): number {
  const broken = all.filter(({ breaches }) => breaches.length > 0);
  const rules = broken.flatMap(({ breaches }) => [...new Set(breaches.map((breach) => breach.replace(/:.*/s, '')))]);
  const seconds = all.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  console.log(
    `${counted(all.length, 'case')} in ${Math.round(seconds)} CPU s: ${tally(all.map(({ effect }) => effect))}.`,
  );
  if (broken.length > 0) {
    console.log(`The law broke in ${broken.length}: ${tally(rules)}.`);
    return 1;
  }
  const isEnough = all.filter(({ effect }) => effect === 'at stake').length > all.length / 2;
  console.log(isEnough ? 'The law held in all.' : 'The law held, but too few cases had a failure at stake.');
  return isEnough ? 0 : 2;
}

function tally(words: readonly string[]): string {
  return [...Map.groupBy(words, (word) => word)].map(([word, same]) => `${same.length} ${word}`).join(', ');
}

function parseOptions(args: string[]): Options | null {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({ args, options: { seed: text, count: text, checkout: text } });
  const { seed = String(randomInt(2 ** 30)), count = '20', checkout = ownCheckout } = values;
  const isRight =
    /^\d{1,10}$/.test(seed) && /^[1-9]\d*$/.test(count) && existsSync(join(checkout, 'bin/ballotproof.mjs'));
  return isRight ? { seed: Number(seed), count: Number(count), checkout: resolve(checkout) } : null;
}

process.exitCode = await main();
