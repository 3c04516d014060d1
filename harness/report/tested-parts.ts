/** The parts of a run's answer that say what its verdict rests on. */

import type { AnswerPart } from '#foundation';
import { type Judgement, keptPromises, promiseItems, purposeWords, spreadSentence } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import { runTitle } from './summary.ts';

/** Such as `stale: [1,2]`, which can be very long. */
const isListOfElements = /: \[.*\]\.?$/;

/** The system, its operations and its faults. A failure needs only the system. */
export function testedPart(judgement: Judgement): AnswerPart {
  const { verdict, facts, evidence, plan, account } = judgement;
  const faults = faultCountText(judgement);
  const promises = verdict === 'valid' ? promiseItems(keptPromises(account)) : [];
  const items = [
    runTitle(judgement),
    ...(facts.ops.invoked === 0 ? [] : evidence.slice(0, 1)),
    ...(faults === null ? [] : [faults]),
    ...(facts.clockSpread === undefined ? [] : [spreadSentence(facts.clockSpread)]),
    // The last sentence names the hosts of the pods.
    ...(traitsOf(plan.environment).isRemote === true ? evidence.slice(-1) : []),
    // On a full screen they make room for what was not tested.
    ...promises,
  ];
  return { label: 'Tested', items, itemsMin: verdict === 'valid' ? items.length - promises.length : 1 };
}

/** How many faults the whole run had; null: its schedule had none. */
export function faultCountText({ facts }: Pick<Judgement, 'facts'>): string | null {
  if (facts.windows.length === 0) return null;
  const effective = facts.windows.filter(({ outcome }) => outcome === 'effective');
  const names = [...effectiveFaults({ facts })].map(([name, count]) => `${count} ${name}`).join(', ');
  return `Faults that took effect: ${effective.length} of ${facts.windows.length}${names && ` (${names})`}.${addedText(facts)}`;
}

/** Such as ` The run added 3 pause to test recovery.` A scene and a script tell of their own faults. */
function addedText({ addedFaults }: Judgement['facts']): string {
  const own = addedFaults.filter(({ purpose }) => purpose !== 'scene' && purpose !== 'script');
  const groups = Map.groupBy(own, ({ name, purpose }) => `${name} ${purposeWords[purpose]}`);
  return groups.size === 0
    ? ''
    : ` The run added ${[...groups].map(([words, all]) => `${all.length} ${words}`).join(', ')}.`;
}

/** How often each fault took effect, by its name in `--nemesis`. */
export function effectiveFaults({ facts }: Pick<Judgement, 'facts'>): ReadonlyMap<string, number> {
  const names = facts.windows.flatMap((window) => (window.outcome === 'effective' ? window.names : []));
  return new Map([...Map.groupBy(names, (name) => name)].map(([name, all]) => [name, all.length]));
}

/** What each check has shown, and what the system says about the run. */
export function checkedPart({ facts: { verdicts, system } }: Judgement): AnswerPart {
  const held = verdicts.flatMap(({ checker, verdict }) =>
    verdict.kind === 'valid'
      ? verdict.evidence.filter((one) => !isListOfElements.test(one)).map((one) => `${checker}: ${one}`)
      : [],
  );
  return { label: 'Checked', items: [...held, ...system.evidence], itemsMin: 1 };
}
