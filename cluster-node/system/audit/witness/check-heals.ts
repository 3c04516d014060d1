import type { WindowFault } from '#interfaces';
import type { InjectedFault } from './injected-faults.ts';
import { slotsBetween, type TimedLife } from './run-times.ts';

/**
 * A fault counts as healed when nodes answer again. Within this time a leader sends many heartbeats, even if one has to be elected first.
 */
const observedMsMin = 2000;
/** These partitions cut the leader off from some node, so the leader uses the links again after the heal. */
const aroundLeader: readonly string[] = ['isolate', 'halves', 'random-halves', 'deaf', 'mute'];

/** Checks that each healed fault ended before the next one: killed and paused nodes work again, and cut links pass messages. */
export function checkHeals(
  faults: readonly InjectedFault[],
  lives: readonly TimedLife[],
  endMs: number,
): readonly string[] {
  if (lives.length === 0) return [];
  return faults.flatMap(({ window, fault, healedMs, isHealed }, place) => {
    const time = { fromMs: healedMs, toMs: faults[place + 1]?.injectedMs ?? endMs };
    if (!isHealed || time.toMs - time.fromMs < observedMsMin) return [];
    const dead = stoppedNodes(fault).filter(
      (name) => !lives.some((each) => each.node === name && isActive(each, time)),
    );
    const isCut =
      fault.kind === 'partition' &&
      aroundLeader.includes(fault.variant) &&
      isInUse(fault.grudge, lives, { ...time, fromMs: time.fromMs + observedMsMin / 2 }) &&
      !lives.some((each) => hearsAgain(each, fault.grudge, time));
    const what = isCut ? 'no message crossed the links that were cut' : `${dead.join(', ')} did nothing`;
    return isCut || dead.length > 0 ? [`window ${window} is recorded as healed, but ${what}`] : [];
  });
}

type Time = Readonly<{ fromMs: number; toMs: number }>;

function stoppedNodes(fault: WindowFault): readonly string[] {
  return fault.kind === 'kill' || fault.kind === 'pause' ? fault.nodes : [];
}

/** Whether the nodes on both ends of a link were still working. A node that stopped after a violation sends nothing. */
function isInUse(
  grudge: Readonly<Record<string, readonly string[]>>,
  lives: readonly TimedLife[],
  time: Time,
): boolean {
  const active = new Set(lives.filter((each) => isActive(each, time)).map(({ node }) => node));
  return Object.entries(grudge).some(([node, others]) => active.has(node) && others.some((other) => active.has(other)));
}

function isActive({ life, aheadMs }: TimedLife, time: Time): boolean {
  return slotsBetween(life.active, aheadMs, time) > 0;
}

function hearsAgain(
  { node, life, aheadMs }: TimedLife,
  grudge: Readonly<Record<string, readonly string[]>>,
  time: Time,
): boolean {
  return (grudge[node] ?? []).some((from) => slotsBetween(life.heard.get(from) ?? [], aheadMs, time) > 0);
}
