import { availableParallelism } from 'node:os';
import {
  capabilitiesOf,
  type LoadedDefinition,
  quorumsArgument,
  type SystemDefinition,
  systemOf,
  unpassable,
} from '#definitions';
import { askedSeed, invariant, UsageError } from '#foundation';
import { traitsOf } from '#harness/plan';
import { environmentFor } from '#harness/runner';
import { examineQuorums, type QuorumSystem, usesFastRounds } from '#quorums';
import { rowText } from '../measure/measure-results.ts';
import { hiddenFastRow } from '../measure/observe-fast.ts';
import { separatesPhases } from '../measure/observe-phases.ts';
import { testedRulesSentence } from '../rules/rules-text.ts';
import { ruleCounts } from '../rules/staged-rules.ts';
import type { Certificate } from './certificate.ts';
import type { CertifyOptions } from './certify.ts';
import { DefinitionRuns } from './definition-runs.ts';
import { controlOf, missingEvidence, proofsOf, stagingsOf, trialsOf } from './evidence.ts';
import { changeTest, denseHuntTest, type FaultTest, faultTests } from './fault-tests.ts';
import { gatherEvidence } from './gather-evidence.ts';
import { namedQuorums, planOf, type RunTarget } from './run-target.ts';
import type { Tested, TestSource, TestsRequest } from './test-source.ts';
import { unsafeNeighbours } from './unsafe-neighbours.ts';
import { missingOrders, picksOf, picksSentence, wantedPicks } from './wanted-picks.ts';

/** After this share of the time limit, the other tests come before further scenes. */
const scenesFirstShare = 1 / 4;

/** The tests of `quorum certify` on the nodes of a definition. Starts nothing. @throws UsageError if the options do not fit it */
export async function definitionTests(
  loaded: LoadedDefinition,
  candidate: QuorumSystem,
  options: CertifyOptions & Readonly<{ system: string }>,
): Promise<TestSource> {
  const { definition } = loaded;
  const takesQuorums = definition.quorums !== undefined;
  // Without quorums nothing runs, so external nodes need not be reachable.
  const system = takesQuorums ? await systemOf(loaded) : null;
  const workloads = Object.keys(definition.workloads);
  const workload = ['register', 'append'].find((name) => workloads.includes(name)) ?? workloads[0] ?? 'register';
  const firstSeed = askedSeed(options.seed);
  const hasLeader = definition.leader !== undefined;
  const target: RunTarget | null = system && { ...options, tested: system, workload, firstSeed, hasLeader };
  if (target !== null) planOf(target, candidate, { nemesis: 'none' });
  return {
    about: {
      takesQuorums,
      isBuiltIn: false,
      controlsIntro: 'The same tests on the same code, with quorums that are too small:',
    },
    passedText,
    ...(system !== null && { system }),
    changeMethod: definition.changeQuorums ?? 'unknown',
    hasLeader,
    obstacle: obstacleOf(definition, options),
    // On real nodes, the scenes for proposers and their controls take several minutes.
    defaultTimeLimit: '20m',
    drawn: { seed: String(firstSeed) },
    defaultEnvironment: async () => {
      invariant(system !== null, 'only definitions with quorums need an environment');
      return (await environmentFor(system)).name;
    },
    perform: (request) => {
      invariant(target !== null, 'only definitions with quorums are tested');
      return perform({ ...target, environment: request.environment }, definition, request);
    },
  };
}

/** What the tests of a definition have shown, if they found nothing wrong. */
export function passedText({ controls, paths, rules }: Pick<Certificate, 'controls' | 'paths' | 'rules'>): string {
  const convicted = new Intl.ListFormat('en-GB').format(controls.map(({ what }) => what));
  const hidden = paths.find(({ isHidden }) => isHidden === true);
  const found =
    hidden === undefined
      ? 'your nodes behaved like these quorums, and the tests found nothing wrong'
      : `the tests found nothing wrong, but the ${hidden.path} was not measured: ${hidden.sentence}`;
  return `${found}. ${testedRulesSentence(rules)} On the same code the tests convicted ${convicted}`;
}

function obstacleOf({ quorums, claims }: SystemDefinition, { requireContestedPick }: CertifyOptions): string | null {
  if (quorums === undefined)
    return 'its definition declares no quorums. Add "quorums", and pass them on with {phase1} and {classic}. If its quorums are fixed majorities, it cannot take others. Without --system, the built-in node is tested';
  if (claims !== undefined || requireContestedPick !== true) return null;
  return '--require-contested-pick needs the votes of the nodes, and without them no contested pick can be seen. Add "claims" to the definition';
}

