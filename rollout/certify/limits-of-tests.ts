import { limit, type WantedProof } from '#harness/judge';
import { faultObstacle } from '#harness/plan';
import type { Capability } from '#interfaces';
import { type QuorumSystem, usesFastRounds } from '#quorums';
import { rowText } from '../measure/measure-results.ts';
import { separatesPhases } from '../measure/observe-phases.ts';
import { limitsOfRules } from '../rules/rules-text.ts';
import type { RuleCount } from '../rules/staged-rules.ts';
import type { DefinitionRuns } from './definition-runs.ts';
import type { Evidence } from './evidence.ts';
import type { FaultTest } from './fault-tests.ts';
import { limitsOfMixing, runsOf } from './mixed-nodes.ts';
import type { PlannedTests } from './plan-tests.ts';
import { longerTests } from './proofs.ts';
import type { SummedRuns } from './summed-runs.ts';
import { missingOrders, picksOf } from './wanted-picks.ts';

type Coverage = Omit<PlannedTests, 'tests'> &
  Readonly<{
    candidate: QuorumSystem;
    runs: Pick<DefinitionRuns, 'isSimulated' | 'rows'>;
    /** Whether real nodes were tested beside those of `runs`. */
    hasRealNodes: boolean;
    evidence: Pick<Evidence, 'tests' | 'paths'>;
    summed: SummedRuns;
    ruleCounts: readonly RuleCount[];
    /** Null: the change was one of the tests. */
    whyNoChange: string | null;
  }>;

/** The entries of a certificate's account that it can do without. A full screen loses the last ones, so the most important come first. Pure. */
export function limitsOfTests(coverage: Coverage): readonly WantedProof[] {
  const { candidate, can, runs, evidence, summed, setting, hasClaims, mixings, whyNoProcedure, whyNoChange } = coverage;
  const { hasLeader } = setting;
  const outcomes = evidence.tests.flatMap((one) => one.runs);
  const hasScenes = evidence.tests.some(({ test }) => test.isScenes === true);
  const isFast = usesFastRounds(candidate);
  return [
    whyNoChange !== null && whyNoProcedure === undefined && limit('the change itself', whyNoChange),
    ...summed.promised,
    !can.has('persistence') && limit('that nodes keep their votes', 'the definition names no folder with data'),
    !hasScenes &&
      limit('drawn message schedules', coverage.whyNoScenes ?? 'these quorums or this machine do not allow them'),
    ...mixings.flatMap((mixing) => limitsOfMixing(mixing, runsOf(mixing, evidence.tests))),
    ...evidence.paths.map(({ path, sentence, isHidden = false }) => isHidden && limit(`the ${path}`, sentence)),
    !hasClaims && limit('votes and contested picks', 'only the responses to clients were checked; add "claims"'),
    ...limitsOfRules(coverage.ruleCounts),
    runs.isSimulated &&
      (coverage.hasRealNodes
        ? limit('the other tests on real nodes', 'they ran in the simulator')
        : limit('real nodes', 'all were simulated; --environment chooses real ones')),
    ...summed.others,
    ...[...coverage.possible].flatMap(([test, possible]) => impossibleParts(test, possible, [...can])),
    ...missingOrders(setting.picks, picksOf(outcomes)).map((vote) =>
      hasLeader
        ? limit(`a contested pick whose leader has ${vote} itself`, 'such a node was never elected')
        : limit(`a contested pick whose proposer has ${vote} itself`),
    ),
    !hasLeader && limit('changes of a leader', 'without "leader", the node that got a request counted as its proposer'),
    ...runs.rows.today.map(
      (row) => row.agrees !== true && limit(`today's quorums, which the verdict does not cover: ${rowText(row)}`),
    ),
    isFast && limit('the worst collision with nodes down', 'the votes of those writes were not steered'),
    isFast &&
      separatesPhases(candidate) &&
      limit('writes with only a classic quorum, in a cluster that has left its fast round before the crashes'),
    longerTests,
  ].filter((one) => one !== false);
}

/** A kind of fault that cannot run at all is among the proofs of the runs. */
function impossibleParts(
  { what, faults, isSpare }: FaultTest,
  possible: readonly string[],
  can: readonly Capability[],
): readonly WantedProof[] {
  if (isSpare === true) return [];
  const left = faults.filter((one) => !possible.includes(one) && faultObstacle(one.replace(/@.*/, ''), can) === null);
  const names = possible.length === 0 ? [what] : left;
  return names.map((name) => limit(name, 'these quorums or this machine do not allow that'));
}
