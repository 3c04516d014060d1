import { digestProblems } from '#checker';
import { sum } from '#foundation';
import { faultKindText } from '../fault-kind-text.ts';
import type { WindowFacts } from '../run-facts.ts';
import {
  isDemanding,
  isEach,
  isEffective,
  isNothing,
  isRecoveryCut,
  isShownLater,
  leavesQuorum,
  windowName,
} from '../window-outcomes.ts';
import type { VerdictRow } from './verdict-row.ts';

/** The rules about the service during and after the faults, and about data that nobody has read. */
export const progressRows: readonly VerdictRow[] = [
  {
    rule: 'notHealed',
    verdict: 'unknown',
    isComplaint: true,
    find: ({ notHealed }) => notHealed.map((sentence) => `not everything was healed at the end: ${sentence}`),
  },
  {
    rule: 'unpredictedOutage',
    verdict: 'unknown',
    isOfWindows: true,
    demand: 'progress',
    find: (facts) =>
      facts.windows
        .filter((window) => isDemanding(window, facts) && isNothing(window.during))
        .map(
          (window) =>
            `no operation succeeded during ${windowName(window)}, although enough nodes were alive and connected for ${facts.system.quorumText}${beforeProof([window])}`,
        ),
  },
  {
    rule: 'predictedOutage',
    verdict: 'valid',
    isOfWindows: true,
    demand: 'progress',
    find: ({ windows, system }) => {
      const [first, ...more] = windows.filter(
        (window) => isEffective(window) && window.prediction === 'cannot' && isNothing(window.during),
      );
      if (first === undefined) return [];
      const others =
        more.length === 0
          ? ''
          : ` and window${more.length === 1 ? '' : 's'} ${more.map(({ number }) => number).join(', ')}`;
      return [
        `no operation succeeded during ${windowName(first)}${others}, which is expected: too few nodes were left for ${system.quorumText}${beforeProof([first, ...more])}`,
      ];
    },
  },
  {
    rule: 'noProgressUnderFault',
    verdict: 'unknown',
    isOfWindows: true,
    demand: 'progress',
    find: (facts) => {
      const { faultKinds, windows, hasReads } = facts;
      return faultKinds
        .filter((kind) => {
          const ofKind = windows.filter((window) => window.kind === kind && leavesQuorum(window));
          return (
            ofKind.some((window) => isDemanding(window, facts)) &&
            !ofKind.some(({ during }) => isEach(during, hasReads))
          );
        })
        .map((kind) => {
          const withoutReads = windows.some(({ during }) => during.upkeep !== undefined) ? 'a write' : 'an operation';
          return `no window of ${faultKindText(kind, windows)} that leaves a quorum saw ${hasReads ? 'both a read and a write' : withoutReads} succeed`;
        });
    },
  },
  {
    rule: 'noProgressAfterHeal',
    verdict: 'unknown',
    isOfWindows: true,
    demand: 'progress',
    find: (facts) => {
      const { windows, hasReads, isInterrupted } = facts;
      return (
        windows
          .filter((window) => !isRecoveryCut(window, facts))
          .filter(({ outcome, afterHeal }) => outcome !== 'no-target' && !isEach(afterHeal, hasReads))
          .filter((window) => !isShownLater(window, facts))
          // An interrupted run stops its workload in the middle of a window.
          .filter((window) => !(isInterrupted && window === windows.at(-1)))
          .map((window) => {
            const withoutReads = isNothing(window.afterHeal) ? 'operation' : 'write';
            return `no ${hasReads ? 'read and write' : withoutReads} succeeded after ${windowName(window)} was healed`;
          })
      );
    },
  },
  {
    rule: 'unreadState',
    verdict: 'unknown',
    demand: 'kept-state',
    find: ({ keptState = [], windows }) =>
      keptState.flatMap(({ workload, unread }) => {
        const [first, ...more] = windows.filter(({ number }) => unread.includes(number));
        if (first === undefined) return [];
        const others = more.length === 0 ? '' : ` and ${more.length} more`;
        return [
          `nothing that the workload ${workload} had written before ${windowName(first)}${others} was read afterwards, so a loss of data would not have been noticed`,
        ];
      }),
  },
  {
    rule: 'unreadAppends',
    verdict: 'unknown',
    demand: 'rich-history',
    find: ({ lists }) =>
      lists !== null && lists.shown < lists.appends
        ? [
            `${lists.appends - lists.shown} of ${lists.appends} acknowledged appends were never read by another transaction, so their position was not verified`,
          ]
        : [],
  },
  {
    rule: 'noJoinedLists',
    verdict: 'unknown',
    demand: 'rich-history',
    find: ({ lists }) =>
      lists?.joined === 0 ? ['no transaction that succeeded touched several lists, so atomicity was not tested'] : [],
  },
  {
    rule: 'missingFinalReads',
    verdict: 'unknown',
    find: ({ final, isInterrupted }) => {
      if (final === null) return [{ sentence: 'the run ended before the final reads', reasonId: 'cancelled' }];
      if (final.ok >= final.wanted) return [];
      const sentence = `${few(final.ok)} of ${final.wanted} final reads succeeded`;
      // Such a run has no time to repeat a read that has timed out.
      if (isInterrupted) return [{ sentence, reasonId: 'cancelled' }];
      return [
        { sentence, isComplaint: true, ...(final.areUnanswered === true && { reasonId: 'unansweredFinalReads' }) },
      ];
    },
  },
  {
    rule: 'digestsDiffer',
    verdict: 'unknown',
    find: ({ digests, system }) => {
      const differs = digests?.some((one) =>
        digests.some((other) => one.applied === other.applied && one.digest !== other.digest),
      );
      const problems = system.hasDigests ? digestProblems(digests, system.nodeCount) : [];
      return problems.map((sentence) => ({ sentence, ...(differs === true && { isComplaint: true }) }));
    },
  },
];

function few(count: number): string {
  return count === 0 ? 'none' : `only ${count}`;
}

/** The rows of windows without a success since their proof may still count some since their injection. */
function beforeProof(windows: readonly WindowFacts[]): string {
  const count = sum(windows.map(({ injectedMs, startMs, counts }) => (injectedMs < startMs ? counts.ok : 0)));
  return count === 0 ? '' : ` (except ${count} that began before a fault was proved)`;
}
