import type { CheckedClaim } from './claim.ts';
import type { ClaimInstances } from './claim-instances.ts';
import type { NodeClaims } from './claimed-run.ts';
import type { Rounds } from './rounds.ts';

type Numbering = Readonly<{ rounds: Rounds; instances: ClaimInstances }>;

/** A vote or an election, and a promise of the same node that is out of order with it. Null: its promises are in order. */
type Pair = Readonly<{ node: string; claim: CheckedClaim; promise: CheckedClaim | null }>;

/**
 * Names two lines which show that votes or elections count their rounds in another way than promises; null: they fit. A round that nobody
 * has promised has to lie between the promises before and after its line. A late message can break that now and then, so most of such
 * rounds have to. Pure.
 */
export function misfitOf(
  nodes: readonly NodeClaims[],
  promised: ReadonlySet<number>,
  numbering: Numbering,
): string | null {
  const pairs = nodes.flatMap((node) => pairsOf(node, promised, numbering));
  for (const event of ['election', 'vote'] as const) {
    const own = pairs.filter(({ claim }) => claim.event === event);
    const wrong = own.flatMap(({ node, claim, promise }) => (promise === null ? [] : { node, claim, promise }));
    const [first] = wrong;
    if (first === undefined || 2 * wrong.length <= own.length) continue;
    const [one, other] = [first.claim, first.promise].toSorted((a, b) => a.line - b.line).map(lineText);
    return `the ${event}s of ${first.node} count rounds in another way than its promises: ${one}, but ${other}`;
  }
  return null;
}

function pairsOf(
  { node, claims }: NodeClaims,
  promised: ReadonlySet<number>,
  { rounds, instances }: Numbering,
): readonly Pair[] {
  const pairs: Pair[] = [];
  /** By the instance of the promise: the last one, and the first vote and election in another round since then. */
  const spans = new Map<number | undefined, Readonly<{ promise: CheckedClaim; since: Map<string, CheckedClaim> }>>();
  const roundOf = ({ round }: CheckedClaim): number => (round === undefined ? 0 : rounds.numberOf(round));
  for (const claim of claims) {
    if (claim.event === 'replacement') spans.clear();
    if (!('line' in claim) || claim.event === 'choice') continue;
    const [instance, round] = [instances.numberOf(claim), roundOf(claim)];
    const span = spans.get(instance) ?? (claim.event === 'promise' ? undefined : spans.get(undefined));
    if (claim.event === 'promise') {
      if (span !== undefined && round <= roundOf(span.promise)) continue;
      for (const earlier of span?.since.values() ?? [])
        pairs.push({ node, claim: earlier, promise: round < roundOf(earlier) ? claim : null });
      spans.set(instance, { promise: claim, since: new Map() });
    } else if (span !== undefined && !promised.has(round)) {
      // A vote below a promise breaks a rule, and the checks report it.
      if (round > roundOf(span.promise)) span.since.set(claim.event, span.since.get(claim.event) ?? claim);
      else if (claim.event === 'election') pairs.push({ node, claim, promise: span.promise });
    }
  }
  return pairs;
}

function lineText({ line, node: _node, ...claim }: CheckedClaim): string {
  return `line ${line} has ${JSON.stringify(claim, (key, value: unknown) => (key === 'value' ? '…' : value))}`;
}
