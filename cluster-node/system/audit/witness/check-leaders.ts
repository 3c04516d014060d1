import { existsSync } from 'node:fs';
import { wholeTrace } from '#cluster-node';
import type { CollectedNode } from '#interfaces';
import { type Call, callOf } from './calls.ts';
import type { InjectedFault } from './injected-faults.ts';

/** A node started or stopped leading. A higher `round` replaces a lower one. */
type Change = Readonly<{ node: string; atMs: number; round: number; leads: boolean }>;

/** A node's report of the leader may be this old. */
const staleMs = 700;

/** Whether each fault on the leader hit a node that led, according to the traces of the nodes. */
export async function checkLeaders(
  faults: readonly InjectedFault[],
  files: readonly CollectedNode[],
  calls: ReadonlyMap<string, Call>,
): Promise<readonly string[]> {
  const aimed = faults.filter(({ leader }) => leader !== null);
  if (aimed.length === 0) return [];
  const changes = (await Promise.all(files.map((file) => changesIn(file, calls)))).flat();
  if (changes.length === 0) return [];
  return aimed.flatMap(({ window, leader, injectedMs }) => {
    const before = changes.filter(({ atMs }) => atMs <= injectedMs);
    const ledOnce = before.some(({ node, leads }) => leads && node === leader);
    const other = leadersAt(changes, injectedMs).find(({ node }) => node !== leader);
    if (ledOnce && other === undefined) return [];
    const whoLed = other === undefined ? 'it had never been the leader' : `${other.node} was the leader`;
    return [`window ${window} is recorded as a fault on the leader ${leader}, but ${whoLed}`];
  });
}

/** The nodes that led in the highest round for some time before and after `atMs`. */
function leadersAt(changes: readonly Change[], atMs: number): readonly Change[] {
  const began = changes.filter(({ leads, atMs: beganMs }) => leads && beganMs <= atMs);
  const highest = began.reduce((most, { round }) => Math.max(most, round), 0);
  return began.filter(
    ({ node, round, atMs: beganMs }) =>
      round === highest &&
      beganMs <= atMs - staleMs &&
      !changes.some((change) => !change.leads && change.node === node && change.atMs >= beganMs && change.atMs <= atMs),
  );
}

/** Leadership also ends with the incarnation. Times are those of the run: no command is executed before its operation begins. */
async function changesIn({ node, trace }: CollectedNode, calls: ReadonlyMap<string, Call>): Promise<readonly Change[]> {
  if (trace === null || !existsSync(trace)) return [];
  const changes: Change[] = [];
  let aheadMs = Number.POSITIVE_INFINITY;
  let life = { incarnation: 0, lastMs: 0, hasBegun: false };
  for await (const lines of wholeTrace(trace)) {
    for (const line of lines ?? []) {
      const event = parsed(line);
      if (event === null) continue;
      const atMs = event.atNs / 1e6;
      if (event.incarnation !== life.incarnation) {
        // A kill loses the end of the trace. If that ends with the start of a round, the node may have led it.
        if (life.hasBegun) changes.push({ node, atMs: life.lastMs, round: 0, leads: true });
        changes.push({ node, atMs: life.lastMs, round: 0, leads: false });
      }
      life = { incarnation: event.incarnation, lastMs: atMs, hasBegun: event.what === 'began' };
      if (event.kind === 'applied') {
        const call = callOf(event.value, calls);
        if (call !== undefined) aheadMs = Math.min(aheadMs, atMs - call.invoke.timeNs / 1e6);
      } else if (event.kind === 'round' && (event.what === 'led' || event.what === 'deposed')) {
        changes.push({ node, atMs, round: event.round, leads: event.what === 'led' });
      }
    }
  }
  if (!Number.isFinite(aheadMs)) return [];
  return changes.map((change) => ({ ...change, atMs: change.atMs - aheadMs }));
}

type TraceLine = Readonly<{
  kind: string;
  atNs: number;
  incarnation: number;
  value: string;
  round: number;
  what: string;
}>;

/** Null for a torn line. */
function parsed(line: string): TraceLine | null {
  try {
    const event: unknown = JSON.parse(line);
    return typeof event === 'object' && event !== null && 'atNs' in event ? (event as TraceLine) : null;
  } catch {
    return null;
  }
}
