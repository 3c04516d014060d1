import type { VerdictKind } from '#checker';
import { type Answer, type AnswerPart, commandOn, remedyPart, textTable, toCopy, withShortNames } from '#foundation';
import {
  crashOf,
  crashPlace,
  hasOldData,
  type Judgement,
  notTestedPart,
  oldDataNote,
  ruleOf,
  untestedOf,
} from '#harness/judge';
import type { Cause } from './cause/cause.ts';
import { crashList } from './cause/crash-list.ts';
import { withWrongClocks } from './cause/wrong-clocks.ts';
import { explanationParts } from './explained.ts';
import { codePart, failureWords } from './failure-words.ts';
import { hasLocalNodes, isTooLongToPrint, shownCommand } from './reproduce-line.ts';
import { sceneLines, sceneTitle } from './scene/scene-story.ts';
import type { SummaryParts } from './summary.ts';
import { checkedPart, testedPart } from './tested-parts.ts';

/** The crash that the cause is about. `sentence`: the cause without the frames, which are in `place`. */
type ToldCrash = Readonly<{ sentence: string; place: string | null; message: string }>;

const notesMin = 3;

/**
 * The answer of a run. A failure has what is wrong, how it came about and where in the code. A pass has what was and was not tested.
 * `summary.txt` and the page have everything.
 */
export function runAnswer(judgement: Judgement, parts: SummaryParts): Answer {
  const { verdict } = judgement;
  const crash = toldCrash(judgement, parts.cause);
  const { sentence, violations } = parts.cause;
  const what = withWrongClocks(crash?.sentence ?? sentence, violations[0]?.wrongClocks, parts.explained);
  const head = { items: [`${verdict.toUpperCase()}: ${what}`] };
  const expected = verdict === 'invalid' && hasOldData(judgement.facts) ? [{ items: [oldDataNote] }] : [];
  const groups =
    verdict === 'valid'
      ? [[head], passParts(judgement)]
      : [[head, ...expected], failureParts(judgement, parts, crash), [testedPart(judgement), ...tableParts(judgement)]];
  const short = groups.map((group) => group.map((part) => ({ ...part, items: part.items.map(withShortNames) })));
  return [...short, nextParts(judgement, parts)];
}

function passParts(judgement: Judgement): readonly AnswerPart[] {
  const gaps = (judgement.facts.simulation?.gaps ?? []).slice(0, 1);
  const notes = [
    ...judgement.findings.filter(({ verdict }) => verdict === 'valid'),
    ...gaps.map((gap) => ({ row: 'gap', sentence: `${gap}. Most programs then take another way.` })),
  ];
  // A long run may have the same note for dozens of faults. Each kind of note stays.
  const items = [...new Set(inTurns(notes, ({ row }) => row).map(({ sentence }) => sentence))];
  return [
    testedPart(judgement),
    checkedPart(judgement),
    notTestedPart(untestedOf(judgement.account.missing)),
    { label: 'Note', items, itemsMin: Math.max(notesMin, new Set(notes.map(({ row }) => row)).size) },
    ...tableParts(judgement),
  ];
}

function failureParts(judgement: Judgement, parts: SummaryParts, crash: ToldCrash | null): readonly AnswerPart[] {
  const { verdict, findings, facts } = judgement;
  const { cause } = parts;
  const isToldCrash = (row: string): boolean =>
    crash !== null && ['crash', 'unexpectedExit'].includes(ruleOf({ row }).id ?? '');
  const untold = findings.filter(
    (one) => !cause.consequences.includes(one) && !isToldCrash(one.row) && !cause.sentence.includes(one.sentence),
  );
  const isQuoted = (error: string): boolean => crash?.message.includes(error.slice(error.indexOf(': ') + 2)) === true;
  const details = inTurns(sentencesOf(untold, verdict), checkerOf);
  // A violation stands whatever else the run lacks. But a note of the system's own may explain it.
  const notes = verdict === 'unknown' ? untold : untold.filter((one) => ruleOf(one).id === undefined);
  const checkerCount = new Set(details.map(checkerOf)).size;
  return [
    verdict === 'invalid'
      ? { label: 'Details', items: details, itemsMin: 1, itemsMax: Math.min(Math.max(2, checkerCount), 4) }
      : { label: 'Missing', items: details, itemsMin: 1, itemsMax: 4 },
    remedyPart(verdict, cause.reasonId),
    ...provokingParts(parts),
    codePart({ code: crash?.place ?? null }),
    {
      label: 'Crashes',
      items: crash === null ? cause.crashes : crashList(judgement, cause.failed),
      itemsMin: 1,
      itemsMax: 3,
    },
    { label: 'Meanwhile', items: cause.stuck, itemsMin: 2, itemsMax: 4 },
    { label: 'Logs', items: cause.errors.filter((error) => !isQuoted(error)), itemsMin: 0, itemsMax: 3 },
    { label: 'Votes', items: votesOf(facts.system.violation), itemsMin: 0 },
    { label: 'Note', items: sentencesOf(notes, 'valid'), itemsMin: 0, itemsMax: 2 },
  ];
}

