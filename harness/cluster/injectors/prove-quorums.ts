import type { Clock, Membership, QuorumsFault } from '#interfaces';
import { quorumsOn, tellingSets } from '#nemesis';
import { ChangeCuts, type ChangeCutsParts, cutMs } from './change-cuts.ts';
import { waitOnClock } from './wait-on-clock.ts';

type ProofParts = ChangeCutsParts & Readonly<{ fault: QuorumsFault; membership: Membership; leader: string | null }>;

/** The nodes may need an election, and their clients may first wait for nodes that are cut off. */
const writeTimeoutMs = 30_000;

/**
 * Shows with the writes of the clients that the nodes count by the new quorums. In each step only one set of nodes stays connected, so any
 * write is that of this set. Returns the evidence.
 * @throws Error if the nodes behave otherwise
 */
export async function proveQuorums(parts: ProofParts, signal: AbortSignal): Promise<string> {
  const { fault, membership, leader } = parts;
  const { from, to, text, procedure } = fault;
  const nodes = procedure?.nodes ?? membership.first;
  const { enough, tooFew } = tellingSets(
    { old: quorumsOn(membership.first, from), next: quorumsOn(nodes, to) },
    leader,
  );
  const writesAlone = async (set: readonly string[], timeoutMs: number): Promise<boolean> => {
    const others = nodes.filter((node) => !set.includes(node)).map((node) => [node]);
    let hasWritten = false;
    const watch = async (): Promise<boolean> => (hasWritten = await seesWrite(parts, timeoutMs, signal));
    await (others.length === 0 ? watch() : new ChangeCuts(parts).split([set, ...others], signal, watch));
    return hasWritten;
  };
  // A cluster that writes nothing anyway would pass the next step.
  if (!(await writesAlone(nodes, writeTimeoutMs))) throw new Error(`no write succeeded after the change to ${text}`);
  if (tooFew !== null && (await writesAlone(tooFew, cutMs)))
    throw new Error(`${tooFew.join(', ')} took a write alone after the change, although they are no quorum of ${text}`);
  if (!(await writesAlone(enough, writeTimeoutMs)))
    throw new Error(`${enough.join(', ')} took no write alone after the change, although they are a quorum of ${text}`);
  return `then ${enough.join(', ')} took a write alone${tooFew === null ? '' : `, and ${tooFew.join(', ')} took none`}`;
}

/** Whether a write that begins from now on succeeds in time. */
function seesWrite(
  { membership, clock }: Readonly<{ membership: Membership; clock: Clock }>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const sinceNs = clock.nowNs();
  return waitOnClock(clock, () => membership.writtenNs > sinceNs, { timeoutMs, everyMs: 100, signal });
}
