import { deniedAnswersIn } from '../denied-answers.ts';
import { exitSentence, isCrash, restartSentence } from '../node-exits.ts';
import { outageFindings } from '../outages/judge-outage.ts';
import { checkComplains, checkSubject, type Shortfall } from '../proofs.ts';
import { failingNodesIn, isFailing, quietRolesIn, stoppedRolesIn, unprovedRolesIn } from '../role-findings.ts';
import { stopSentences } from '../stop-notes.ts';
import { unreachedRolesIn } from '../tested-roles.ts';
import { hasOnlyIdleCuts, isEffective } from '../window-outcomes.ts';
import type { VerdictRow } from './verdict-row.ts';

/** The rules about a run that is not whole or did nothing, and about nodes and checks that show trouble without a proof. */
export const healthRows: readonly VerdictRow[] = [
  {
    rule: 'wrongRecord',
    verdict: 'unknown',
    find: ({ contradictions }) =>
      contradictions.map((sentence) =>
        sentence.includes(', but its port stayed open.')
          ? { sentence, reasonId: 'backgroundServer' }
          : `the record of this run is wrong, so the run proves nothing about the system: ${sentence}`,
      ),
  },
  {
    rule: 'filesDiffer',
    verdict: 'unknown',
    find: ({ doubts, offDiskDoubts = [] }) =>
      doubts.map((sentence) => (offDiskDoubts.includes(sentence) ? { sentence, reasonId: 'fileOffDisk' } : sentence)),
  },
  {
    rule: 'endedEarly',
    verdict: 'unknown',
    find: ({ endedEarlyMs: ms }) =>
      ms === undefined
        ? []
        : [`the run ended early, at a sign of a violation after ${(ms / 1000).toFixed(1)} s, so it shows no later one`],
  },
  {
    rule: 'recoverySkipped',
    verdict: 'unknown',
    find: ({ skipsRecovery = false, final }) =>
      skipsRecovery && final !== null ? ['the run was cut short before it had shown that the system recovers'] : [],
  },
  { rule: 'maybeOutage', verdict: 'unknown', find: (facts) => outageFindings(facts, 'unknown') },
  {
    rule: 'noSuccess',
    verdict: 'unknown',
    demand: 'operations',
    find: ({ ops }) => {
      if (ops.invoked === 0)
        return [{ sentence: 'no operation was issued, so nothing was tested', reasonId: 'noOperation' }];
      const sentence = `none of ${ops.invoked} operations succeeded, so nothing was tested`;
      return ops.ok === 0 ? [{ sentence, isComplaint: true }] : [];
    },
  },
  {
    rule: 'noEffectiveFault',
    verdict: 'unknown',
    demand: 'effects',
    find: (facts) =>
      facts.faultKinds.length === 0 || facts.windows.some(isEffective) || hasOnlyIdleCuts(facts)
        ? []
        : [
            ...facts.windows
              .filter(({ kind }) => kind === 'quorums')
              .slice(0, 1)
              .map(
                ({ evidence }): Shortfall => ({
                  sentence: `the change of the quorums was not proved: ${evidence}`,
                  reasonId: 'unprovedQuorums',
                }),
              ),
            'no fault took effect, so fault tolerance was not tested',
          ],
  },
  {
    rule: 'onlyIdleCuts',
    verdict: 'valid',
    find: (facts) => (hasOnlyIdleCuts(facts) ? ['the nodes sent no message over a link while it was cut'] : []),
  },
  {
    rule: 'undecidedChecker',
    verdict: 'unknown',
    find: ({ verdicts, isInterrupted }) =>
      verdicts.flatMap(({ checker, verdict }) =>
        (verdict.kind === 'unknown' ? verdict.reasons : []).map(
          (reason): Shortfall => ({
            sentence: `${checker}: ${reason}`,
            ...(isInterrupted && verdict.code === undefined && { reasonId: 'cancelled' }),
            ...(verdict.code === 'saw-nothing' && {
              demand: 'declarations',
              subject: checkSubject(checker),
              reasonId: 'idleCheck',
            }),
            ...(verdict.reasonId && { reasonId: verdict.reasonId }),
            ...(verdict.code === checkComplains && { isComplaint: true }),
            // A run that is cut short has little time for its final reads, which says nothing about the system.
            ...(verdict.code === 'unfinished' && !isInterrupted && { isComplaint: true }),
          }),
        ),
      ),
  },
  {
    rule: 'failedSelfTest',
    verdict: 'unknown',
    find: ({ selfTests }) =>
      selfTests
        .filter(({ outcome }) => outcome !== 'convicted')
        .map(
          ({ violation, outcome, reason }): Shortfall => ({
            sentence: `the checker did not pass its self-test with a planted ${violation}: ${reason}`,
            ...(outcome === 'skipped' && { demand: 'rich-history' }),
          }),
        ),
  },
  {
    rule: 'unexpectedExit',
    verdict: 'unknown',
    isComplaint: true,
    find: (facts) =>
      facts.unexpectedExits
        .filter((exit) => !isCrash(exit, facts))
        .map((one) => ({
          sentence: exitSentence(one),
          ...(one.exit && 'memoryLimitBytes' in one.exit && { reasonId: 'outOfMemory' }),
          ...(one.isOfCancelledJob === true && { reasonId: 'cancelled' }),
        })),
  },
  {
    rule: 'restartLoop',
    verdict: 'unknown',
    isComplaint: true,
    find: (facts) =>
      (facts.restarts ?? [])
        .filter(
          ({ node, isLooping }) => isLooping && !outageFindings(facts, 'invalid').some((one) => one.node === node),
        )
        .map(restartSentence),
  },
  { rule: 'failingNode', verdict: 'unknown', isComplaint: true, find: failingNodesIn },
  {
    rule: 'restarts',
    verdict: 'valid',
    find: (facts) =>
      (facts.restarts ?? [])
        .filter(({ node, isLooping }) => !isLooping && !isFailing(node, facts))
        .map(restartSentence),
  },
  { rule: 'stopNote', verdict: 'valid', find: ({ stopNotes = [] }) => stopSentences(stopNotes) },
  { rule: 'stoppedRole', verdict: 'unknown', isComplaint: true, find: stoppedRolesIn },
  { rule: 'unprovedRole', verdict: 'unknown', demand: 'declarations', find: unprovedRolesIn },
  { rule: 'deniedAnswers', verdict: 'unknown', demand: 'declarations', find: deniedAnswersIn },
  {
    rule: 'unreachedRole',
    verdict: 'unknown',
    demand: 'declarations',
    find: ({ testedRoles = [] }) => unreachedRolesIn(testedRoles),
  },
  { rule: 'quietRole', verdict: 'valid', find: quietRolesIn },
];
