/** An entry of `known` covers one bug. A crash is told from others by its place. A lost write has none, so experiments look for its trigger. */

import { type Ease, easeText, type Standing } from '#harness/judge';
import { raceSort, tellingSorts, triggerSorts } from '#nemesis';
import { sortAliases } from '#upgrade';
import { withoutHoldsIn } from '../explain/avoidance.ts';
import { compareEase } from '../explain/compare-ease.ts';
import { hasOtherFaults } from '../explain/needed-holds.ts';
import { withMuted, withoutRaces, withoutSceneSorts } from '../lab/edit-plan.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import { outcomeOf } from '../lab/tally.ts';
import { exactNeeds, type KnownEntry, noFault, plainSort, triggerOf } from './known-findings.ts';
import type { Suspect } from './suspect.ts';

/** `entries`: those that may cover the violation, the most exact first. */
export async function knownStanding(suspect: Suspect, entries: readonly KnownEntry[]): Promise<Standing> {
  const listedEase = entries.flatMap(({ eases = [] }) => eases).at(-1);
  const suspected = [...new Set(entries.flatMap(({ sorts }) => sorts ?? []))];
  // Only the first call makes experiments, and those for the trigger alone would end before they have a rate.
  const failure = listedEase && (await suspect.explain({ suspected, listedEase }));
  const standing = await standingByTrigger(suspect, entries, listedEase);
  const { eases = [] } = entries.find(({ fingerprint }) => fingerprint === standing.knownAs) ?? {};
  const ease = eases.at(-1);
  if (ease === undefined) return standing;
  const { ease: now } = failure ?? (await suspect.carry?.({ listedEase })) ?? {};
  if (now === undefined) return standing;
  if (eases.some((one) => ['alike', 'open'].includes(compareEase(now, one)))) return standing;
  const own = now.steps.length === 0 ? 'without any fault' : easeText(now);
  return { is: 'new', evidence: `fails ${own}, and the known bug only ${easeText(ease)}` };
}

async function standingByTrigger(
  suspect: Suspect,
  entries: readonly KnownEntry[],
  listedEase?: Ease,
): Promise<Standing> {
  const wide = entries.find(({ sorts }) => sorts === null);
  if (wide !== undefined) return { is: 'known', knownAs: wide.fingerprint };
  if (entries.length === 0) return { is: 'new' };
  const { violation, run } = suspect;
  const listed = [...new Set(entries.flatMap(({ sorts }) => sorts ?? []))];
  const failure = await suspect.explain({ suspected: listed, endsAtSuspect: true });
  let needs = failure?.isSettled === true ? exactNeeds(failure.explained) : undefined;
  if (needs === undefined && listed.includes(noFault) && violation.after?.length !== 0) {
    const calm = await suspect.attempt(withMuted(withoutRaces(run.plan), () => true));
    if (calm !== null && outcomeOf(calm, violation) === 'same') needs = [];
  }
  let trigger = needs === undefined ? await possibleTrigger(suspect, listed) : triggerOf(violation, needs);
  const hasOnlyStalls = run.plan.races === undefined && !hasOtherFaults(run.plan);
  const covers = (sorts: readonly string[], sort: string): boolean =>
    [sort, plainSort(sort), ...sortAliases(plainSort(sort), { hasOnlyStalls })].some((one) => sorts.includes(one));
  const entryOf = (own: readonly string[]): KnownEntry | undefined =>
    own.every((sort) => covers(listed, sort))
      ? entries.find(({ sorts }) => own.some((sort) => covers(sorts ?? [], sort)))
      : undefined;
  const isListed = (needed: readonly string[]): boolean => entryOf(triggerOf(violation, needed)) !== undefined;
  const isOpen = needs === undefined && entryOf(trigger) === undefined;
  const carried = isOpen ? (await suspect.carry?.({ triggers: { listed, isListed }, listedEase }))?.trigger : null;
  if (carried && 'needs' in carried) [needs, trigger] = [carried.needs, triggerOf(violation, carried.needs)];
  const entry = entryOf(trigger);
  const [own, known] = [trigger, listed].map((sorts) => `"${sorts.join('+')}"`);
  if (needs !== undefined && entry === undefined)
    return { is: 'new', evidence: `its trigger is ${own}, and that of the known finding is ${known}` };

  // A run shows only the first violation of a kind, so the known one may have hidden another.
  const avoided = run.plan.schedule.steps.map(
    ({ plan, isMuted }) => isMuted !== true && tellingSorts(triggerSorts(plan)).some((sort) => listed.includes(sort)),
  );
  const muted = avoided.includes(true) ? withMuted(run.plan, (index) => avoided[index] === true) : run.plan;
  const racing = listed.includes(raceSort) ? 'all' : (failure?.explained.racing ?? []);
  const without = withoutHoldsIn(withoutSceneSorts(muted, listed), racing);
  if (without !== run.plan) await suspect.alsoTest(without);
  if (entry !== undefined) return { is: 'known', knownAs: entry.fingerprint };
  const why = carried && 'doubt' in carried ? `: ${carried.doubt}` : '';
  // A run without some steps has another timing, so its passing does not clear the other faults.
  return {
    is: 'undecided',
    evidence: `it came after faults of the kinds ${own}, and no experiment has shown that its trigger is the known one, ${known}${why}`,
  };
}

/** The sorts that came before a violation without an explanation. The holds of `--races` are cleared only if it also comes without them. */
async function possibleTrigger(suspect: Suspect, listed: readonly string[]): Promise<readonly string[]> {
  const { violation, run } = suspect;
  if (listed.includes(raceSort)) return triggerOf(violation);
  const seen = run.plan.races === undefined ? [violation] : (await suspect.attempt(withoutRaces(run.plan)))?.violations;
  const same = seen?.find((one) => isSameViolation(violation, one));
  // Any holds of that run belong to a stall, which has its own sort.
  return triggerOf(same === undefined ? violation : { after: (same.after ?? []).filter((sort) => sort !== raceSort) });
}
