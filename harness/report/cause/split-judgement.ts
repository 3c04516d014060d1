/**
 * One run may show several violations: two leaders, then replicas that differ, then a stale read. The earliest is nearest to the cause, so
 * a report begins with it and a hunt groups by it. This file takes a judgement apart into its violations, and says which are alike.
 */

import { maskedText } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import { firstError } from '../../judge/first-error-line.ts';
import type { Judgement } from '../../judge/judge-run.ts';
import { isCrash } from '../../judge/node-exits.ts';
import type { RuleResult } from '../../judge/verdict-table.ts';
import { type Violation } from '../../judge/violation.ts';
import { gistOfLine } from './server-errors.ts';

export type JudgedViolations = Pick<Judgement, 'verdict' | 'findings' | 'facts' | 'plan'>;

/** A judgement with a single violation. */
export type JudgementPart = Pick<Violation, 'kind' | 'family' | 'place'> & Readonly<{ judgement: JudgedViolations }>;

/** One lost write has each of these names, depending on which operations happen to see it. */
const ofLostWrites: readonly string[] = [
  'Stale read',
  'Lost write',
  'Lost update',
  'Not linearizable',
  'Revision went back',
];
const stuckRows = /^(?:no write|silent node|stall after|an operation fails)/;

/** The violations of an invalid run, in the order of the verdict table. Pure. */
export function splitJudgement(whole: JudgedViolations): readonly JudgementPart[] {
  const { facts, plan } = whole;
  const invalid = whole.findings.filter(({ verdict }) => verdict === 'invalid');
  const only = (findings: readonly RuleResult[], own: Partial<typeof facts> = {}): JudgedViolations => ({
    ...whole,
    findings,
    facts: { ...facts, verdicts: [], alarms: [], unexpectedExits: [], ...own },
  });
  const inRow = (row: string, isMeant: (sentence: string) => boolean): readonly RuleResult[] =>
    invalid.filter((one) => one.row === row && isMeant(one.sentence));
  const words = (line: string): string => maskedText(gistOfLine(line), plan.nodes);
  const crashes = facts.unexpectedExits.filter((exit) => isCrash(exit, facts));
  const stuck = invalid.filter(({ row }) => stuckRows.test(row));
  const others = invalid.filter(
    (one) => !['a checker objects', 'alarm in a node', 'crash of a node'].includes(one.row) && !stuck.includes(one),
  );
  const all: readonly JudgementPart[] = [
    ...facts.verdicts.flatMap(anomaliesOf).map((named) => ({
      ...kindOfVerdict(named),
      judgement: only(
        inRow('a checker objects', (sentence) => sentence.startsWith(`${named.checker}: `)),
        { verdicts: [named] },
      ),
    })),
    ...facts.alarms.map((alarm) => ({
      kind: `alarm ${words(alarm.message)}`,
      place: words(alarm.message),
      family: 'report' as const,
      judgement: only(
        inRow('alarm in a node', (sentence) => sentence.startsWith(alarm.node) && sentence.endsWith(alarm.message)),
        { alarms: [alarm] },
      ),
    })),
    ...crashes
      // The alarm of a node that stops is the reason for its exit.
      .filter(({ node, logTail }) => !facts.alarms.some((one) => one.node === node && logTail.includes(one.message)))
      .map((exit) => ({
        kind: `crash ${words(lastWords(exit)) || exit.status}`,
        place: words(lastWords(exit)) || null,
        family: 'report' as const,
        judgement: only(
          inRow('crash of a node', () => true),
          { unexpectedExits: [exit] },
        ),
      })),
    ...(stuck.length === 0 ? [] : [{ kind: 'stuck', family: 'stuck' as const, judgement: only(stuck) }]),
    ...others
      // A crash that is seen in the log and by the exit is one violation.
      .filter(
        ({ row, sentence }) =>
          !row.endsWith(' in a log') || !crashes.some(({ node }) => sentence.startsWith(`${node} `)),
      )
      .map((one) => ({
        kind: `${one.row} ${words(one.sentence.split('of its log: ').at(-1) ?? '')}`,
        place: one.row,
        family: 'report' as const,
        judgement: only([one]),
      })),
  ];
  return all.filter(({ judgement }) => judgement.findings.length > 0);
}

/** A program that exits by itself mostly says why in its last line. The last line before a signal may be any. */
function lastWords({ logTail, exit }: Judgement['facts']['unexpectedExits'][number]): string {
  const lines = logTail.trim().split('\n');
  return firstError(lines) ?? (exit !== undefined && 'code' in exit ? (lines.at(-1) ?? '') : '');
}

/** An invalid verdict, and one for each other anomaly that its checker has found in another object. */
function anomaliesOf({ checker, verdict }: NamedVerdict): readonly NamedVerdict[] {
  if (verdict.kind !== 'invalid') return [];
  const { evidence, otherAnomalies = [] } = verdict;
  return [
    { checker, verdict },
    ...otherAnomalies.map((other): NamedVerdict => ({ checker, verdict: { kind: 'invalid', evidence, ...other } })),
  ];
}

function kindOfVerdict({ checker, verdict: { code = checker } }: NamedVerdict): Omit<JudgementPart, 'judgement'> {
  if (checker.startsWith('assertion [')) return { kind: checker, family: 'report', place: checker };
  if (code === 'Two leaders') return { kind: code, family: 'leaders' };
  return { kind: ofLostWrites.includes(code) ? 'Lost or stale data' : code, family: 'data' };
}
