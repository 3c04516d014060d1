import { availableParallelism } from 'node:os';
import { isProcedure, quorumsArgument } from '#definitions';
import { traitsOf } from '#harness/plan';
import { type QuorumSystem, safetySideBySide, usesFastRounds } from '#quorums';
import { hiddenFastRow } from '../measure/observe-fast.ts';
import { testedRulesSentence } from '../rules/rules-text.ts';
import { ruleCounts } from '../rules/staged-rules.ts';
import { sharedBlame, unknownBlame } from './blame.ts';
import { type Blaming, blamedTrials, nothingCompared } from './blamed-trials.ts';
import type { Certificate } from './certificate.ts';
import type { CertifyOptions } from './certify.ts';
import type { ChangeMethod } from './change-over.ts';
import { DefinitionRuns } from './definition-runs.ts';
import { controlOf, type Evidence, proofsOf, stagingsOf, trialsOf } from './evidence.ts';
import { failuresIn, measuredFailure } from './failures.ts';
import { changeTest, denseHuntTest, type FaultTest, faultTests } from './fault-tests.ts';
import { gatherEvidence } from './gather-evidence.ts';
import { limitsOfTests } from './limits-of-tests.ts';
import { mixedScenesText, mixingOf } from './mixed-nodes.ts';
import {
  capabilitiesIn,
  hasSmallBudget,
  namedQuorums,
  planOf,
  type RunTarget,
  runsWith,
  simulatorOf,
  whyUnsimulated,
} from './run-target.ts';
import { summedRuns } from './summed-runs.ts';
import type { Tested, TestsRequest } from './tests-request.ts';
import { unsafeNeighbours } from './unsafe-neighbours.ts';
import { picksOf, picksSentence, wantedPicks } from './wanted-picks.ts';

/** After this share of the time limit, the other tests come before further scenes. */
const scenesFirstShare = 1 / 4;
/** After this time, no further run begins to compare a failure with today's quorums. Real nodes mostly wait, so they get more. */
const blameMs = { simulated: 120_000, real: 360_000 } as const;

/** What the tests have shown, if they found nothing wrong. */
export function passedText(
  { controls, paths, rules }: Pick<Certificate, 'controls' | 'paths' | 'rules'>,
  nodesWords = 'your nodes',
): string {
  const convicted = new Intl.ListFormat('en-GB').format(controls.map(({ what }) => what));
  const hidden = paths.find(({ isHidden }) => isHidden === true);
  const found =
    hidden === undefined
      ? `${nodesWords} behaved like these quorums, and the tests found nothing wrong`
      : `the tests found nothing wrong, but the ${hidden.path} was not measured: ${hidden.sentence}`;
  return `${found}. ${testedRulesSentence(rules)} On the same code the tests convicted ${convicted}`;
}

/** Why the nodes cannot be tested, with the remedy; null: they can. `today` null: the user has not named it. */
export function obstacleOf(
  target: RunTarget,
  { today, candidate }: Readonly<{ today: QuorumSystem | null; candidate: QuorumSystem }>,
  { requireContestedPick }: CertifyOptions,
): string | null {
  if (!target.logsVotes && requireContestedPick === true)
    return '--require-contested-pick needs the votes of the nodes, and without them no contested pick can be seen. Add "claims" to the definition';
  return today === null || isSame(today, candidate) ? null : target.whyUnchangeable(today, candidate);
}

/** Why the change cannot be performed on the nodes, with the remedy; null: it can. */
function whyUnchanged(target: RunTarget, request: TestsRequest): string | null {
  const { today, candidate, environment } = request;
  if (!request.testsChange || isSame(today, candidate)) return 'it is tested if --today names other quorums';
  if (target.changeMethod === 'log') return 'try "run --nemesis quorum-change"';
  const ofToday = target.whyNotGiven(today);
  if (ofToday !== null)
    return `the nodes cannot start with the quorums of --today (${ofToday.replace(/;.*/, '')}). Pass the quorums on with {quorums}`;
  const can = capabilitiesIn(target, candidate, environment);
  if (!can.has('quorum-change') || !can.has('persistence'))
    return 'it is tested if the definition has "changeQuorums" and keeps data';
  planOf(target, today, { nemesis: 'none' });
  return runsWith(target, today) ? null : "today's quorums are unsafe, so any test that begins with them may fail";
}

function isSame(one: QuorumSystem, other: QuorumSystem): boolean {
  return quorumsArgument(one) === quorumsArgument(other);
}

