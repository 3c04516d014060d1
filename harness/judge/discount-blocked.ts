import type { Op } from '#checker';
import { blockedText, exitStatus, firstErrorLine, isNetworkFailure } from '#foundation';
import type { BlockedAttempt } from '#interfaces';
import { crashOf } from './crash.ts';
import { exitSentence } from './node-exits.ts';
import { rowOf, ruleOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import type { RuleResult } from './verdict-table.ts';

type Judged = Readonly<{ facts: RunFacts; found: readonly RuleResult[] }>;
type Run = Readonly<{ ops: readonly Op[]; nodes: readonly string[] }>;
type NodeExit = RunFacts['unexpectedExits'][number];

/** A node that gives up on a host does so after about the same time in each life. This leaves room for a slower machine. */
const lifeMargin = 1.5;

/**
 * Makes each finding `unknown` that the closed network could explain, and names what was blocked. Many programs only look for updates or
 * send statistics, so wrong data stays a violation, and so does a crash with another cause. Pure.
 */
export function discountBlocked(judged: Judged, attempts: readonly BlockedAttempt[], { ops, nodes }: Run): Judged {
  if (attempts.length === 0) return judged;
  const { facts, found } = judged;
  const hosts = attempts.flatMap(({ target }) => target?.replace(/:\d+$/, '') ?? []);
  const namesTarget = (text: string): boolean => wordsIn(text).some((word) => hosts.includes(word));
  const mayBeBlocked = (one: NodeExit): boolean => {
    const { message } = one.crash ?? crashOf(one);
    const tried = attempts.filter(({ service }) => service === one.node);
    const unsurvived = tried.filter((attempt) => !hasSurvived(attempt, one, ops));
    const hasNoError = firstErrorLine([message]) < 0;
    if (namesTarget(message)) return true;
    if (hasNoError && tried.length > 0 && unsurvived.length === 0) return false;
    // A closed network refuses no connection, and lets the nodes reach each other.
    const isPeer = (word: string): boolean => word !== one.node && nodes.includes(word);
    if (/connection refused|ECONNREFUSED/i.test(message) || wordsIn(message).some(isPeer)) return false;
    // After a fault, a host without a name may have been a killed peer.
    const isCalm = !ops.some(({ process, timeNs }) => typeof process !== 'number' && timeNs <= (one.atNs ?? Infinity));
    if (!tried.some(({ target }) => target !== null || isCalm)) return false;
    const hasGivenUp = one.exit !== undefined && 'code' in one.exit && one.exit.code < 128;
    return isNetworkFailure(message) || (hasGivenUp && hasNoError);
  };
  const exits = facts.unexpectedExits.filter(mayBeBlocked);
  const areAlarmsBlocked = facts.alarms.every(({ message }) => namesTarget(message));
  const isExplained = (finding: RuleResult): boolean => {
    const { id, family } = ruleOf(finding);
    if (finding.verdict === 'valid' || family === 'data' || family === 'leaders') return false;
    if (id === 'alarm') return areAlarmsBlocked;
    if (id === 'crash' || id === 'unexpectedExit') return exits.some((one) => exitSentence(one) === finding.sentence);
    return id === 'calmError' || (family === 'stuck' && facts.ops.ok === 0) || namesTarget(finding.sentence);
  };
  const kept = found.filter((finding) => !isExplained(finding));
  const doubt =
    found.find(isExplained) ??
    (hasFailingKind(ops) ? kept.find((one) => one.verdict === 'unknown' && !ruleOf(one).isOfHarness) : undefined);
  if (doubt === undefined) return { facts, found: [...found, ...noteOn(attempts)] };
  const blocked: RuleResult = {
    row: rowOf('closedNetwork'),
    verdict: 'unknown',
    exitStatus: exitStatus.unknown,
    isComplaint: true,
    sentence: `${blockedText(attempts)}, which could explain this: ${doubt.sentence}`,
  };
  const violations = kept.filter(({ verdict }) => verdict === 'invalid');
  return {
    facts: {
      ...facts,
      unexpectedExits: facts.unexpectedExits.filter((one) => !exits.includes(one)),
      ...(areAlarmsBlocked && { alarms: [] }),
    },
    found: [...violations, blocked, ...kept.filter((one) => !violations.includes(one))],
  };
}

/** Whether the first life of the node went on after the attempt for far longer than the whole life that has ended. No fault had hit it yet. */
function hasSurvived({ firstAtMs }: BlockedAttempt, { lifeMs, atNs }: NodeExit, ops: readonly Op[]): boolean {
  const faultNs = ops.find(({ process }) => typeof process !== 'number')?.timeNs;
  if (firstAtMs === undefined || lifeMs === undefined || atNs === undefined || faultNs === undefined) return false;
  return faultNs < atNs && faultNs / 1e6 - firstAtMs > lifeMargin * lifeMs;
}

function wordsIn(text: string): readonly string[] {
  return text.split(/[^\w.-]+/).map((word) => word.replace(/\.$/, ''));
}

/** The part of the system that needs such a host was not tested. */
function noteOn(attempts: readonly BlockedAttempt[]): readonly RuleResult[] {
  const named = attempts.filter(({ target }) => target !== null);
  if (named.length === 0) return [];
  return [
    { row: rowOf('blockedAttempt'), verdict: 'valid', exitStatus: exitStatus.valid, sentence: blockedText(named) },
  ];
}

/** Whether no operation of some kind has succeeded. A compare-and-set may rightly fail each time. */
function hasFailingKind(ops: readonly Op[]): boolean {
  const ofClients = ops.filter(({ process, f }) => typeof process === 'number' && f !== 'cas');
  return [...Map.groupBy(ofClients, ({ f }) => f).values()].some((all) => all.every(({ type }) => type !== 'ok'));
}
