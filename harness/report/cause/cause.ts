import type { Op } from '#checker';
import { counted } from '#foundation';
import { faultWindows } from '../../judge/fault-windows.ts';
import type { Judgement } from '../../judge/judge-run.ts';
import { isCrash } from '../../judge/node-exits.ts';
import { lostKindsIn, lostKindText } from '../../judge/stuck-cluster.ts';
import type { RuleResult } from '../../judge/verdict-table.ts';
import type { PageLogs } from '../page/page-logs.ts';
import { faultContext, faultsAround, mayHaveHit } from './fault-context.ts';
import { faultPhrase, gravityOf } from './fault-phrase.ts';
import { loggedMoment, violationMoment } from './moment.ts';
import { type Course, exitTrouble, silenceTrouble, startTrouble, type Trouble, writeTrouble } from './node-causes.ts';
import { crashFunction, quoted, serverErrors } from './server-errors.ts';
import { verdictSentence } from './verdict-sentence.ts';

/** Why a run has its verdict, for the first screen of its report. */
export type Cause = Readonly<{
  /** Who did what, after which fault. */
  sentence: string;
  /** The faults at that time, and what the servers said, in sentences. */
  faults: readonly string[];
  errors: readonly string[];
  /** The function in which the node has crashed; absent: none is known. */
  crashedIn?: string;
  /** The node that has failed, and when; absent: the cause is no single node, or has no time. */
  failed?: Readonly<{ node: string; atMs: number }>;
  /** The findings that only follow from it. */
  consequences: readonly RuleResult[];
}>;

/** `notReady`: as in the observations. `needed`: as for `faultContext`. */
export type CauseSources = Readonly<{
  ops: readonly Op[];
  logs: PageLogs | null;
  notReady: string | null;
  needed: readonly number[] | null;
}>;

const sentenceLength = 150;
const quoteMin = 60;
/** Doubts about the run itself. They are no consequence of anything that a node has done. */
const ownRows = [
  'a lost node',
  'the record of the run is wrong',
  'the files of the nodes differ from the record',
  "the host's clock moved",
  'recorder lag past its bound',
];

/** It only chooses words, and never changes a verdict. Pure. */
export function causeOf(
  judgement: Pick<Judgement, 'verdict' | 'findings' | 'facts' | 'plan'>,
  sources: CauseSources,
): Cause {
  const { verdict, findings, facts } = judgement;
  const { ops, logs, needed } = sources;
  const possible = new Set(facts.windows.filter(mayHaveHit).map(({ number }) => number));
  const course = { ops, windows: faultWindows(ops).filter(({ number }) => possible.has(number)) };
  const first = findings.find((finding) => finding.verdict === verdict);
  const isOfNodes = verdict !== 'valid' && !ownRows.includes(first?.row ?? '');
  const trouble = isOfNodes ? troubleOf(judgement, course, sources) : null;
  const plain = verdictSentence(judgement);
  if (trouble === null) return { sentence: plain, faults: [], errors: [], consequences: [] };
  const { what, detail = null, quote = '', moment, namesFault = false, isLasting = false } = trouble;
  const fault = namesFault ? null : faultClause(trouble, judgement, { ...course, needed });
  const main = findings.find((one) => one.verdict === verdict && one.row === trouble.row) ?? first;
  const crashedIn = moment && crashFunction(moment, logs);
  // Wrong answers stop nothing, so other evidence is missing for reasons of its own.
  const isStop = first?.row !== 'a checker objects';
  const since = isLasting && moment !== null && fault !== null ? `it began ${fault}` : fault;
  const notes = [detail, since].filter((note) => note !== null).join(', ');
  const head =
    notes === ''
      ? what
      : what.endsWith(')') && !what.includes('(', what.lastIndexOf(' (') + 2)
        ? `${what.slice(0, -1)}; ${notes})`
        : `${what} (${notes})`;
  return {
    sentence:
      quote === ''
        ? head === plain.replace(/\.$/, '')
          ? plain
          : `${head}.`
        : `${head}: ${quoted(quote, Math.max(quoteMin, sentenceLength - head.length))}`,
    faults: faultContext(facts.windows, moment && { ...moment, isLasting }, needed),
    ...(crashedIn !== null && { crashedIn }),
    ...(moment?.node !== undefined && { failed: { node: moment.node, atMs: moment.toMs } }),
    errors: moment === null ? [] : serverErrors(moment, logs),
    consequences: findings.filter(
      (one) =>
        isStop &&
        one.verdict === 'unknown' &&
        one !== main &&
        ![...ownRows, 'an action that never succeeded'].includes(one.row),
    ),
  };
}

