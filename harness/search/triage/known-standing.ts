/** An entry of `known` covers one bug. A crash is told from others by its place. A lost write has none, so experiments look for its trigger. */

import { tellingSorts, triggerSorts } from '#nemesis';
import { type KnownEntry, noFault, triggerOf } from '../../subcommand/known-findings.ts';
import { type Standing } from '../../subcommand/sent-finding.ts';
import { withMuted, withoutSceneSorts } from '../laboratory/edit-plan.ts';
import { outcomeOf } from '../laboratory/tally.ts';
import { type Suspect } from './suspect.ts';

/** `entries`: those that may cover the violation, the most exact first. */
export async function knownStanding(suspect: Suspect, entries: readonly KnownEntry[]): Promise<Standing> {
  const wide = entries.find(({ sorts }) => sorts === null);
  if (wide !== undefined) return { is: 'known', knownAs: wide.fingerprint };
  if (entries.length === 0) return { is: 'new' };
  const { violation, run } = suspect;
  const listed = [...new Set(entries.flatMap(({ sorts }) => sorts ?? []))];
  const failure = await suspect.explain({ suspected: listed, endsAtSuspect: true });
  let needs = failure?.isSettled === true ? failure.explained.needs : undefined;
  if (needs === undefined && listed.includes(noFault) && violation.after?.length !== 0) {
    const calm = await suspect.attempt(withMuted(run.plan, () => true));
    if (calm !== null && outcomeOf(calm, violation) === 'same') needs = [];
  }
  const trigger = triggerOf(violation, needs);
  const entry = entries.find(({ sorts }) => sorts?.some((sort) => trigger.includes(sort)));
  const isListed = entry !== undefined && trigger.every((sort) => listed.includes(sort));
  const [own, known] = [trigger, listed].map((sorts) => `"${sorts.join('+')}"`);
  if (needs !== undefined && !isListed)
    return { is: 'new', evidence: `its trigger is ${own}, and that of the known finding is ${known}` };

  // A run shows only the first violation of a kind, so the known one may have hidden another.
  const avoided = run.plan.schedule.map(
    ({ plan, isMuted }) => isMuted !== true && tellingSorts(triggerSorts(plan)).some((sort) => listed.includes(sort)),
  );
  const muted = avoided.includes(true) ? withMuted(run.plan, (index) => avoided[index] === true) : run.plan;
  const without = withoutSceneSorts(muted, listed);
  if (without !== run.plan) await suspect.alsoTest(without);
  if (isListed) return { is: 'known', knownAs: entry.fingerprint };
  // A run without some steps has another timing, so its passing does not clear the other faults.
  return {
    is: 'undecided',
    evidence: `it came after faults of the sorts ${own}, and no experiment has shown that its trigger is the known one, ${known}`,
  };
}
