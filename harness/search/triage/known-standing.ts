/** An entry of `known` covers one bug. A crash is told from others by its place. A lost write has none, so experiments look for its trigger. */

import { type FaultStep, tellingSorts, triggerSorts } from '#nemesis';
import { type KnownEntry, noFault, triggerOf } from '../../subcommand/known-findings.ts';
import { type Standing } from '../../subcommand/sent-finding.ts';
import { withMuted } from '../laboratory/edit-plan.ts';
import { outcomeOf } from '../laboratory/tally.ts';
import { type Suspect } from './suspect.ts';

/** `entries`: those that may cover the violation, the most exact first. */
export async function knownStanding(suspect: Suspect, entries: readonly KnownEntry[]): Promise<Standing> {
  const wide = entries.find(({ sorts }) => sorts === null);
  if (wide !== undefined) return { is: 'known', knownAs: wide.fingerprint };
  if (entries.length === 0) return { is: 'new' };
  const listed = [...new Set(entries.flatMap(({ sorts }) => sorts ?? []))];
  const failure = await suspect.explain({ suspected: listed, endsAtSuspect: true });
  const trigger = triggerOf(suspect.violation, failure?.isSettled === true ? failure.explained.needs : undefined);
  const entry = entries.find(({ sorts }) => sorts?.some((sort) => trigger.includes(sort)));
  const isListed = trigger.every((sort) => listed.includes(sort));
  const [own, known] = [trigger, listed].map((sorts) => `"${sorts.join('+')}"`);
  if (failure?.isSettled === true)
    return entry !== undefined && isListed
      ? { is: 'known', knownAs: entry.fingerprint }
      : { is: 'new', evidence: `its trigger is ${own}, and that of the known finding is ${known}` };

  const { violation, run } = suspect;
  const calmEntry = entries.find(({ sorts }) => sorts?.includes(noFault));
  if (calmEntry !== undefined && trigger.includes(noFault)) return { is: 'known', knownAs: calmEntry.fingerprint };
  const isAvoided = (step: FaultStep): boolean =>
    calmEntry !== undefined || tellingSorts(triggerSorts(step.plan)).some((sort) => listed.includes(sort));
  const avoided = run.plan.schedule.map(isAvoided);
  const attempt = await suspect.attempt(withMuted(run.plan, (index) => avoided[index] === true));
  if (attempt !== null && outcomeOf(attempt, violation) === 'same')
    return calmEntry === undefined
      ? { is: 'new', evidence: `it also comes while the known trigger ${known} is avoided` }
      : { is: 'known', knownAs: calmEntry.fingerprint };
  // A run without some steps has another timing, so its passing does not clear the other faults.
  return entry !== undefined && isListed
    ? { is: 'known', knownAs: entry.fingerprint }
    : {
        is: 'undecided',
        evidence: `it came after faults of the sorts ${own}, and no experiment has shown that its trigger is the known one, ${known}`,
      };
}
