/** The answer of `nightly` on one screen. The page, `summary.md` and `summary.json` have each finding and each command. */

import { join } from 'node:path';
import {
  type Answer,
  type AnswerPart,
  commandOn,
  counted,
  oneLine,
  oneScreen,
  remedyPart,
  shownPath,
  spanText,
  toCopy,
  withShortNames,
} from '#foundation';
import {
  accountOf,
  anyFault,
  faultSubject,
  limit,
  notTestedPart,
  together,
  type Untested,
  untestedOf,
  type WantedProof,
} from '#harness/judge';
import {
  briefFailure,
  codePart,
  explanationParts,
  failureWords,
  isTooLongToPrint,
  readExplained,
} from '#harness/report';
import {
  entryPart,
  exactFinding,
  exactParts,
  listPart,
  promiseLines,
  untestedPart,
  verdictParts,
} from '#harness/search';
import { bugFacts, bugsToReport, stateWord } from './bug-words.ts';
import { bugCommand, latestTestPath, reproduceCommand, retestCommand, runsOfFinding } from './finding-commands.ts';
import { type Bug, isOpen, isSeen } from './ledger/bug.ts';
import { isSpoiled, type NightlyFailure, type NightSummary, runCount } from './night.ts';
import { countsText, firstNightWords, nightHeadline, pageOf, problemsOf, spoiledSentence } from './night-words.ts';
import { testedSystems } from './tested-systems.ts';

/** The findings that need attention, the most urgent first, with their labels. */
const labels = { new: 'New', back: 'Back', again: 'Again', expired: 'Expired', undecided: 'Undecided' } as const;
/** The room for texts that share an item with others. */
const columns = { command: 70, finding: 80, systems: 200 } as const;
const limitWords = {
  'not-run': 'had no time to run',
  'not-proved': 'showed too little',
  flaky: 'sometimes ended unknown',
} as const;

/** `store`: the results folder, in which the runs of the findings have their explanations. */
export function nightScreen(summary: NightSummary, store: string): string {
  const { verdict, findings } = summary;
  const open = Object.keys(labels).flatMap((state) => findings.filter((finding) => finding.state === state));
  // An undecided finding is not the reason for red.
  const first = open.find(({ state }) => verdict !== 'red' || state !== 'undecided');
  const [told = [], commands = []] = first === undefined ? [] : findingAnswer(first, summary, store);
  const [head] = verdictParts(verdict, nightHeadline(summary));
  const quiet = bugsToReport(summary).filter((bug) => !isSeen(bug) && stateWord(bug) !== 'known');
  const unfixed = quiet.filter((bug) => isOpen(bug) && bug.declared === null);
  const [urgent] = first === undefined ? unfixed : [];
  const bugPart = (label: string, bugs: readonly Bug[], itemsMin: number): AnswerPart => ({
    label,
    items: bugs.map((bug) => `${bug.id}  ${briefFailure(bug.sighting, columns.finding)}  ${bugFacts(bug)}`),
    itemsMin,
  });
  return oneScreen([
    // The other findings need the room of the experiments.
    [head, ...(open.length > 1 ? told.map((part) => ({ ...part, items: part.items.slice(0, part.itemsMin) })) : told)],
    [
      listPart('Also', open.filter((one) => one !== first).map(findingLine), 3),
      bugPart('Open', unfixed, first === undefined ? 3 : 1),
      bugPart(
        'Fixed',
        quiet.filter((bug) => !unfixed.includes(bug)),
        1,
      ),
      ...nightParts(summary, first === undefined ? 'screen' : 'beside finding'),
    ],
    [
      toCopy('Page', join(store, 'nights', 'index.html')),
      ...commands,
      toCopy('Reproduce', urgent && bugCommand(urgent, latestTestPath(urgent, store))),
    ],
  ]);
}

/** All but the bugs. Beside a finding, they leave room for its explanation. */
export function nightParts(summary: NightSummary, room: 'whole' | 'screen' | 'beside finding'): readonly AnswerPart[] {
  const { verdict, findings, records, doubts = [], damaged = [] } = summary;
  const [isRed, hasFinding] = [verdict === 'red', room === 'beside finding'];
  const untested = room === 'whole' ? notTestedPart(untestedIn(summary)) : untestedPart(untestedIn(summary));
  const tests = new Set(records.flatMap(({ kind, command }) => (kind === 'test' ? command : [])));
  const runs = runCount(records);
  const ofHunts = runs > records.length ? ` They made ${runs} runs.` : '';
  const retries = records.filter(({ kind }) => kind === 'regression').length;
  const ofBugs = retries === 0 ? '' : ` and ${counted(retries, 'retest')} of bugs`;
  const ran = `${counted(tests.size, 'test')}${ofBugs} in ${spanText(summary.tookMs)}: ${countsText(records, findings)}.${ofHunts}`;
  const spoiled = spoiledSentence(records);
  const repeats = records.filter(isSpoiled).length > 0 ? ' Each got up to two more tries.' : '';
  return [
    { label: 'Problems', items: problemsOf(summary).map(withShortNames), itemsMin: 1 },
    listPart('Incomplete', doubts.slice(isRed ? 0 : 1), 1),
    { label: 'Damaged', items: damaged.filter((sentence) => !doubts.includes(sentence)), itemsMin: 1 },
    { label: 'Runner', items: spoiled === null || doubts.includes(spoiled) ? [] : [`T${spoiled.slice(1)}.${repeats}`] },
    {
      label: 'Tested',
      items: [ran, ...(hasFinding ? [] : testedLines(summary, room === 'whole'))],
      itemsMin: hasFinding ? 1 : 2 + promiseLines(summary.promises).length,
    },
    isRed ? { ...untested, itemsMin: 0, itemsWhole: 0 } : untested,
    ...knownParts(summary),
    { label: 'Ledger', items: summary.isFirst === true ? [firstNightWords] : [], itemsMin: Number(!hasFinding) },
    remedyPart(verdict, summary.reasonId),
  ];
}

