import type { Op, Planting } from '#checker';
import type { Rng } from '#interfaces';
import { judgeHistory } from './judge-history.ts';
import type { SelfTestFacts } from './run-facts.ts';
import type { RunWorkload } from './workloads.ts';

export type SelfTesting = Readonly<{
  workload: Pick<RunWorkload, 'plantings' | 'check'>;
  rng: Rng;
  limits: Limits;
}>;

type Limits = Readonly<{ timeLimitMs: number; signal: AbortSignal }>;

/** Tests the checker on copies of the history with one planted violation each. If it misses one, its verdicts are worthless. */
export async function runSelfTests(
  ops: readonly Op[],
  { workload, rng, limits }: SelfTesting,
): Promise<readonly SelfTestFacts[]> {
  const facts: SelfTestFacts[] = [];
  for (const [violation, plant] of Object.entries(workload.plantings)) {
    const own = rng.fork(violation);
    const planting = plant(ops, (count) => own.int(0, count - 1));
    facts.push({ violation, ...(await convict(planting, workload.check, limits)) });
  }
  return facts;
}

async function convict(
  planting: Planting,
  check: RunWorkload['check'],
  limits: Limits,
): Promise<Omit<SelfTestFacts, 'violation'>> {
  if (planting.kind === 'no-place') return { outcome: 'skipped', reason: planting.reason };
  const judged = keysAround(planting.ops, planting.key);
  // An operation without a key, such as a transaction, may touch any key, and so may a planting that names none.
  const ofKeys = planting.ops.filter(
    ({ process, key }) => process !== 'nemesis' && (key === undefined || planting.key === null || judged.has(key)),
  );
  const verdict = await judgeHistory(ofKeys, { check }, limits);
  switch (verdict.kind) {
    case 'invalid':
      return { outcome: 'convicted', reason: planting.sentence };
    case 'valid':
      return { outcome: 'not-convicted', reason: `it accepted a copy that contained this: ${planting.sentence}` };
    case 'unknown':
      return { outcome: 'not-convicted', reason: verdict.reasons.join(' ') };
  }
}

/** `key` and its two neighbours, if any, so that a checker that skips some keys misses the violation. */
function keysAround(ops: readonly Op[], key: string | number | null): ReadonlySet<string | number | null> {
  const keys = [...new Set(ops.flatMap((op) => op.key ?? []))];
  const place = keys.findIndex((each) => each === key);
  return new Set(place === -1 ? [key] : keys.slice(Math.max(0, place - 1), place + 2));
}
