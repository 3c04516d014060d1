/** The parts of a hunt's screen that say what its runs have tested, and what limits its verdict. Only `Tested` may lose items. */

import { type AnswerPart, counted, oneLine, percentText, withShortNames } from '#foundation';
import { eventTexts } from '#harness/judge';
import { briefFailure } from '#harness/report';
import type { CueKind } from '#nemesis';
import { briefColumns } from '../../lab/answer-parts.ts';
import { listSentence } from '../draws/case-list.ts';
import { noteSentences } from '../runs/tried.ts';
import { changeAnswer } from './change-answer.ts';
import type { HuntedSystem } from './hunt-report.ts';
import { avoidedLines, runsLine } from './hunt-text.ts';
import { listed } from './listed.ts';

const unknownKindsMin = 2;

export function testedPart(hunted: HuntedSystem): AnswerPart {
  const { tried, workloads, coverage, list, runsWithHolds = 0 } = hunted;
  const faults = Object.entries(tried.faults)
    .toSorted(([, one], [, other]) => other - one)
    .map(([name, count]) => `${count} ${name}`);
  const clients = `${workloads.length === 1 ? 'Workload' : 'Workloads'}: ${listed(workloads)}`;
  const shares = (coverage?.programs ?? []).flatMap((program) =>
    'obstacle' in program ? [] : `${percentText(program)} of ${program.name}`,
  );
  const tested = [
    ...changeAnswer(hunted).tested,
    runsLine(hunted),
    ...(list === undefined ? [] : [listSentence(list)]),
  ];
  const items = [
    ...tested,
    ...(workloads.length === 0 ? [] : [`${clients}. Faults: ${faults.length === 0 ? 'none' : listed(faults)}.`]),
    ...(runsWithHolds === 0 ? [] : [`Races, with thread delays in ${counted(runsWithHolds, 'run')}.`]),
    ...(shares.length === 0 ? [] : [`Code coverage: ${listed(shares)}.`]),
  ];
  return { label: 'Tested', items, itemsMin: 1 + tested.length };
}

/** `head`: the first line of the screen, whose limits are not repeated. */
export function notTestedPart(hunted: HuntedSystem, head: string): AnswerPart {
  const { notTested, tried, assertions, properties, repeats } = hunted;
  const cues = Object.entries(tried.events) as readonly [CueKind, number][];
  const missed = cues.filter(([, count]) => count === 0).map(([on]) => eventTexts(tried.onlyReads)[on]);
  const unreached = properties?.flatMap(({ name, result }) => (result === 'never reached' ? name : []));
  const neverTrue = (unreached ?? assertions?.neverTrue ?? []).map((message) => `"${message}"`);
  const items = [
    ...changeAnswer(hunted).notTested,
    ...notTested.flatMap((text, at) => beyondHead(hunted, at, head) ?? `${text}.`),
    ...(missed.length === 0 ? [] : [`faults just after a node ${missed.join(', or ')}. No such event came in time.`]),
    ...(neverTrue.length === 0
      ? []
      : [`${counted(neverTrue.length, 'assertion')} never came true: ${listed(neverTrue)}.`]),
    ...avoidedLines(hunted),
    ...(repeats?.twice === 0 && hunted.verdict === 'valid' ? ['whether the system repeats: no seed ran twice.'] : []),
  ];
  return { label: 'Not tested', items };
}

/** The runs that ended `unknown`, by reason. The reason that `head` has is not repeated. */
export function unknownPart({ unknown }: HuntedSystem, head: string): AnswerPart {
  const items = unknown.map(({ run, count, sentence, exitWords }) => {
    const runs = `Run ${run}${count === 1 ? '' : ` and ${count - 1} more`}`;
    if (head.includes(withShortNames(sentence).replace(/\.$/, ''))) return `${runs}, for the reason above.`;
    return `${runs}: ${unknown.length === 1 ? withShortNames(sentence) : briefFailure({ sentence, exitWords }, briefColumns - runs.length)}`;
  });
  return { label: 'Unknown', items, itemsMin: unknownKindsMin };
}

export function differencePart({ repeats }: HuntedSystem): AnswerPart {
  if (!repeats?.first) return { items: [] };
  const { twice, different, first } = repeats;
  const { place, suspect } = first.difference;
  const usual =
    'A program or a client depends on something that is not simulated, such as rdrand or a file that a client changes.';
  return {
    label: 'Differs',
    items: [
      `${different} of ${counted(twice, 'seed')} gave another run the second time. Seed ${first.seed} first differs at ${place}.`,
      suspect ?? usual,
    ],
  };
}

export function workersPart({ workers }: HuntedSystem): AnswerPart {
  if (workers === undefined) return { items: [] };
  const { wanted, started, lost, obstacle } = workers;
  const reasons = [obstacle, lost[0]].flatMap((sentence) => (sentence ? oneLine(sentence, 2 * briefColumns) : []));
  return { label: 'Workers', items: [`${wanted} wanted, ${started} started, ${lost.length} lost.`, ...reasons] };
}

export function notesPart({ tried }: HuntedSystem): AnswerPart {
  return { label: 'Note', items: noteSentences(tried), itemsMin: 1 };
}

/** The first line of an unknown answer names only the subjects that the hunt owes. Others may have the same reason. Null: `head` lacks this reason. */
function beyondHead({ untested }: HuntedSystem, at: number, head: string): readonly string[] | null {
  const { names = [], reason } = untested.all[at] ?? {};
  const told = untested.inSentence.find((one) => one.reason === reason);
  // A long first line is cut.
  if (told === undefined || !head.includes(told.reason)) return null;
  const others = names.filter((name) => !told.names.includes(name));
  return others.length === 0 ? [] : [`also ${others.join(', ')}, for the same reason.`];
}
