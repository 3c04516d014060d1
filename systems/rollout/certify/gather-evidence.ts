import type { PathResult } from './certificate.ts';
import { controlOf, type Evidence, missingEvidence, nameOf } from './evidence.ts';
import type { FaultTest } from './fault-tests.ts';
import type { RunOutcome } from './run-outcome.ts';
import type { Neighbour } from './unsafe-neighbours.ts';

export type Gathering = Readonly<{
  /** The first one is also that of the negative controls. */
  tests: readonly FaultTest[];
  neighbours: readonly Neighbour[];
  /** Whether to go on testing after the evidence is complete, until the time is up. */
  usesAllTime: boolean;
  /** Runs a test on a neighbour, or on the candidate. Null: there is no time for it. */
  run(test: FaultTest, neighbour: Neighbour | null): Promise<RunOutcome | null>;
  /** Null: there is no time for it. */
  measure(): Promise<readonly PathResult[] | null>;
  say(line: string): void;
}>;

/** Without a time limit from the user, missing evidence is sought in this many rounds. */
const roundsDefault = 4;
/** A slow election may need longer fault windows. They grow by this factor after a run that proved too little, up to the limit. */
const growth = { factor: 1.5, windowSecondsMax: 30 } as const;

/**
 * Tests the candidate, measures its paths and tries the negative controls, in rounds. A later round repeats only what is missing. The
 * candidate takes the controls' test in every round in which they do, so it is never tested less than they are.
 */
export async function gatherEvidence(gathering: Gathering): Promise<Evidence> {
  const { usesAllTime, say } = gathering;
  const tests = gathering.tests.map((test) => ({ test, runs: [] as RunOutcome[] }));
  const controls = gathering.neighbours.map((neighbour) => ({ neighbour, runs: [] as RunOutcome[] }));
  const evidence = { tests, controls, paths: [] as readonly PathResult[] };
  const hasOutcome = (wanted: PathResult['outcome']): boolean =>
    evidence.paths.some(({ outcome }) => outcome === wanted);
  for (let round = 1; usesAllTime || round <= roundsDefault; round += 1) {
    const isComplete = missingEvidence(evidence, { hasClaims: true }).length === 0;
    if (isComplete && !usesAllTime) break;
    const open = controls.filter((control) => controlOf(control).convicted === 0);
    let hasRun = false;
    for (const [place, one] of tests.entries()) {
      const isProved = one.runs.some(({ verdict }) => verdict === 'valid');
      if (isProved && !isComplete && !(place === 0 && open.length > 0)) continue;
      if (one.runs.length > 0 && !isProved) one.test = withLongerWindows(one.test);
      const outcome = await gathering.run(one.test, null);
      if (outcome === null) {
        if (isComplete) continue; // a shorter test may still fit
        return evidence;
      }
      hasRun = true;
      say(`${one.test.what}: ${outcome.verdict}`);
      if (outcome.conflict === null && outcome.twoChosen !== null) {
        // Nodes with other quorums overwrite a value that only the declared ones have chosen.
        evidence.paths = (await gathering.measure()) ?? evidence.paths;
        one.runs.push(hasOutcome('contradicted') ? withOtherQuorums(outcome) : outcome);
        return evidence;
      }
      one.runs.push(outcome);
      if (outcome.verdict === 'invalid') return evidence;
      // Twice, because one failed start may be an accident.
      if (tests.flatMap(({ runs }) => runs).length > 1 && !someRun(evidence, 'hasServed')) return evidence;
    }
    if (isComplete && !hasRun) break;
    if (!someRun(evidence, 'hasLeaderChange')) {
      if (round > 1 || tests.every(({ runs }) => runs[0]?.verdict === 'valid')) break;
      continue;
    }
    if (evidence.paths.length === 0 || hasOutcome('unmeasured')) {
      const paths = await gathering.measure();
      if (paths === null) break;
      evidence.paths = paths.map(
        (path) =>
          evidence.paths.find(
            (old) => old.path === path.path && old.outcome === 'agrees' && path.outcome === 'unmeasured',
          ) ?? path,
      );
      for (const { path, outcome } of evidence.paths) say(`${path}: ${outcome}`);
      if (hasOutcome('contradicted')) break;
    }
    for (const control of open) {
      const outcome = tests[0] === undefined ? null : await gathering.run(tests[0].test, control.neighbour);
      if (outcome === null) return evidence;
      control.runs.push(outcome);
      say(`${nameOf(control.neighbour)}: ${controlOf(control).convicted > 0 ? 'convicted' : 'not convicted'}`);
    }
    if (!hasRun && !hasOutcome('unmeasured')) break; // nothing is left that another round could add
  }
  return evidence;
}

function withOtherQuorums(outcome: RunOutcome): RunOutcome {
  const sentence = `the nodes use other quorums, so this says nothing about the new ones: ${outcome.sentence}`;
  return { ...outcome, verdict: 'unknown', sentence };
}

function someRun({ tests }: Evidence, fact: 'hasServed' | 'hasLeaderChange'): boolean {
  return tests.some(({ runs }) => runs.some((run) => run[fact]));
}

function withLongerWindows(test: FaultTest): FaultTest {
  return { ...test, windowSeconds: Math.min(growth.windowSecondsMax, Math.round(test.windowSeconds * growth.factor)) };
}
