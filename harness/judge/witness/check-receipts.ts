import type { RunPlan } from '#harness/plan';
import { type ReceiptCount } from '#interfaces';

type ReceiptPlan = Pick<RunPlan, 'ratePerSecond'> & Readonly<{ failStatuses: readonly number[] }>;

/** With fewer operations, all may have been passed on by chance. */
const operationsMin = 20;
const redirects: readonly string[] = ['301', '302', '307', '308'];
const otherValue = /^(404|409|412|2\d\d false)$/;
/** The definition names this answer under `missing`. For a lease that is a result, and the request has had no effect. */
const missing = /^\d{3} missing$/;
/** A write has sent a version that its key no longer had. */
const conflict = /^(200|409|412) conflict$/;
const success = /^(ok|202 accepted|2(?!02)\d\d)$/;

/** Checks the nodes and outcomes in the history of a defined system against the answers that its clients got. */
export function checkReceipts(counts: readonly ReceiptCount[], plan: ReceiptPlan): readonly string[] {
  const allowed = ['fail', ...redirects, ...plan.failStatuses.map(String)];
  const found = counts.flatMap((row) => {
    const objection = objectionToNode(row, plan) ?? objectionToOutcome(row, allowed);
    const more = row.count === 1 ? '' : ` (and ${row.count - 1} more)`;
    return objection === null ? [] : [`operation ${row.first}${more} ${objection}`];
  });
  return found.length > 0 ? found.slice(0, 3) : unusedNodes(counts);
}

function objectionToNode({ node, type, receipt }: ReceiptCount, { ratePerSecond }: ReceiptPlan): string | null {
  if (receipt === null || receipt.node === null) {
    return type === 'ok' ? `is recorded as ok on ${node}, but no node answered` : null;
  }
  // At the highest rate, clients change their node when it fails.
  if (receipt.node === node || receipt.isPassedOn || ratePerSecond === 'max') return null;
  return `is recorded on ${node}, but its client talked to ${receipt.node}`;
}

/** `noEffect`: the answers after which a request certainly had no effect. */
function objectionToOutcome({ kind, type, receipt }: ReceiptCount, noEffect: readonly string[]): string | null {
  if (kind === 'read') return null;
  if (receipt === null)
    return type === 'fail' ? 'is recorded as failed, but nothing shows that it had no effect' : null;
  const { answers } = receipt;
  const repeated = answers.slice(0, -1).find((answer) => !noEffect.includes(answer));
  if (repeated !== undefined) return `was sent again after ${answerText(repeated)}, although it may have had an effect`;
  const last = answers.at(-1);
  if (kind === 'cas' && missing.test(last ?? '')) return null;
  if (type === 'ok' && !success.test(last ?? '')) return `is recorded as ok after ${answerText(last ?? 'none')}`;
  if (type !== 'fail' || last === undefined || noEffect.includes(last) || conflict.test(last)) return null;
  if (kind === 'cas' && otherValue.test(last)) return null;
  return `is recorded as failed after ${answerText(last)}, which the definition does not name as a definite failure`;
}

function unusedNodes(counts: readonly ReceiptCount[]): readonly string[] {
  const reached = new Set(counts.map(({ receipt }) => receipt?.node));
  const served = counts.filter(({ type, node }) => type === 'ok' && !reached.has(node));
  return [...Map.groupBy(served, ({ node }) => node)].flatMap(([node, rows]) => {
    const count = rows.reduce((sum, row) => sum + row.count, 0);
    return count < operationsMin ? [] : [`${count} operations are recorded as ok on ${node}, but it never answered`];
  });
}

function answerText(answer: string): string {
  return answer === 'none' ? 'an error or a timeout' : `the response ${answer}`;
}
