import { quorumsArgument } from '#definitions';
import { accountOf, type WantedProof } from '#harness/judge';
import type { RuleSetting } from '../rules/rule-needs.ts';
import { type Staging, whyNoRivals, whyTooLittle } from '../rules/staged-rules.ts';
import { whyWinsAreSuspect } from '../rules/suspect-wins.ts';
import type { Control, PathResult, Trial } from './certificate.ts';
import { isLesserFailure } from './failures.ts';
import type { FaultTest } from './fault-tests.ts';
import { type Mixing, missingMixedScenes, runsOf } from './mixed-nodes.ts';
import {
  controlWords,
  lacking,
  missingProofs,
  notReached,
  type Proofs,
  required,
  testedEvidence,
  testWords,
} from './proofs.ts';
import type { TrialOutcome } from './trial-outcome.ts';
import type { Neighbour } from './unsafe-neighbours.ts';
import { missingPicks } from './wanted-picks.ts';

/** What the tests on a definition have shown so far. */
export type Evidence = Readonly<{
  tests: readonly Readonly<{ test: FaultTest; runs: readonly TrialOutcome[] }>[];
  controls: readonly Readonly<{ neighbour: Neighbour; runs: readonly TrialOutcome[] }>[];
  /** Empty: not measured yet. */
  paths: readonly PathResult[];
}>;

/** Claims have to show the contested picks of the setting. `mixings`: one for each step in which nodes with two settings run side by side. */
export type EvidenceRules = Readonly<{
  hasClaims: boolean;
  setting: RuleSetting;
  mixings: readonly Mixing[];
  /** Why the steps of a procedure cannot be performed, with the remedy. Absent: they can, or the change has no procedure. */
  whyNoProcedure?: string | undefined;
  /** Whether the user has ended the tests, so that more time is no remedy (default: false). */
  isInterrupted?: boolean;
}>;

/**
 * The violation that convicts a negative control; null: none. If the nodes ignore a smaller phase-2 quorum, too few votes only seem to
 * choose a second value. So there the nodes themselves have to disagree.
 */
export function convictionOf({ phase }: Neighbour, { conflict, twoChosen }: TrialOutcome): string | null {
  return conflict ?? (phase === 'phase1' ? twoChosen : null);
}

export function controlOf({ neighbour, runs }: Evidence['controls'][number]): Control {
  const convicting = runs.filter((run) => convictionOf(neighbour, run) !== null);
  const shown = convicting[0] ?? runs.at(-1);
  const other = runs.find((run) => run.verdict === 'invalid' && run !== shown && !convicting.includes(run));
  return {
    what: nameOf(neighbour),
    command: shown?.command ?? '',
    seeds: runs.length,
    convicted: convicting.length,
    directories: runs.flatMap(({ directory }) => directory ?? []),
    ...(shown !== undefined && { sentence: convictionOf(neighbour, shown) ?? `${shown.verdict}: ${shown.sentence}` }),
    ...(other !== undefined && { otherFailure: `${other.sentence} (${other.directory ?? other.command})` }),
  };
}

/** `the unsafe 5/3/2`. */
export function nameOf({ system, phase }: Neighbour): string {
  if (phase === null) return 'a cluster whose nodes got old data';
  if (system.kind === 'cardinality') return `the unsafe ${quorumsArgument(system)}`;
  return `the unsafe setting with smaller ${phase === 'phase1' ? 'phase-1' : phase} quorums`;
}

const moreTime = 'give a longer --time-limit';
const stateModel =
  'If your nodes always count a majority, add "quorumModel: { settable: weights }" or "members" to the definition';

function noTimeTo(deed: string, { isInterrupted = false }: EvidenceRules): string {
  return isInterrupted ? notReached : `there was no time to ${deed}; ${moreTime}`;
}