/** Performs the tests of `quorum certify`. `target` has the environment of the request. */
export async function performTests(target: RunTarget, request: TestsRequest): Promise<Tested> {
  const { candidate, today, environment } = request;
  const can = capabilitiesIn(target, candidate, environment);
  const { changeMethod: method, logsVotes: hasClaims, hasLeader } = target;
  const isChange = !request.isTodayAssumed && !isSame(today, candidate);
  const measuresToday = isChange && runsWith(target, today);
  const whyNoChange = whyUnchanged(target, request);
  const runs = await DefinitionRuns.open(target, request);
  const hiddenFast = usesFastRounds(candidate) ? hiddenFastRow(hasClaims, runs.isSimulated) : null;
  if (hiddenFast !== null)
    request.say(`The fast path will not be measured: ${hiddenFast.measured}. Add them, or use --environment sim.`);
  const playsScenes = can.has('gate') && (runs.isSimulated || !hasLeader);
  const possible = new Map<FaultTest, readonly string[]>();
  for (const test of faultTests(candidate, can, { hasClaims, playsScenes }))
    possible.set(test, await runs.possible(test, candidate));
  const tests = [...possible].flatMap(([test, faults]) => (faults.length > 0 ? test : []));
  const setting = {
    quorums: namedQuorums(target, candidate),
    picks: wantedPicks(candidate),
    hasLeader,
    keepsData: can.has('persistence'),
    ...(target.model.rounds !== undefined && { rounds: target.model.rounds }),
    failsPower: can.has('power'),
  };
  const simulated = target.hasOwnSimulator ? null : await runs.simulated();
  const whyNoScenes = playsScenes || simulated !== null ? null : whyUnsimulated(target);
  const isMixed = isChange && request.testsChange && method !== 'members' && method !== 'log' && !isProcedure(method);
  const mixedTarget = playsScenes ? target : { ...target, environment: simulatorOf(target) ?? environment };
  const mixing = isMixed
    ? mixingOf(mixedTarget, request, whyNoChange === null ? whyNoScenes : 'the change was not performed')
    : undefined;
  if (playsScenes && mixing?.test) tests.push(mixing.test);
  const whyNoProcedure = isChange && isProcedure(method) ? (whyNoChange ?? undefined) : undefined;
  const rules = { hasClaims, setting, mixing, whyNoProcedure };
  await using hunts = runs.hunts;
  const compared = nothingCompared();
  const blamed = ({ tests: all, paths }: Pick<Evidence, 'tests' | 'paths'>): Promise<Tested['trials']> => {
    const runsOfToday = runs.rows.today.flatMap((row) => (row.isViolation ? measuredFailure(row.measured) : []));
    const how = { ...blaming(target, request, all), runsOfToday };
    return blamedTrials([...trialsOf(all), ...failedMeasurements(paths)], how, compared);
  };
  const evidence = await gatherEvidence({
    ...rules,
    tests: [...tests, ...(whyNoChange === null ? [changeTest(today, candidate)] : []), denseHuntTest],
    lanes: runs.isSimulated ? availableParallelism() : 1,
    neighbours: unsafeNeighbours(candidate, target.model),
    hasSmallBudget: hasSmallBudget(target),
    usesAllTime: request.hasTimeLimit,
    run: runs.run.bind(runs),
    ...(simulated !== null && { runBeside: simulated.run.bind(simulated) }),
    isLate: () => request.nowMs() > request.timeLimitMs * scenesFirstShare,
    afterScenes: () => runs.beginHunt(),
    measure: async () => {
      const paths = await runs.measure(measuresToday ? today : null);
      failedMeasurements(paths ?? []).forEach(request.record);
      return paths;
    },
    ...(isChange && { areCleared: async (soFar: Evidence) => failuresIn(await blamed(soFar)).length === 0 }),
    record: request.record,
    say: request.say,
  });
  const ofStoppedHunt = await hunts.stop();
  const counts = hasClaims ? picksOf(evidence.tests.flatMap((one) => one.runs)) : null;
  const tested = [...evidence.tests, { test: denseHuntTest, runs: ofStoppedHunt === null ? [] : [ofStoppedHunt] }];
  const outcomes = tested.flatMap((one) => one.runs);
  const trials = await blamed({ tests: tested, paths: evidence.paths });
  const ofRules = ruleCounts(stagingsOf(evidence), setting, { playsScenes });
  const accounts = outcomes.flatMap(({ run }) => run ?? []);
  const summed = summedRuns(accounts, hunts.evidence, 'try "run" or "hunt"');
  const whyNot = { change: whyNoChange, scenes: whyNoScenes };
  const limits = limitsOfTests({
    ...rules,
    candidate,
    can,
    runs,
    evidence,
    summed,
    ruleCounts: ofRules,
    possible,
    whyNot,
  });
  const { wanted, shown } = proofsOf(evidence, rules);
  // Wrong data has ended the tests early. If today's quorums have it too, the change may still be made, so its price matters.
  const lacksPrice = isChange && evidence.paths.length === 0 && failuresIn(trials)[0]?.blame?.on === 'today';
  const latePaths = (lacksPrice ? await runs.measure(today) : null) ?? [];
  return {
    contestedPicks: { counts, sentence: picksSentence(counts) },
    rules: ofRules,
    denseHunt: hunts.summary,
    foundPhases: runs.phases,
    crashRows: isSame(today, candidate) ? { ...runs.rows, today: runs.rows.candidate } : runs.rows,
    trials: [...trials, ...failedMeasurements(latePaths)],
    controls: evidence.controls.map(controlOf),
    clusters: runs.clusters,
    paths: [...evidence.paths, ...latePaths],
    proofs: { wanted: [...wanted, ...target.limits, ...limits], shown, ofRuns: summed.evidence },
    nodes: `The tests ran on the nodes of ${target.tested.name}, ${traitsOf(environment).where}.`,
    ...(isChange && performedChange(evidence, trials, whyNoChange, { ...request, method })),
    ...(mixing?.test && { mixedScenes: mixedScenesText(mixing, outcomes) }),
  };
}