/** What is known about a finding, and then its paths and commands. */
export function findingAnswer(finding: NightlyFailure, { records, bugs = [] }: NightSummary, store: string): Answer {
  const { state, sentence, times, first } = finding;
  const failure = failureWords({ ...first, sentence });
  const runs = runsOfFinding(finding, records, store);
  const explained = runs.map(readExplained).find((one) => one !== null);
  const directory = first.directory === null ? null : join(store, first.directory);
  const isReplayed = directory !== null && pageOf(first) !== null && isTooLongToPrint(first.reproduce);
  const label = state === 'known' ? 'Known' : labels[state];
  const bug = bugs.find(({ id }) => id === first.bug);
  return [
    [
      { label, items: [failure.what, ...(first.evidence === undefined ? [] : [withShortNames(first.evidence)])] },
      listPart('Found', [`${counted(times, 'time')}, by: ${first.command}`], 1),
      { label: 'Bug', items: bug === undefined ? [] : [`${bug.id}  ${bugFacts(bug)}`] },
      ...(explained ? explanationParts(explained) : []),
      codePart(failure),
      ...exactParts(runs[0] && exactFinding(runs[0], first.sentence)),
    ],
    [
      toCopy('Files', directory && shownPath(directory)),
      toCopy('Reproduce', isReplayed ? commandOn('replay', directory) : reproduceCommand(first, store)),
      toCopy('After a fix', retestCommand(first, runs)),
      ...(state === 'known'
        ? []
        : [entryPart([{ ...finding, ...(first.fails !== undefined && { fails: first.fails }) }])]),
    ],
  ];
}

function findingLine({ state, fingerprint, sentence, first }: NightlyFailure): string {
  return `${state} (${fingerprint}): ${briefFailure({ ...first, sentence }, columns.finding)}`;
}

/** The promises that have held, the faults that runs have survived, and the versions. */
function testedLines({ records, promises }: NightSummary, isWhole: boolean): readonly string[] {
  const { shown } = together(
    records.flatMap(({ kind, shown: own }) => (kind === 'control' ? [] : (own?.evidence ?? []))),
  );
  const systems = Array.from(testedSystems(records), ([name, versions]) => `${name}: ${versions}`);
  const faults = Object.entries(shown)
    .filter(([subject]) => subject.startsWith(faultSubject('')) && subject !== anyFault)
    .map(([subject, runs]) => ({ name: subject.slice(faultSubject('').length), runs }))
    .filter(({ name }) => !/[:@]/.test(name))
    .toSorted((one, other) => other.runs - one.runs);
  return [
    ...promiseLines(promises),
    ...(faults.length === 0
      ? []
      : [`Runs that passed with each fault: ${faults.map(({ name, runs }) => `${name} ${runs}`).join(', ')}.`]),
    ...(systems.length === 0 || isWhole ? systems : [oneLine(systems.join('; '), columns.systems)]),
  ];
}

/** The items of `Tested` that follow from the account, and all that it misses, each with its label. */
export function accountLines(summary: NightSummary): readonly string[] {
  const { label, items } = notTestedPart(untestedIn(summary));
  return [...promiseLines(summary.promises), ...items.map((item) => `${label}: ${item}`)];
}

function untestedIn(summary: NightSummary): readonly Untested[] {
  const { untested = [] } = nightHeadline(summary);
  return [...untested, ...untestedOf(accountOf({ wanted: limitedTests(summary) }).missing)];
}

/** One entry for each kind of limit, with its first test. */
function limitedTests({ limits = [], limit: ofTests, doubts = [] }: NightSummary): readonly WantedProof[] {
  const told = doubts.length === 0 ? ofTests : undefined;
  return Object.entries(limitWords).flatMap(([kind, words]) => {
    const own = limits.filter((one) => one.kind === kind);
    const [first] = own;
    if (first === undefined) return [];
    const example = `${own.length === 1 ? ':' : ', such as:'} ${oneLine(first.command, columns.command)}`;
    // The first line of the screen has one reason already.
    const why = first.why === null || first.why === told ? '' : ` (${withShortNames(first.why)})`;
    return limit(`${counted(own.length, 'test')} ${words}${example}${why}`);
  });
}

function knownParts({ findings, untried = [], warnings = [] }: NightSummary): readonly AnswerPart[] {
  const known = findings
    .filter(({ state }) => state === 'known')
    .map(({ fingerprint, ticket }) => (ticket ? `${fingerprint} (${ticket})` : fingerprint));
  const countedList = (names: readonly string[], words = ''): readonly string[] =>
    names.length === 0 ? [] : [`${counted(names.length, 'finding')}${words}: ${names.join(', ')}`];
  const wide = warnings.map(({ fingerprint }) => fingerprint).join(', ');
  const subject = warnings.length === 1 ? `The known entry ${wide} is` : `The known entries ${wide} are`;
  return [
    listPart('Known', countedList(known), 1),
    listPart(
      'Not retried',
      countedList(
        untried.map(({ fingerprint }) => fingerprint),
        ' of earlier nightly runs',
      ),
      1,
    ),
    {
      label: 'Warning',
      items:
        wide === '' ? [] : [`${subject} too wide, and can hide a new bug. The page has the entries to write instead.`],
    },
  ];
}
