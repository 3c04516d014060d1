import { exitSentence, isCrash, restartSentence } from '../node-exits.ts';
import { provedLoopsIn } from '../restart-loops.ts';
import type { RunFacts } from '../run-facts.ts';
import {
  isHeldToRecovery,
  lostKindSentence,
  lostKindsIn,
  messageLoopIn,
  noWriteIn,
  recoveryDoubt,
  silentNodesIn,
  stallIn,
  stopDoubt,
  stopIn,
  unreadyRoleIn,
  unreliableNodesIn,
} from '../stuck-cluster.ts';
import type { VerdictRow } from './verdict-row.ts';

/** The rules that make a run `invalid`. */
export const violationRows: readonly VerdictRow[] = [
  {
    rule: 'checker',
    verdict: 'invalid',
    find: ({ verdicts }) =>
      verdicts.flatMap(({ checker, verdict }) =>
        verdict.kind === 'invalid' ? verdict.evidence.map((sentence) => `${checker}: ${sentence}`) : [],
      ),
  },
  {
    rule: 'alarm',
    verdict: 'invalid',
    find: ({ alarms }) =>
      alarms.map(({ node, message }) => ({ node, sentence: `${node} raised an alarm: ${message}` })),
  },
  {
    rule: 'crash',
    verdict: 'invalid',
    find: (facts) => [...new Set(facts.unexpectedExits.filter((exit) => isCrash(exit, facts)).map(exitSentence))],
  },
  {
    rule: 'stall',
    verdict: 'invalid',
    find: (facts) => (isHeldToRecovery(facts) ? stallIn(facts) : []),
  },
  {
    rule: 'noWrite',
    verdict: 'invalid',
    find: (facts) => (recoveryDoubt(facts) === null ? noWriteIn(facts) : []),
  },
  {
    rule: 'lostOperation',
    verdict: 'invalid',
    find: (facts) => lostKindsIn(facts, 'invalid').map((kind) => lostKindSentence(kind, facts)),
  },
  {
    rule: 'silentNode',
    verdict: 'invalid',
    find: (facts) => (recoveryDoubt(facts) === null ? silentNodesIn(facts) : []),
  },
  {
    rule: 'unreadyRole',
    verdict: 'invalid',
    find: (facts) => (recoveryDoubt(facts) === null ? unreadyRoleIn(facts) : []),
  },
  { rule: 'lostRole', verdict: 'invalid', find: provedLoopsIn },
  {
    rule: 'noWriteDuringFaults',
    verdict: 'invalid',
    find: (facts) => (stopDoubt(facts) === null ? stopIn(facts) : []),
  },
  {
    rule: 'unreliableNode',
    verdict: 'invalid',
    find: (facts) => (recoveryDoubt(facts) === null ? unreliableNodesIn(facts) : []),
  },
  {
    rule: 'messageLoop',
    verdict: 'invalid',
    find: (facts) => messageLoopIn(facts, 'invalid'),
  },
  ...(['calmExit', 'calmError'] as const).map(
    (rule): VerdictRow => ({
      rule,
      verdict: 'invalid',
      // Errors follow from a crash, and from the first disturbance.
      find: ({ disturbances: [first] = [], unexpectedExits }) =>
        first?.rule === rule && unexpectedExits.length === 0 ? [first.sentence] : [],
    }),
  ),
  { rule: 'failedTakeover', verdict: 'invalid', find: failedTakeoverIn },
];

/** A build has to serve the data of its baseline even if its definition promises no recovery. A crash has its own rule. */
function failedTakeoverIn(facts: RunFacts): readonly string[] {
  const { hasFirstBuild, isInterrupted, endedEarlyMs, unexpectedExits, restarts = [], unreadyNode, final } = facts;
  if (hasFirstBuild !== true || isInterrupted || endedEarlyMs !== undefined) return [];
  if (unexpectedExits.some((exit) => isCrash(exit, facts))) return [];
  const looping = restarts.find(({ node, isLooping }) => isLooping || node === unreadyNode);
  if (looping !== undefined) return [restartSentence({ ...looping, isLooping: true })];
  if (unreadyNode !== undefined) return [`${unreadyNode} did not become ready`];
  const promised = { ...facts, system: { ...facts.system, promisesRecovery: true } };
  const refusals = !facts.system.promisesRecovery && recoveryDoubt(promised) === null ? noWriteIn(facts) : [];
  if (refusals.length > 0) return refusals;
  return final !== null && final.ok < final.wanted ? [`only ${final.ok} of ${final.wanted} final reads succeeded`] : [];
}