/** The steps, if experiments or a scene have shown them, and else the faults of that time. */
function provokingParts({ cause: { scene, faults }, explained = null }: SummaryParts): readonly AnswerPart[] {
  const explanation = explained === null ? [] : explanationParts(explained);
  if (explained?.scene !== undefined) return explanation;
  if (scene !== undefined)
    return [...explanation, { label: 'Schedule', items: [`${sceneTitle(scene)}.`, ...sceneLines(scene)] }];
  if (explained?.trigger || explained?.enough) return explanation;
  return [...explanation, { label: 'Faults', items: faults, itemsMin: 3, itemsMax: 6 }];
}

function toldCrash({ facts }: Judgement, { failed, ...told }: Cause): ToldCrash | null {
  const exit = facts.unexpectedExits.find(({ node, atNs = -1 }) => node === failed?.node && atNs / 1e6 === failed.atMs);
  if (exit === undefined || failed === undefined) return null;
  const { crash = crashOf(exit) } = exit;
  // A sanitizer names two places, which only the list of the crashes has with all their frames.
  if (crash.sanitizer !== undefined) return null;
  return {
    sentence: failureWords(told).what,
    place: crashPlace(crash),
    message: crash.message,
  };
}

function sentencesOf(findings: Judgement['findings'], verdict: VerdictKind): readonly string[] {
  return [...new Set(findings.flatMap((one) => (one.verdict === verdict ? one.sentence : [])))];
}

/** The first item of each kind, then the second of each, and so on. So a cut list still has several kinds. */
function inTurns<Item>(items: readonly Item[], kindOf: (item: Item) => string): readonly Item[] {
  return [...Map.groupBy(items, kindOf).values()]
    .flatMap((group) => group.map((item, turn) => ({ item, turn })))
    .toSorted((one, other) => one.turn - other.turn)
    .map(({ item }) => item);
}

function checkerOf(sentence: string): string {
  return sentence.split(':')[0] ?? '';
}

function votesOf(table: Judgement['facts']['system']['violation']): readonly string[] {
  return table === null ? [] : [table.heading, ...textTable(table.rows)];
}

/** The properties of a set-up and the messages of Maelstrom nodes are a part of the result. Properties that have passed come last. */
function tableParts({ facts: { system, waives, properties } }: Judgement): readonly AnswerPart[] {
  if (system.table === null || waives === undefined) return [];
  const { heading, rows, notes = [] } = system.table;
  const [others, passed] = [false, true].map((isPassed) => rows.filter(([first]) => isPassed === (first === 'passed')));
  const items = [...textTable([...(others ?? []), ...(passed ?? [])]), ...notes];
  return [{ label: heading, items, itemsMin: properties === undefined ? 0 : (others?.length ?? 0) }];
}

function nextParts({ verdict, facts, plan }: Judgement, parts: SummaryParts): readonly AnswerPart[] {
  const { directory, reproduce, explained = null, page = null } = parts;
  const on = (command: string): string => commandOn(command, directory);
  const canRetest = facts.simulation !== undefined || (parts.takesRetest === true && hasLocalNodes(plan));
  const isFailure = verdict === 'invalid' && !hasOldData(facts);
  return [
    toCopy('Page', page),
    toCopy('Files', directory),
    toCopy(
      'Reproduce',
      isTooLongToPrint(reproduce) ? on('replay') : shownCommand({ verdict, plan, directory, reproduce }),
    ),
    toCopy('Find the steps', isFailure && explained === null && plan.isEdited !== true ? on('shrink') : null),
    toCopy('After a fix', isFailure && canRetest ? on('retest') : null),
  ];
}