/** Whether the quorums are safe, and a run can be planned with them. */
function runsWith(target: RunTarget, quorums: QuorumSystem): boolean {
  try {
    planOf(target, quorums, { nemesis: 'none' });
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
  return examineQuorums(quorums).safety === 'safe';
}

async function perform(target: RunTarget, definition: SystemDefinition, request: TestsRequest): Promise<Tested> {
  const { candidate, today, environment } = request;
  const can = capabilitiesOf(definition, environment);
  const ofToday = request.isTodayAssumed ? null : unpassable(today, target.tested.name, definition);
  const isSame = quorumsArgument(today) === quorumsArgument(candidate);
  const measuresToday = !request.isTodayAssumed && ofToday === null && !isSame && runsWith(target, today);
  const testsChange =
    request.testsChange && ofToday === null && can.has('quorum-change') && can.has('persistence') && !isSame;
  if (testsChange) planOf(target, today, { nemesis: 'none' });
  const runs = await DefinitionRuns.open(target, request);
  const hasClaims = definition.claims !== undefined;
  const hiddenFast = usesFastRounds(candidate) ? hiddenFastRow(hasClaims, runs.isSimulated) : null;
  if (hiddenFast !== null)
    request.say(`The fast path will not be measured: ${hiddenFast.measured}. Add them, or use --environment sim.`);
  const { hasLeader } = target;
  const playsScenes = can.has('gate') && (runs.isSimulated || !hasLeader);
  const all = faultTests(candidate, can, { hasClaims, playsScenes });
  const tests: FaultTest[] = [];
  for (const test of all) if ((await runs.possible(test, candidate)).length > 0) tests.push(test);
  const setting = {
    quorums: namedQuorums(target, candidate),
    picks: wantedPicks(candidate),
    hasLeader,
    keepsData: can.has('persistence'),
    failsPower: can.has('power'),
  };
  const rules = { hasClaims, setting };
  const simulated = await runs.simulated();
  await using hunts = runs.hunts;
  const evidence = await gatherEvidence({
    ...rules,
    tests: [
      ...tests,
      ...(testsChange ? [{ ...changeTest(today, candidate), ...(!hasLeader && { rate: '10' }) }] : []),
      denseHuntTest,
    ],
    lanes: runs.isSimulated ? availableParallelism() : 1,
    neighbours: unsafeNeighbours(candidate),
    usesAllTime: request.hasTimeLimit,
    run: runs.run.bind(runs),
    ...(simulated !== null && { runBeside: simulated.run.bind(simulated) }),
    isLate: () => request.nowMs() > request.timeLimitMs * scenesFirstShare,
    afterScenes: () => runs.beginHunt(),
    measure: () => runs.measure(measuresToday ? today : null),
    say: request.say,
  });
  const ofStoppedHunt = await hunts.stop();
  const counts = hasClaims ? picksOf(evidence.tests.flatMap((one) => one.runs)) : null;
  return {
    contestedPicks: { counts, sentence: picksSentence(counts) },
    rules: ruleCounts(stagingsOf(evidence), setting, { playsScenes }),
    denseHunt: hunts.summary,
    foundPhases: runs.phases,
    crashRows: isSame ? { ...runs.rows, today: runs.rows.candidate } : runs.rows,
    trials: [
      ...trialsOf([...evidence.tests, { test: denseHuntTest, runs: ofStoppedHunt === null ? [] : [ofStoppedHunt] }]),
      ...evidence.paths.flatMap(({ path, violation }): Tested['trials'] =>
        violation === undefined ? [] : [{ what: `the ${path} with nodes down`, verdict: 'invalid', ...violation }],
      ),
    ],
    controls: evidence.controls.map(controlOf),
    measured: [],
    paths: evidence.paths,
    proofs: proofsOf(evidence, rules),
    missing: missingEvidence(evidence, rules),
    nodes: `The tests ran on the nodes of ${target.tested.name}, ${traitsOf(environment).where}.`,
    notCovered: [
      ...evidence.paths.flatMap(({ path, sentence, isHidden }) =>
        isHidden === true ? `The ${path} with nodes down was not measured: ${sentence}.` : [],
      ),
      ...all
        .filter((test) => !tests.includes(test) && test.isSpare !== true)
        .map(({ what }) => `The test of ${what}: these quorums or this machine do not allow its faults.`),
      ...(counts === null ? [] : missingOrders(setting.picks, counts)).map((vote) =>
        hasLeader
          ? `A contested pick whose leader has ${vote} itself: such a node was never elected.`
          : `A contested pick whose proposer has ${vote} itself.`,
      ),
      ...(hasLeader
        ? []
        : [
            'Changes of a leader: the definition has no "leader", so the node that got a request counted as its proposer.',
          ]),
      ...(runs.isSimulated ? ['Real nodes: the simulator cannot see races between two system calls.'] : []),
      ...(hasClaims
        ? []
        : ['The votes of the nodes: only the answers to clients were checked. Add "claims" to the definition.']),
      ...(can.has('persistence')
        ? []
        : ['Crashes and restarts: the definition keeps no data, so no node was restarted.']),
      ...(can.has('persistence') && !runs.hasFailedPower
        ? ['Power failures, which find writes that were not synced: they need root, and do not work with Compose.']
        : []),
      ...(testsChange
        ? []
        : [
            ofToday === null
              ? 'The change itself: it is tested if --today names other quorums and the definition has "changeQuorums" and keeps data.'
              : `The change itself: the nodes cannot start with the quorums of --today (${ofToday.replace(/;.*/, '')}). Pass the quorums on with {quorums}.`,
          ]),
      ...runs.rows.today
        .filter(({ agrees }) => agrees !== true)
        .map((row) => `Today's quorums, which the answer does not judge: ${rowText(row)}.`),
      ...(usesFastRounds(candidate)
        ? ['The worst collision with nodes down: writes came at the same moments, but their votes were not steered.']
        : []),
      ...(usesFastRounds(candidate) && separatesPhases(candidate)
        ? ['Writes with only a classic quorum, in a cluster that has left its fast round before the crashes.']
        : []),
      'Answer times: they were computed, not measured.',
      'The load of your clients, and faults that last longer than the tests.',
    ],
  };
}