/** Everything that `NO OBJECTION FOUND` needs, and what the tests have shown of it. Pure. */
export function proofsOf(evidence: Evidence, rules: EvidenceRules): Proofs {
  const { tests, controls, paths } = evidence;
  const runs = tests.flatMap((one) => one.runs);
  const hasLeaderChange = !rules.setting.hasLeader || runs.some((run) => run.hasLeaderChange);
  const contradicted = paths.filter(({ outcome }) => outcome === 'contradicted');
  const fragile = contradicted.filter(({ isFragile }) => isFragile === true);
  // Later steps are left out on purpose then, and more time would not bring them.
  const isCutShort = !hasLeaderChange || contradicted.length > 0;
  const unlessCutShort = (why: string | null): string | null =>
    (isCutShort || rules.isInterrupted === true) && why !== null ? notReached : why;
  const ofStart =
    fragile.length > 0 ? 'no further tests ran, because one crash stops the writes' : whyNoStart(runs, rules);
  const { mixings, whyNoProcedure, hasClaims, setting } = rules;
  const pathWords = ({ path }: PathResult): string => `the measurement "${path}"`;
  const ofPath = (path: PathResult): WantedProof => required(pathWords(path), whyNotAgreed(path));
  const noLeaderChange =
    'no leader change was ever seen, so no test can see phase 1; let the nodes elect a new leader when theirs fails, and check the key "leader". If any node proposes, remove that key';
  const noPaths = noTimeTo('measure whether the nodes use these quorums', rules);
  const noControls = 'no unsafe setting is near these quorums, so nothing shows that the tests can find a bug';
  const areControlsPutOff = isCutShort && controls.some((one) => one.runs.length === 0);
  const later = [
    ...lacking('a new leader', hasLeaderChange ? null : noLeaderChange),
    ...contradicted.filter((path) => !fragile.includes(path)).map(ofPath),
    ...tests
      // A test that has failed is an objection. If its crash is cleared, `testedEvidence` asks for a valid run.
      .filter(({ test, runs: own }) => (test.isSpare !== true || own.length > 0) && !own.some(hasFailed))
      .map((one) =>
        required(
          testWords(one.test.what),
          one.runs.length === 0 && contradicted.length > 0 ? notReached : whyNotValid(one, rules),
        ),
      ),
    ...lacking('enough message schedules', unlessCutShort(missingScenes(evidence, rules))),
    // The calculation takes a procedure on trust, so only its test speaks for the change.
    ...lacking(
      'the change itself',
      whyNoProcedure ? `the steps of the change were not performed: ${whyNoProcedure}` : null,
    ),
    ...mixings.flatMap((mixing) =>
      lacking(
        `enough message schedules on mixed nodes${mixing.ofStep}`,
        unlessCutShort(missingMixedScenes(mixing, runsOf(mixing, tests))),
      ),
    ),
    ...lacking('contested picks', unlessCutShort(hasClaims ? missingPicks(setting.picks, runs) : null)),
    ...lacking('writes with nodes down', unlessCutShort(paths.length > 0 ? null : noPaths)),
    ...paths.filter((path) => !contradicted.includes(path) && path.isHidden !== true).map(ofPath),
    ...lacking('a control', controls.length > 0 ? null : noControls),
    ...controls.map((one) =>
      required(
        controlWords(nameOf(one.neighbour)),
        isCutShort && one.runs.length === 0 ? notReached : whyNotConvicted(one, rules),
      ),
    ),
    ...lacking(
      'the controls',
      areControlsPutOff ? 'the tests are tried on unsafe settings only after that is resolved' : null,
    ),
  ];
  return {
    wanted: [
      ...fragile.map(ofPath),
      ...lacking('the remaining tests', ofStart),
      ...later.map((one) => (ofStart === null ? one : { ...one, why: notReached })),
    ],
    shown: [
      ...paths.flatMap((path) => (path.outcome === 'agrees' ? pathWords(path) : [])),
      ...controls.map(controlOf).flatMap(({ what, convicted }) => (convicted > 0 ? controlWords(what) : [])),
    ],
  };
}

/** The proofs that the tests still lack, each with its remedy; the most basic first. Pure. */
export function missingEvidence(evidence: Evidence, rules: EvidenceRules): readonly string[] {
  const tested = testedEvidence(proofsOf(evidence, rules), trialsOf(evidence.tests));
  return missingProofs(accountOf(tested)).map(({ why }) => why);
}

export function trialsOf(tests: Evidence['tests']): readonly Trial[] {
  return tests.flatMap(({ test: { what }, runs }) =>
    runs.map(({ command, verdict, sentence, complaint, tight, directory, violations, operations, ...run }) => ({
      what,
      command,
      verdict,
      sentence,
      ...(complaint !== undefined && { complaint }),
      ...(tight !== undefined && { tight }),
      ...(directory !== undefined && { directory }),
      ...(violations !== undefined && { violations }),
      ...(operations !== undefined && { operations }),
      ...(run.isMeasured === true && run.blame !== undefined && { isMeasured: true, blame: run.blame }),
      ...(run.exitStatus !== undefined && { exitStatus: run.exitStatus }),
      ...(run.hasOnlyCrashes === true && { hasOnlyCrashes: true }),
      ...(run.crashLines !== undefined && { crashLines: run.crashLines }),
    })),
  );
}

/** What the scenes of all runs on the candidate have staged. */
export function stagingsOf({ tests }: Evidence): readonly Staging[] {
  return tests.flatMap(({ runs }) => runs.flatMap(({ staging }) => staging ?? []));
}

