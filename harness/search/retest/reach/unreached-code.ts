import { readHistory } from '#checker';
import type { WantedProof } from '#harness/judge';
import { type RunPlan, simulatedWith } from '#harness/plan';
import type { Laboratory, OpenTest } from '../../lab/laboratory.ts';
import { readPlaces } from '../../lab/reached-places.ts';
import type { WantedViolation } from '../../lab/related-violations.ts';
import { isSameViolation } from '../../lab/related-violations.ts';
import { type RunReach, unreachedPieces, watchedFunctions } from './reach.ts';
import { type FailingReach, failingReach, recordedReach } from './recorded-reach.ts';

export type Programs = Readonly<{ lab: Laboratory; wanted: WantedViolation; old: OpenTest; current: OpenTest }>;

/** The code that the old program reaches in each of these failing runs, and the new one in none. Only here are functions listed, which takes time. */
export async function unreachedCode(
  plans: readonly RunPlan[],
  { lab, wanted, old, current }: Programs,
): Promise<readonly WantedProof[]> {
  const listed = async (plan: RunPlan, open: OpenTest, entries: 'all' | readonly string[]) =>
    (await lab.run(plan, async (one) => simulatedWith(await open(one), { listsPlaces: { entries } })))?.judged ?? null;
  const failing: FailingReach[] = [];
  for (const plan of plans) {
    const run = await listed(plan, old, 'all');
    const violation = run?.cause.violations.find((one) => isSameViolation(wanted, one));
    if (run === null || violation === undefined) continue;
    const { ops } = await readHistory(run.files.history);
    const exits = run.judgement.facts.unexpectedExits;
    failing.push(failingReach({ served: {}, places: readPlaces(run.files) }, violation, { ops, exits }));
  }
  const reach = recordedReach(failing) ?? {};
  let places: RunReach['places'] = [];
  for (const plan of plans) {
    if (unreachedPieces(reach, places).length === 0) break;
    const run = await listed(plan, current, watchedFunctions(reach));
    if (run !== null) places = [...places, ...readPlaces(run.files)];
  }
  return unreachedPieces(reach, places);
}
