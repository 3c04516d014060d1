import type { Operation } from '#checker';
import { abridged, type Content, htmlRow, type Markup, markup, wideTable } from '#foundation';
import { finalChecker, type Judgement, type RunFacts } from '#harness/judge';
import type { Cause } from '../cause/cause.ts';
import { accountLists } from '../summary.ts';
import { checkedPart, faultCountText } from '../tested-parts.ts';
import { operationText, type PageData } from './page-data.ts';
import type { PageFailure } from './page-failure.ts';

/** `isExplained`: experiments say more about the faults than this run can. */
export type BriefParts = Readonly<{
  judgement: Judgement;
  cause: Cause;
  data: Pick<PageData, 'nodes' | 'crashes'>;
  failure: PageFailure | null;
  isExplained: boolean;
}>;

type Item = Readonly<{ label: string; items: readonly string[] }>;

const linesShown = 6;
const operationsShown = 6;

/** The first screen of a run's page: what the clients saw, on which nodes and under which faults, or why the run passed. */
export function runBrief(parts: BriefParts): Markup {
  const { judgement } = parts;
  const rowsOf = (items: readonly Item[], shown: number): Content =>
    items.map((one) => one.items.length > 0 && rowOf(one, shown));
  const rows = [
    rowsOf(judgement.verdict === 'valid' ? passItems(judgement) : failureItems(parts), linesShown),
    // What limits a pass is never folded.
    rowsOf(accountLists(judgement), Number.POSITIVE_INFINITY),
  ];
  return markup`<section id="brief"><dl class="explained">${rows}</dl></section>`;
}

/** The first operations that an outage has left without success; null: the failure is no outage. */
export function outageSection(failure: PageFailure | null): Content {
  if (failure?.kind !== 'outage') return null;
  const rows = failure.unserved.slice(0, operationsShown).map((one) => {
    const { invokeNs, completeNs, process, f, key, type } = one;
    const tookMs = completeNs === null ? 'never returned' : Math.round((completeNs - invokeNs) / 1e5) / 10;
    const outcome = type === 'info' ? 'unknown' : type;
    const cells = [nodeOf(one), f, abridged(String(key ?? '')), operationText(one), outcome, tookMs];
    return htmlRow([(invokeNs / 1e9).toFixed(3), process, ...cells]);
  });
  const more =
    failure.unserved.length > rows.length &&
    markup`<p class="faint">These are the first ${rows.length}. The list below the plot has the others, in red.</p>`;
  return markup`<section id="outage"><h2>The operations that waited</h2>
${wideTable(operationListHeads, rows)}${more}</section>`;
}

/** The headings of a list of single operations. */
export const operationListHeads: readonly string[] = [
  'Second',
  'Process',
  'Node',
  'Operation',
  'Key',
  'Request → response',
  'Outcome',
  'ms',
];

function rowOf({ label, items }: Item, shown: number): Markup {
  const lines = items.slice(0, shown).map((item) => markup`<dd>${item}</dd>`);
  const more = items.slice(shown).map((item) => markup`<div>${item}</div>`);
  const folded = more.length > 0 && markup`<dd><details><summary>${more.length} more</summary>${more}</details></dd>`;
  return markup`<dt>${label}</dt>${lines}${folded}`;
}

function passItems(judgement: Judgement): readonly Item[] {
  const { facts, evidence } = judgement;
  return [
    { label: 'Clients', items: facts.ops.invoked === 0 ? [] : evidence.slice(0, 1) },
    { label: 'Faults', items: [faultCountText(judgement) ?? 'The schedule had no faults.'] },
    { label: 'Checked', items: checkedPart(judgement).items },
  ];
}

function failureItems({ judgement, cause, data, failure, isExplained }: BriefParts): readonly Item[] {
  const { verdict, facts, evidence } = judgement;
  const { violation } = facts.system;
  const instance = violation?.name ?? violation?.instance;
  const count = faultCountText(judgement);
  const ofClients = [
    ...(verdict === 'invalid' ? clientSentences(facts, failure) : facts.ops.invoked === 0 ? [] : evidence.slice(0, 1)),
    ...unservedSentences(failure),
  ];
  return [
    { label: 'Clients', items: ofClients },
    {
      label: 'Protocol',
      items: instance === undefined ? [] : [`The first violation is in instance ${instance}. Its votes are below.`],
    },
    {
      label: 'Crashes',
      items: data.crashes.map(
        ({ node, atMs, text }) => `At ${(atMs / 1000).toFixed(2)} s, ${data.nodes[node] ?? ''} ${text}.`,
      ),
    },
    { label: 'Faults', items: isExplained ? [] : cause.faults },
    { label: 'Whole run', items: count === null ? [] : [count] },
    { label: 'The servers said', items: cause.errors },
  ];
}

function clientSentences({ verdicts }: RunFacts, failure: PageFailure | null): readonly string[] {
  const first = verdicts.find(({ verdict }) => verdict.kind === 'invalid');
  if (first?.checker === finalChecker)
    return [`The command of "${finalChecker}" found the violation, after all faults had ended.`];
  if (first !== undefined && failure !== null && failure.kind !== 'outage' && failure.blamed.length > 0)
    return [`The operations that show the violation ran${onNodes(failure.blamed)}. They are red below.`];
  if (first !== undefined) return [`The check "${first.checker}" found a violation.`];
  if (verdicts[0]?.verdict.kind !== 'valid') return ['The checker could not decide whether the responses were right.'];
  return failure?.kind === 'outage' ? [] : ['The checks of the history found no wrong response.'];
}

function unservedSentences(failure: PageFailure | null): readonly string[] {
  const [first] = failure?.unserved ?? [];
  if (failure === null || first === undefined) return [];
  const { unserved } = failure;
  const errors = Map.groupBy(unserved, ({ error }) => error);
  const [usual = null] = [...errors].toSorted(([, one], [, other]) => other.length - one.length)[0] ?? [];
  const longestMs = unserved.reduce((most, one) => Math.max(most, ((one.completeNs ?? 0) - one.invokeNs) / 1e6), 0);
  const [from, to] = [first, unserved.at(-1) ?? first].map(({ invokeNs }) => `${(invokeNs / 1e9).toFixed(2)} s`);
  const when = from === to ? `at ${from}` : `between ${from} and ${to}`;
  const names = [...new Set(unserved.map(({ f }) => f))].join(', ');
  return [
    `Operations (${names}) that began${onNodes(unserved)} ${when} did not succeed. They waited up to ${Math.round(longestMs)} ms.${usual === null ? '' : ` The most frequent error: ${abridged(usual)}`}`,
  ];
}

function onNodes(operations: readonly Operation[]): string {
  const nodes = [...new Set(operations.flatMap((one) => nodeOf(one) ?? []))].toSorted();
  return nodes.length === 0 ? '' : ` on ${nodes.join(', ')}`;
}

function nodeOf({ node, answeredBy }: Operation): string | null {
  return answeredBy ?? node;
}