/** Null: nothing went wrong in the system, and the run only proves too little. */
function troubleOf(
  judgement: Pick<Judgement, 'verdict' | 'findings' | 'facts' | 'plan'>,
  course: Course,
  { notReady, logs }: CauseSources,
): Trouble | null {
  const { verdict, findings, facts, plan } = judgement;
  const { outages, unexpectedExits, isFaultLeft = false } = facts;
  const first = findings.find((finding) => finding.verdict === verdict);
  const row = first?.row ?? '';
  const hasRow = (start: string): boolean =>
    findings.some((one) => one.verdict === verdict && one.row.startsWith(start));
  const asItIs = {
    what: verdictSentence(judgement).replace(/\.$/, ''),
    moment: violationMoment(facts, course.ops) ?? loggedMoment(first, logs),
  };
  if (row === 'a checker objects' || row === 'alarm in a node') return asItIs;
  const exit = unexpectedExits.find((one) => verdict === 'unknown' || isCrash(one, facts));
  if (exit !== undefined) return { ...exitTrouble(exit, course), row: 'unexpected exit of a node' };
  const isStuck = hasRow('no write') || hasRow('silent node') || hasRow('an operation fails');
  const unready = plan.nodes.find((node) => !isFaultLeft && notReady?.split(' ')[0] === node);
  const unstarted = unready === undefined || (verdict === 'invalid' && !isStuck) ? null : startTrouble(unready, course);
  if (unstarted !== null) return unstarted;
  // The names are enough to find the time, because the judge has already decided that writes failed.
  const isWrite = ({ f, final, process }: Op): boolean =>
    process !== 'nemesis' && final !== true && !/read|get|poll|watch|committed/.test(f);
  const { withoutWrites = null, stop, silentNodes: [silent] = [] } = outages ?? {};
  if (withoutWrites !== null && hasRow('no write after')) {
    const what = `the cluster took no write for ${Math.floor(withoutWrites.forMs / 1000)} s after all faults had ended`;
    return writeTrouble(what, course, isWrite);
  }
  const [lost] = verdict === 'valid' ? [] : lostKindsIn(facts, verdict);
  const isSilent = silent !== undefined && hasRow('silent node');
  if (lost !== undefined && (verdict === 'invalid' || !isSilent))
    return writeTrouble(lostKindText(lost), course, ({ f, final }) => f === lost.f && final !== true);
  if (isSilent) return silenceTrouble(silent, course);
  if (stop !== undefined && hasRow('no write during')) {
    const stopped = course.ops.findIndex(({ f }) => f === 'progress');
    const what = `${stop.nodes.join(', ')} took no write for ${Math.floor(stop.forMs / 1000)} s, although they were up and connected, and should suffice`;
    // A node that is cut off is right to refuse writes, so its errors explain nothing.
    const ops = course.ops
      .slice(0, stopped)
      .filter(({ type, node = '', answeredBy = node }) => type === 'ok' || stop.nodes.includes(answeredBy));
    const trouble = writeTrouble(what, { ...course, ops }, isWrite);
    const toMs = (course.ops[stopped]?.timeNs ?? 0) / 1e6;
    return {
      ...trouble,
      isLasting: false,
      moment: { fromMs: Math.min(trouble.moment?.fromMs ?? toMs, toMs - stop.forMs), toMs, operations: [] },
    };
  }
  return verdict === 'invalid' ? asItIs : null;
}

/** Such as `after a kill of n1 and 2 more faults`. It names the gravest, and of those the latest. Null: it would be a guess. */
function faultClause(
  { moment }: Trouble,
  { facts }: Pick<Judgement, 'facts'>,
  { windows, needed }: Course & Pick<CauseSources, 'needed'>,
): string | null {
  if (facts.windows.length === 0) return needed === null ? null : 'without any fault';
  const near = moment === null ? (windows.length <= 2 ? windows : []) : faultsAround(moment, facts.windows).around;
  const numbers = needed !== null && needed.length > 0 ? needed : near.map(({ number }) => number);
  const faults = windows.flatMap(({ number, fault, endNs }) =>
    numbers.includes(number) && fault !== null ? [{ fault, endNs }] : [],
  );
  const [gravest, second, ...rest] = faults
    .toSorted((one, other) => gravityOf(one.fault) - gravityOf(other.fault))
    .toReversed();
  if (gravest === undefined) return null;
  const other = second === undefined ? null : faultPhrase(second.fault);
  const isNamed = rest.length === 0 && other !== faultPhrase(gravest.fault);
  const more = other === null ? '' : ` and ${isNamed ? other : counted(rest.length + 1, 'more fault')}`;
  const word = moment === null ? 'with' : gravest.endNs / 1e6 >= moment.toMs ? 'during' : 'after';
  return `${word} ${faultPhrase(gravest.fault)}${more}`;
}
