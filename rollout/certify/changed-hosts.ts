import { zooCfgNamed } from '#definitions';
import { movedServers, reusedAddresses } from '#quorums';
import { withAnd } from '#quorums/report';
import type { Change } from './change-over.ts';

type Objection = Readonly<{ verdict: 'invalid' | 'unknown'; reason: string }>;

/** Adds the servers that get other hosts, if the user has named both ends by a `zoo.cfg`. @throws UsageError */
export function withChangedHosts(
  change: Change,
  named: readonly [candidate: string | undefined, today: string | undefined],
): Change {
  const [candidate, today] = named.map((one) => zooCfgNamed(one)?.entries);
  return candidate && today
    ? { ...change, movedServers: movedServers(today, candidate), reusedAddresses: reusedAddresses(today, candidate) }
    : change;
}

/** The calculation takes a number for one machine. Whether two hosts are the same machine is unknown, so the change is never safe then. */
export function withHostsObjection(
  { movedServers: moved = [], reusedAddresses: [reused] = [] }: Change,
  other: Objection | null,
): Objection | null {
  if (moved.length === 0 && reused !== undefined) {
    const reason = `${reused.key} and ${reused.from} cannot both run at ${reused.to}. Remove ${reused.from} in a change of its own first`;
    return joined(other, reason);
  }
  if (moved.length === 0) return other;
  const names = `${withAnd(moved.map(({ key }) => key))} now ${moved.length === 1 ? 'names another host' : 'name other hosts'}`;
  const reason = [
    `${names}, which may be empty`,
    `The hosts change from ${withAnd(moved.map(({ from, to }) => `${from} to ${to}`))}`,
    'An empty server has lost the votes of its number, so writes can be lost',
    'Give a new machine a new number. If a machine only gets a new address, write that in both files',
  ].join('. ');
  return joined(other, reason);
}

function joined(other: Objection | null, reason: string): Objection {
  return other === null ? { verdict: 'unknown', reason } : { ...other, reason: `${other.reason}. Also, ${reason}` };
}
