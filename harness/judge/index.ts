/**
 * Turns the files of a run into facts, and the facts into a verdict.
 *
 * Entry point: `judgeRun`; the folder `rows` has every reason for `invalid` and `unknown`.
 *
 * Invariant: the same files give the same verdict, and a check that saw nothing has not passed.
 *
 * - `witness` derives the record a second time, so it must not reuse the code that it checks.
 * - `costs` measures what faults have cost, and holds a run to the limit in its plan.
 * - `failure` tells which violations are the same. No identity depends on a sentence of a report, so that reports can be reworded.
 * - `account` has `accountOf`, the only place that decides what was tested, and the promises that a run can put at stake.
 * - `verdict` has `verdictOf`, which decides whether a command with many runs ends green. Only evidence meets a demand. An excuse takes a
 *   violation off the red list, and does nothing else.
 */

export { type Account, accountOf, limit, type MissingProof } from './account/account.ts';
export {
  keptPromises,
  limitPhrases,
  notTestedPart,
  promiseItems,
  promisesText,
  testedItems,
  type Untested,
  untestedClause,
  untestedOf,
  untestedPhrase,
} from './account/account-words.ts';
export { evidenceOfPromises } from './account/evidence-of-promises.ts';
export type { PromiseFacts } from './account/promises.ts';
export {
  type BuildDifference,
  type BuildEffect,
  buildDifference,
  directMs,
  type FirstDifference,
  isShift,
  type NodeDifference,
  nodeDifferences,
} from './build-difference.ts';
export { hasCheckPassed, linesOf, newLineOf } from './check-output.ts';
export { type ClockSpread, driftText, isBeyondBounds, skewText, spreadSentence, widerSpread } from './clock-spread.ts';
export { connectionFailureIn, crashLineOf, sureCrashLineOf } from './command-crash.ts';
export { type FaultCost, faultCosts } from './costs/fault-costs.ts';
export {
  crashFrames,
  crashKey,
  crashOf,
  crashPlace,
  crashText,
  outwardSign,
  sanitizerText,
  sourceLineOf,
  stackText,
} from './crash.ts';
export { firstRequests } from './disturbances.ts';
export { type Ease, easeText, parseEase } from './failure/ease.ts';
export type { Finding } from './failure/finding.ts';
export { fingerprintOf, fingerprintOfSentence, fingerprintsOf, systemOfPlan } from './failure/fingerprint.ts';
export { isExpired, knownBugOf, knownBugSchema, knownEntryLine } from './failure/known-bug.ts';
export { isReportOf, type JudgedViolations, splitJudgement } from './failure/split-judgement.ts';
export type { Standing, Told, Violation } from './failure/violation.ts';
export type { FaultCoverage } from './fault-coverage.ts';
export { type AddedFault, addedFaults, faultRecord, purposeWords } from './fault-record.ts';
export {
  eventTexts,
  type FaultWindow,
  faultWindows,
  isStuckMember,
  mayOnlyRead,
  nemesisEvent,
  partsOfWindow,
  stepWindows,
} from './fault-windows.ts';
export { hiddenFinalCheck } from './hidden-final-check.ts';
export { finalChecker, judgeFinalCheck, noDataText, vainSabotage } from './judge-final-check.ts';
export { judgeHistory, questionAbout } from './judge-history.ts';
export { type JudgedRun, type Judgement, type JudgingLimits, judgeRun } from './judge-run.ts';
export { lostState } from './lost-state.ts';
export { nemesisLines } from './nemesis-lines.ts';
export { isCrash, restartSentence, standingExits } from './node-exits.ts';
export { nodeFailures } from './node-failures.ts';
export { hasOldData, oldDataNote } from './old-data.ts';
export { hostLoadUsual, outageFindings } from './outages/judge-outage.ts';
export { OperationKinds } from './outages/operation-kinds.ts';
export { outageText, timeText } from './outages/outage-words.ts';
export { isJudged, Outages, writesEach } from './outages/outages.ts';
export {
  checkSubject,
  faultSubject,
  subjectText,
  verdictAmongMany,
  verdictOfShortRun,
} from './proofs.ts';
export type { LoggedCrash } from './read-crashes.ts';
export { mayStillLoop } from './restart-loops.ts';
export { roleFacts, runCourse } from './role-facts.ts';
export { roleReach } from './role-reach.ts';
export { reasonIdOf, rowOf, ruleOf } from './rules.ts';
export type { AddedFacts, ClockFacts, RunFacts, SimulationFacts, WindowFacts } from './run-facts.ts';
export { firstStopNotes, stopSentences } from './stop-notes.ts';
export { TrueValues } from './true-values.ts';
export { askedFaults, proofOfAnyFault, proofsOfAsked } from './verdict/asked-faults.ts';
export { type Evidence, hinderedIn, noEvidence, together, type WantedProof } from './verdict/evidence.ts';
export { evidenceOfCommand } from './verdict/evidence-of-command.ts';
export { evidenceOfRun, evidenceOfVerdict } from './verdict/evidence-of-run.ts';
export {
  anyFault,
  effectSubject,
  heldThreads,
  isOutageSubject,
  isPromise,
  isTurnSubject,
  onRealNodesSubject,
  otherValuesSubject,
  partSubject,
  subjectOfEntry,
  turnSubject,
  workloadSubject,
} from './verdict/subjects.ts';
export {
  type CommandEvidence,
  type CommandVerdict,
  commandsTogether,
  doubtFields,
  storedDoubts,
  verdictOf,
} from './verdict/verdict-of.ts';
export type { RuleResult } from './verdict-table.ts';
export { isEffective } from './window-outcomes.ts';
export { windowStartMs } from './window-start.ts';
export { type RunWorkload, readsBack, workloadOf, workloadOfRun } from './workloads.ts';