/** Why the scenes are too little evidence, with the remedy; null: they are enough, or scripted tests take their place. */
export function missingScenes(evidence: Evidence, { setting }: Pick<EvidenceRules, 'setting'>): string | null {
  const suspicion = whyWinsAreSuspect(stagingsOf(evidence));
  if (suspicion !== null) return suspicion;
  if (!evidence.tests.some(({ test }) => test.isScenes === true && test.isSpare !== true)) {
    // Scripted faults can miss two leaders of one term, so they do not take the place of those scenes.
    const why = whyNoRivals(stagingsOf(evidence), setting);
    return why && `${why}; certify with --environment sim`;
  }
  const why = whyTooLittle(stagingsOf(evidence), setting);
  return why && `${why}; read the reports of their runs, or ${moreTime}`;
}

/** After wrong data, no further test can find anything worse. */
export function endsTests(run: TrialOutcome): boolean {
  return run.verdict === 'invalid' && !isLesserFailure(run);
}

/** Whether each part of the tests has a result. Pure. */
export function partsDone({ tests, controls, paths }: Evidence): Readonly<Record<string, boolean>> {
  const partOf = ({ isScenes, mixedQuorums, isHunt }: FaultTest): string =>
    isScenes === true || mixedQuorums !== undefined ? 'scenes' : isHunt === true ? 'the hunt' : 'faults';
  const needed = tests.filter(({ test }) => test.isSpare !== true);
  const ofTests = [...Map.groupBy(needed, ({ test }) => partOf(test))].map(([name, own]) => [
    name,
    own.every(({ runs }) => runs.some(({ verdict }) => verdict === 'valid' || verdict === 'invalid')),
  ]);
  const areConvicted = controls.length > 0 && controls.every((one) => controlOf(one).convicted > 0);
  return { ...Object.fromEntries(ofTests), 'nodes down': paths.length > 0, controls: areConvicted };
}

function hasFailed({ verdict }: TrialOutcome): boolean {
  return verdict === 'invalid';
}

/** Why the tests did not get far enough for any other proof; null: they did. */
function whyNoStart(runs: readonly TrialOutcome[], rules: EvidenceRules): string | null {
  const [first] = runs;
  if (first === undefined) return noTimeTo('run a test', rules);
  if (runs.some(endsTests)) return 'the tests ended at the first violation';
  if (runs.some(({ hasServed }) => hasServed)) return null;
  return `the nodes served no client with these quorums (${bare(first.sentence)}); try the definition with "ballotproof systems check"`;
}

function whyNotValid({ test, runs }: Evidence['tests'][number], rules: EvidenceRules): string {
  const last = runs.at(-1);
  if (last === undefined) return noTimeTo(`test ${test.what}`, rules);
  if (last.complaint !== undefined)
    return `the test of ${test.what} ended unknown, and may hide a bug (${bare(last.complaint)}); read the report of its run`;
  return `the test of ${test.what} proved too little (${bare(last.sentence)}); read the report of its run, or ${moreTime}`;
}

function whyNotAgreed({ path, outcome, sentence, seen = `${path}: ${bare(sentence)}` }: PathResult): string {
  return outcome === 'contradicted'
    ? `${seen}, so the nodes do not behave like these quorums; they may count their quorums wrongly or need more than a quorum, or the definition may not pass the quorums on`
    : `it is unknown whether the nodes use these quorums (${path}: ${bare(sentence)})`;
}

function whyNotConvicted({ neighbour, runs }: Evidence['controls'][number], rules: EvidenceRules): string {
  const name = nameOf(neighbour);
  const last = runs.at(-1);
  if (last === undefined) return noTimeTo(`try the tests on ${name}`, rules);
  if (neighbour.phase === null)
    return `the tests saw no lost write in ${name} (${bare(last.sentence)}), so they may miss a bug; check that the definition names all data of a node, and that its clients read what they write`;
  if (!runs.some(({ hasServed }) => hasServed))
    return `the nodes did not work with ${name} (${bare(last.sentence)}); if they refuse unsafe quorums, add a setting that allows them, and give it with --set. ${stateModel}`;
  const remedies = [
    'check that the nodes use every quorum that they are given',
    ...(rules.hasClaims ? [] : ['add "claims" to the definition, so that votes are checked']),
  ];
  return `the tests did not convict ${name} in ${runs.length === 1 ? '1 run' : `${runs.length} runs`} (${verdictCounts(runs)}), so they may miss a bug; ${remedies.join(', ')}, or ${moreTime}. ${stateModel}`;
}

/** For example `3 valid, 1 unknown`. */
function verdictCounts(runs: readonly TrialOutcome[]): string {
  return [...Map.groupBy(runs, ({ verdict }) => verdict)]
    .map(([verdict, { length }]) => `${length} ${verdict}`)
    .join(', ');
}

function bare(sentence: string): string {
  return sentence.replace(/\.$/, '');
}
