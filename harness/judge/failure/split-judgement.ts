/**
 * One run may show several violations: two leaders, then replicas that differ, then a stale read. The earliest is nearest to the cause, so
 * a report begins with it and a hunt groups by it. This file takes a judgement apart into its violations, and says which are alike.
 */

import { gistOfLine } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import { hasSeveralRoles, roleOfNode } from '#nemesis';
import type { ThreadStack } from '#simulator';
import { type KindSource, kindAliases, namesError } from '#upgrade';
import { costViolationKind } from '../costs/fault-costs.ts';
import { type Crash, crashKey, crashOf, framesKey, mayBeAbort, sanitizerKey, sanitizerText } from '../crash.ts';
import { finalChecker } from '../judge-final-check.ts';
import type { Judgement } from '../judge-run.ts';
import { isCrash } from '../node-exits.ts';
import type { LoggedCrash } from '../read-crashes.ts';
import { type RuleId, ruleOf } from '../rules.ts';
import { messageWords, stableWords, withoutHexLetters } from '../stable-words.ts';
import { findingsOfRule, type RuleResult } from '../verdict-table.ts';
import type { Violation } from './violation.ts';

export type JudgedViolations = Pick<Judgement, 'verdict' | 'findings' | 'facts' | 'plan'>;

/** A judgement with a single violation. */
export type JudgementPart = Required<Pick<Violation, 'aliases' | 'lapsedKinds'>> &
  Omit<Part, 'report' | 'threads' | 'onRealNodes' | 'earlier'>;

type Kind = KindSource & Pick<Violation, 'family' | 'isCustom'> & Partial<Pick<Violation, 'place'>>;
type Report = NonNullable<KindSource['report']>;
type ReportKind = Kind & Readonly<{ report: Report }>;
/** `onRealNodes`: the kind that a simulated crash has there; absent: the same. `earlier`: those that earlier releases gave a crash. */
type Part = Kind & Readonly<{ judgement: JudgedViolations; onRealNodes?: string; earlier?: readonly EarlierKind[] }>;
/** `isTelling`: it names an error or a function. */
type EarlierKind = Readonly<{ kind: string; isTelling: boolean }>;

/** One lost write has each of these names, depending on which operations happen to see it. */
const ofLostWrites: readonly string[] = [
  'Stale read',
  'Lost write',
  'Lost update',
  'Not linearizable',
  'Revision went back',
];
/** These rules have a violation for each verdict, alarm or exit. */
const ofSingleFacts: readonly RuleId[] = ['checker', 'alarm', 'crash'];
/** A runtime prints its report at most this long before the exit. */
const reportMs = 2000;
const customKindsMax = 20;

