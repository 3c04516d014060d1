import type { Op } from '#checker';
import { outageText, type RunFacts, timeText } from '#harness/judge';
import type { Outage } from '#interfaces';
import { bundledWorkloads, readNames } from '#workloads';
import { type Moment, momentAt } from './moment.ts';
import { type Course, isServedBy, type Trouble } from './node-causes.ts';

type Onset = Omit<Trouble, 'what'>;

const typicalShare = 1 / 8;
/** These errors only say that the node is away, or that another one leads. */
const isUsualError =
  /time.?out|timed out|connect|ECONN|socket|closed|does not answer|leader\b|primary|master|redirect/i;

/** An outage with its beginning and the words of the servers. Null: no client has seen it, so the history adds nothing to its finding. */
export function outageTrouble(outage: Outage, facts: RunFacts, { ops }: Course): Trouble | null {
  const { reads = readNames(bundledWorkloads) } = facts.outages ?? {};
  const trouble = onsetOf(outage, reads, ops);
  if (trouble === null) return null;
  const { sinceMs, forMs, nodes } = outage;
  // Without its start, the outage is one that lasted until the end of the run.
  const span =
    sinceMs === undefined
      ? { fromMs: trouble.moment?.fromMs ?? 0, toMs: (ops.at(-1)?.timeNs ?? 0) / 1e6 }
      : { fromMs: sinceMs, toMs: sinceMs + forMs };
  const isMeant = (f: string): boolean =>
    outage.what === 'operation' ? f === outage.f : outage.what === 'answers' || !reads.includes(f);
  const functions = [...new Set(ops.flatMap(({ f, process }) => (process === 'nemesis' ? [] : f)))].filter(isMeant);
  return { ...trouble, outage: { ...span, nodes, functions, onlyEnded: outage.what === 'failover' } };
}

function onsetOf(outage: Outage, reads: readonly string[], ops: readonly Op[]): Trouble | null {
  const isWrite = ({ f, final, process }: Op): boolean => process !== 'nemesis' && final !== true && !reads.includes(f);
  const detail = timeText(outage);
  const said = { what: outageText(outage), ...(detail !== undefined && { detail }) };
  if (outage.what === 'writes') return { ...said, ...refusals(ops, isWrite) };
  if (outage.what === 'answers') return { ...said, ...silence(outage.nodes.join(), ops) };
  if (outage.what === 'operation') {
    const isLost = ({ f, final, node }: Op): boolean =>
      f === outage.f && final !== true && node === (outage.node ?? node);
    return { ...said, ...refusals(ops, isLost) };
  }
  if (outage.what === 'reliance')
    return { ...said, moment: momentAt(outage.sinceMs), isLasting: true, isOfRecoveryTest: true };
  if (outage.what !== 'failover') return null;
  const noticed = ops.find(({ f }) => f === 'progress') ?? ops.at(-1);
  const { nodes, forMs, sinceMs = (noticed?.timeNs ?? 0) / 1e6 - forMs } = outage;
  const toMs = sinceMs + forMs;
  // A node that is cut off is right to refuse writes, so its errors explain nothing.
  const own = ops
    .filter(({ timeNs }) => timeNs / 1e6 <= toMs)
    .filter(({ type, node = '', answeredBy = node }) => type === 'ok' || nodes.includes(answeredBy));
  const { moment, ...words } = refusals(own, isWrite);
  return {
    ...said,
    ...words,
    what: `${said.what}, although they were up and connected, and should suffice`,
    isLasting: false,
    moment: { fromMs: Math.min(moment?.fromMs ?? toMs, sinceMs), toMs, operations: [] },
  };
}

/** A node that runs, and serves no client. */
function silence(node: string, ops: readonly Op[]): Onset {
  // It may only have passed requests on.
  const served =
    ops.findLast((op) => isServedBy(op, node)) ?? ops.findLast((op) => op.type === 'ok' && op.node === node);
  const failed = ops.filter(
    ({ index, node: home, answeredBy = home }) => index > (served?.index ?? 0) && answeredBy === node,
  );
  return {
    ...tellingError(failed),
    moment: served === undefined ? null : { ...turn(served, failed), node },
    isLasting: true,
  };
}

/** A cluster that takes no write, or no operation of another kind, until the end of `ops`. */
function refusals(ops: readonly Op[], isWrite: (op: Op) => boolean): Onset {
  const written = ops.findLast((op) => op.type === 'ok' && op.deniedWith === undefined && isWrite(op));
  const failed = ops
    .filter((op) => op.index > (written?.index ?? 0) && isWrite(op))
    .map((op) => (op.deniedWith === undefined ? op : { error: `status ${op.deniedWith}`, ...op }));
  return {
    ...tellingError(failed),
    moment: written === undefined ? null : turn(written, failed),
    isLasting: true,
  };
}

/** From the last success to the first failure after it. */
function turn(success: Op, later: readonly Op[]): Moment {
  const failure = later.find(({ error }) => error !== undefined) ?? success;
  return { fromMs: success.timeNs / 1e6, toMs: failure.timeNs / 1e6, operations: [] };
}

/** The most frequent error of the later half of these operations. One that a healthy node gives too comes last. */
function tellingError(ops: readonly Op[]): Pick<Trouble, 'quote' | 'isTypical'> {
  const errors = ops.slice(Math.floor(ops.length / 2)).flatMap(({ error }) => error ?? []);
  const kinds = [...Map.groupBy(errors, (error) => error.replace(/^.* was answered with /s, '')).entries()];
  const rank = ([error, all]: (typeof kinds)[number]): number => all.length / (isUsualError.test(error) ? 100 : 1);
  const [quote, same = []] = kinds.toSorted((one, other) => rank(other) - rank(one))[0] ?? [];
  return {
    quote,
    isTypical: quote !== undefined && !isUsualError.test(quote) && same.length >= errors.length * typicalShare,
  };
}
