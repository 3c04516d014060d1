import type { BasicFault, WindowFault } from '#interfaces';
import type { InjectedFault } from './injected-faults.ts';
import { slotsBetween, type TimedLife } from './run-times.ts';

/** Data buffered in a socket arrives within this time. */
const waitingMs = 400;

/**
 * Compares the recorded faults with the nodes' observations: nothing arrives over a cut link, and a dead or paused node does nothing.
 * `underWayMs`: how long a message takes from node to node.
 */
export function checkSilence(
  faults: readonly InjectedFault[],
  lives: readonly TimedLife[],
  underWayMs: number,
): readonly string[] {
  return faults.flatMap(({ window, fault, fromMs, toMs }) => {
    const time = { fromMs: fromMs + waitingMs + underWayMs, toMs };
    const sentences = basicFaults(fault).flatMap((basic) => signsOfLife(basic, lives, time));
    return sentences.length === 0
      ? []
      : [`window ${window} (${fault.kind}) is recorded as active, but ${sentences.join(', ')}`];
  });
}

function signsOfLife(fault: BasicFault, lives: readonly TimedLife[], time: Time): readonly string[] {
  if (fault.kind !== 'partition') {
    return fault.nodes.flatMap((node) => (isActive(lives, node, time) ? [`${node} kept working`] : []));
  }
  return Object.entries(fault.grudge).flatMap(([to, senders]) =>
    senders.flatMap((from) => (hears(lives, to, from, time) ? [`${to} heard from ${from}`] : [])),
  );
}

type Time = Readonly<{ fromMs: number; toMs: number }>;

/** A bad link can delay messages indefinitely, so overlaps with it are skipped. */
function basicFaults(fault: WindowFault): readonly BasicFault[] {
  if (fault.kind === 'overlap') {
    return fault.faults.some(({ kind }) => kind === 'link') ? [] : fault.faults.flatMap(basicFaults);
  }
  if (fault.kind === 'quorum') return (fault.stages.at(-1)?.faults ?? []).flatMap(basicFaults);
  return fault.kind === 'partition' || fault.kind === 'kill' || fault.kind === 'pause' ? [fault] : [];
}

function hears(lives: readonly TimedLife[], to: string, from: string, time: Time): boolean {
  return lives
    .filter(({ node }) => node === to)
    .some(({ life, aheadMs }) => {
      if (from !== 'clients') return slotsBetween(life.heard.get(from) ?? [], aheadMs, time) > 0;
      for (const { atMs } of life.asked) if (atMs - aheadMs >= time.fromMs && atMs - aheadMs <= time.toMs) return true;
      return false;
    });
}

function isActive(lives: readonly TimedLife[], name: string, time: Time): boolean {
  return lives.some(({ node, life, aheadMs }) => node === name && slotsBetween(life.active, aheadMs, time) > 0);
}