/** The violations of an invalid run, in the order of the verdict table. Pure. */
export function splitJudgement(whole: JudgedViolations): readonly JudgementPart[] {
  const { facts, plan } = whole;
  const invalid = whole.findings.filter(({ verdict }) => verdict === 'invalid');
  const only = (findings: readonly RuleResult[], own: Partial<typeof facts> = {}): JudgedViolations => ({
    ...whole,
    findings,
    facts: { ...facts, verdicts: [], alarms: [], unexpectedExits: [], loggedCrashes: [], ...own },
  });
  const inRule = (rule: RuleId, own: Partial<typeof facts>): JudgedViolations =>
    only(invalid.some((one) => ruleOf(one).id === rule) ? findingsOfRule(rule, { ...facts, ...own }) : [], own);
  const crashes = facts.unexpectedExits
    .filter((exit) => isCrash(exit, facts))
    .map((exit) => ({ ...exit, crash: exit.crash ?? crashOf(exit) }));
  const exits = crashes.filter(
    (exit, place) => !crashes.slice(0, place).some((earlier) => isRepeatedBy(earlier, exit, plan.nodes)),
  );
  const stuck = invalid.filter((one) => ruleOf(one).family === 'stuck');
  const place = deadlockPlace(facts.threads);
  const others = invalid.filter((one) => !stuck.includes(one) && !ofSingleFacts.some((id) => id === ruleOf(one).id));
  const all: readonly Part[] = [
    ...facts.verdicts
      .flatMap((named) => (isCustom(named) ? messagesOf(named, plan.nodes) : anomaliesOf(named)))
      .map((named) => ({
        ...kindOfVerdict(named),
        isCustom: isCustom(named) || named.checker === finalChecker,
        judgement: inRule('checker', { verdicts: [named] }),
      })),
    ...facts.alarms.flatMap((alarm) => {
      const keys = exits
        .filter((exit) => isReasonOf(exit, alarm))
        .map(({ crash }) => crashKey(crash, plan.nodes).functions);
      const judgement = inRule('alarm', { alarms: [alarm] });
      return (keys.length === 0 ? [null] : keys).map((functions) => ({
        ...kindOfMessage(alarm.message, (message) =>
          kindOfReport('alarm', { words: stableWords(gistOfLine(message), plan.nodes), functions }),
        ),
        ...(alarm.isGeneric === true && { place: functions }),
        judgement,
      }));
    }),
    ...exits
      .filter((exit) => !facts.alarms.some((alarm) => isReasonOf(exit, alarm)))
      .map((one) => {
        const status = one.exit !== undefined && 'code' in one.exit ? `status ${one.exit.code}` : 'without an exit';
        const kindOf = (crash: Crash): ReportKind =>
          kindOfMessage(crash.message, (message) => {
            const key = crashKey({ ...crash, message }, plan.nodes);
            return kindOfReport(key.words === '' ? `crash ${crash.signal ?? status}` : 'crash', key);
          });
        const plain = kindOf(one.crash);
        // Only the simulator reads stacks, and an entry of `known` from real nodes has to hold there too.
        const isStackOfSimulator = facts.simulation !== undefined && one.crash.sanitizer === undefined;
        // The last words of an abort may not reach the log.
        const message = facts.simulation === undefined && mayBeAbort(one.exit) ? '' : one.crash.message;
        const frames = isStackOfSimulator ? crashOf(one).frames : one.crash.frames;
        const onRealNodes = kindOf({ ...one.crash, frames, message }).kind;
        const earlier = (one.crash.earlierMessages ?? []).flatMap((words) =>
          [one.crash.frames, frames].map((stack) => {
            const crash = { ...one.crash, frames: stack, message: words };
            return { kind: kindOf(crash).kind, isTelling: namesError(words) || crashKey(crash, []).functions !== null };
          }),
        );
        return {
          earlier,
          ...bySanitizer(one.crash, plain, { sort: 'crash', status: one.status }),
          ...(onRealNodes !== plain.kind && { onRealNodes }),
          judgement: inRule('crash', { unexpectedExits: [one] }),
        };
      }),
    ...(stuck.length === 0
      ? []
      : [
          {
            kind: place === null ? 'stuck' : `deadlock in ${place}`,
            ...(place !== null && { threads: facts.threads }),
            place,
            family: 'stuck' as const,
            judgement: only(stuck),
          },
        ]),
    ...others.flatMap((one): readonly Part[] => {
      if (ruleOf(one).id === 'cost' && plan.costLimit !== undefined)
        return [
          {
            kind: costViolationKind(plan.costLimit),
            place: plan.costLimit.cost,
            family: 'report',
            judgement: only([one]),
          },
        ];
      const logged = facts.loggedCrashes?.filter(({ row, node }) => row === one.row && node === one.node) ?? [];
      if (logged.length === 0)
        return [{ kind: one.row, family: ruleOf(one).family ?? 'report', judgement: only([one]) }];
      return logged
        .filter((report) => !crashes.some((exit) => isReportOf(exit, report)))
        .map((report) => {
          const plain = kindOfMessage(report.message, (message) => {
            const key = crashKey({ ...report, message }, plan.nodes);
            // A runtime has the same words for many bugs.
            return { ...kindOfReport(one.row, key), place: key.functions };
          });
          return {
            ...bySanitizer(report, plain, { sort: one.row }),
            judgement: only([one], { loggedCrashes: [report] }),
          };
        });
    }),
  ];
  return all.filter(({ judgement }) => judgement.findings.length > 0).map(withRole);
}

/** The functions in which threads wait for each other. No other wait is a place, because idle threads and the victims of a lock wait anywhere. */
function deadlockPlace(threads: readonly ThreadStack[] = []): string | null {
  const places = threads.flatMap(({ lock, frames }) => (lock === 'deadlock' ? (framesKey(frames) ?? []) : []));
  return [...new Set(places)].toSorted().join(' and ') || null;
}

/** Different programs may end in the same words, so the kind of a report names the role of its node. */
function withRole({ report: source, threads, onRealNodes, earlier = [], ...part }: Part): JudgementPart {
  const { facts, plan } = part.judgement;
  const [report] = [...facts.unexpectedExits, ...facts.alarms, ...(facts.loggedCrashes ?? [])];
  const role = report && hasSeveralRoles(plan) ? roleOfNode(plan, report.node) : undefined;
  const inRole = (kind: string): string => (role === undefined ? kind : `${role.name}: ${kind}`);
  const aliases = kindAliases({ kind: part.kind, report: source, threads }, plan.nodes, inRole);
  const kindsOf = (isTelling: boolean): readonly string[] =>
    earlier.flatMap((one) => (one.isTelling === isTelling && one.kind !== part.kind ? inRole(one.kind) : []));
  return {
    ...part,
    kind: inRole(part.kind),
    aliases: [...aliases, ...[onRealNodes ?? []].flat().map(inRole), ...kindsOf(true)],
    lapsedKinds: kindsOf(false),
  };
}

