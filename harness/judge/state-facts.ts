import type { Operation } from '#checker';
import type { Workload } from '#workloads';
import type { FaultWindow } from './fault-windows.ts';
import type { StateFacts } from './run-facts.ts';
import { stateSpans } from './state-spans.ts';
import type { RunWorkload } from './workloads.ts';

/** For each workload that keeps state, how much of the state from before each effective window was read after it. */
export function stateFacts(
  operations: readonly Operation[],
  windows: readonly FaultWindow[],
  { parts, partOf }: Pick<RunWorkload, 'parts' | 'partOf'>,
): readonly StateFacts[] {
  // A crash in the first start comes before all clients, so there is no state that it could lose.
  const firstNs = operations[0]?.invokeNs ?? 0;
  const effective = windows.filter(
    ({ outcome, kind, endNs }) => outcome === 'effective' && !(kind === 'crash' && endNs < firstNs),
  );
  if (effective.length === 0) return [];
  return parts.filter(hasState).map((part) => {
    const own = operations.filter(({ process, type }) => type !== 'fail' && partOf(process) === part);
    const spans = stateSpans(own, part);
    const counts = effective.map(({ number, fault, injectedNs, startNs, healedNs, endNs }) => {
      const overNs = healedNs ?? endNs;
      const read = spans.filter(
        ({ writtenNs, readNs, goneNs }) => writtenNs <= injectedNs && goneNs > injectedNs && readNs >= overNs,
      );
      const whole = read.filter(({ settledNs, goneNs }) => settledNs <= startNs && goneNs >= overNs);
      // Such a change reads every register before it writes it again, and takes effect only if all its old keys were read.
      const readsItself = fault?.kind === 'quorums' && fault.way?.rewritesKeys === true && part.name === 'register';
      return {
        window: number,
        isRead: readsItself || read.length > 0,
        keys: new Set(whole.map(({ key }) => key)).size,
      };
    });
    return {
      workload: part.name,
      windows: effective.length,
      unread: part.kept === undefined ? [] : counts.flatMap(({ window, isRead }) => (isRead ? [] : window)),
      carried: counts.map(({ window, keys }) => ({ window, keys })),
    };
  });
}

function hasState({ kept, shownWrites }: Workload): boolean {
  return kept !== undefined || shownWrites !== undefined;
}