function failedMeasurements(paths: Tested['paths']): Tested['trials'] {
  return paths.flatMap(({ path, violation }) =>
    violation === undefined
      ? []
      : { what: `the ${path} with nodes down`, ...violation, ...measuredFailure(violation.sentence) },
  );
}

/** How failed tests are compared with today's quorums. `tests`: all tests on the new ones. */
function blaming(target: RunTarget, request: TestsRequest, tests: Evidence['tests']): Omit<Blaming, 'runsOfToday'> {
  const { today, candidate, isTodayAssumed, environment, nowMs, signal } = request;
  const endMs = nowMs() + blameMs[traitsOf(environment).isVirtual ? 'simulated' : 'real'];
  const cannotRun = runsWith(target, today) ? null : unknownBlame("the nodes cannot be tested with today's quorums");
  return {
    isTodayAssumed,
    withoutRuns: isSame(today, candidate) ? sharedBlame({}) : cannotRun,
    repeatOf: ({ command, hasOnlyCrashes = false }) => {
      const { test, runs = [] } = tests.find((one) => one.runs.some((run) => run.command === command)) ?? {};
      const { repeat } = runs.find((run) => run.command === command) ?? {};
      if (test === undefined || repeat === undefined) return null;
      return async (quorums, attempt) => {
        // For a crash the comparison decides the answer, so it may use the whole time limit.
        const isLate = attempt > 0 && !hasOnlyCrashes && nowMs() > endMs;
        const run = signal.aborted || isLate ? null : await repeat(quorums, attempt);
        const [trial = null] = trialsOf([{ test, runs: run === null ? [] : [run] }]);
        if (quorums === 'candidate' && trial?.verdict === 'invalid') request.record(trial);
        return trial;
      };
    },
  };
}

function performedChange(
  { tests }: Evidence,
  trials: Tested['trials'],
  whyNot: string | null,
  { today, candidate, method }: TestsRequest & Readonly<{ method: ChangeMethod }>,
): Pick<Tested, 'performedChange' | 'isChangePerformed'> {
  const unperformed = (sentence: string): Pick<Tested, 'performedChange' | 'isChangePerformed'> => ({
    performedChange: sentence,
    isChangePerformed: false,
  });
  if (whyNot !== null) return unperformed(`The change was not performed on the nodes: ${whyNot}.`);
  const ofChange = tests.find(({ test }) => test.faults.includes('quorum-change'));
  const runs = trials.filter(({ what }) => what === ofChange?.test.what);
  if (failuresIn(runs).length > 0) return unperformed('The run that performs the change has failed.');
  if (!runs.some(({ verdict }) => verdict === 'valid')) return unperformed('No run has shown the change on the nodes.');
  const needsOwners = !isProcedure(method) && safetySideBySide(today, candidate, { rounds: 'elected' }) !== 'safe';
  const warning = needsOwners ? ' It is not for Raft, and that test can miss two leaders.' : '';
  return { performedChange: `The change was performed on the nodes, under faults.${warning}`, isChangePerformed: true };
}