type CrashedNode = Readonly<{ node: string; atNs?: number; crash: Crash }>;

type CrashedExit = JudgedViolations['facts']['unexpectedExits'][number] & CrashedNode;

/** A node that the run has started again may meet the same error in the same function once more, and from another caller. */
function isRepeatedBy(earlier: CrashedExit, later: CrashedExit, nodes: readonly string[]): boolean {
  const errorOf = ({ node, status, crash }: CrashedExit): string => {
    const { words, functions } = crashKey(crash, nodes);
    return [node, status, words, functions?.split(' < ')[0]].join();
  };
  const { restartedAtNs = Number.POSITIVE_INFINITY } = earlier;
  return (later.atNs ?? 0) >= restartedAtNs && errorOf(earlier) === errorOf(later);
}

/** A node that stops with an alarm shows one violation. */
function isReasonOf({ node, crash }: CrashedNode, alarm: Readonly<{ node: string; message: string }>): boolean {
  return node === alarm.node && crash.message.includes(alarm.message);
}

/** A crash that is seen in the log and by the exit is one violation. */
export function isReportOf({ node, atNs, crash }: CrashedNode, report: LoggedCrash): boolean {
  const [own, reported] = [crash, report].map(({ frames }) => frames[0]?.name);
  if (node !== report.node) return false;
  if (report.sanitizer !== undefined)
    return crash.sanitizer !== undefined && sanitizerText(crash.sanitizer) === sanitizerText(report.sanitizer);
  if (own !== undefined && reported !== undefined) return own === reported;
  return atNs === undefined || report.atMs === null || Math.abs(atNs / 1e6 - report.atMs) <= reportMs;
}

/** The report of a sanitizer has one kind, whether or not it ends the node. `plain`: the kind that the crash has without it. */
function bySanitizer({ sanitizer }: Crash, plain: ReportKind, ofSanitizer: Report['ofSanitizer']): Kind {
  if (sanitizer === undefined) return plain;
  const key = sanitizerKey(sanitizer);
  return { ...kindOfReport('sanitizer', key), place: key.functions, report: { ...plain.report, ofSanitizer } };
}

/** A hexadecimal number such as `e` differs from run to run, like any other number. */
function kindOfMessage(message: string, kindOf: (message: string) => Kind): ReportKind {
  const own = kindOf(withoutHexLetters(message));
  return { ...own, report: { message, kindOf: (other) => kindOf(other).kind, plainKind: own.kind } };
}

function kindOfReport(sort: string, { words, functions }: ReturnType<typeof crashKey>): Kind {
  const kind = `${sort} ${words}`.trimEnd();
  return {
    kind: functions === null ? kind : `${kind} in ${functions}`,
    family: 'report',
    place: functions ?? (words || null),
  };
}

/** An invalid verdict, and one for each other anomaly that its checker has found. */
function anomaliesOf({ checker, verdict }: NamedVerdict): readonly NamedVerdict[] {
  if (verdict.kind !== 'invalid') return [];
  const { evidence, otherAnomalies = [] } = verdict;
  return [
    { checker, verdict },
    ...otherAnomalies.map((other): NamedVerdict => ({ checker, verdict: { kind: 'invalid', evidence, ...other } })),
  ];
}

function isCustom({ verdict }: NamedVerdict): boolean {
  return 'model' in verdict && verdict.model === 'function';
}

/** A verdict for each sort of message of a custom check. */
function messagesOf({ checker, verdict }: NamedVerdict, nodes: readonly string[]): readonly NamedVerdict[] {
  if (verdict.kind !== 'invalid') return [];
  const byWords = Map.groupBy(verdict.evidence, (message) => messageWords(message, nodes));
  return [...byWords].slice(0, customKindsMax).map(([words, evidence]) => ({
    checker,
    verdict: { ...verdict, evidence, code: words === '' ? checker : `${checker}: ${words}` },
  }));
}

function kindOfVerdict({ checker, verdict: { code = checker } }: NamedVerdict): Kind {
  if (checker.startsWith('assertion [')) return { kind: checker, family: 'report', place: checker };
  if (code === 'Two leaders') return { kind: code, family: 'leaders' };
  return { kind: ofLostWrites.includes(code) ? 'Lost or stale data' : code, family: 'data' };
}
