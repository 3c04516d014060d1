import type { Message } from '#cluster-node';
import { nodeNames } from '#quorums';
import type { SimEvent } from '../cluster/sim-event.ts';
import type { MessageRule, SimScenario } from '../scenario/index.ts';
import type { ScenarioTrials } from './trials.ts';

/** A message in the network and its fate. */
type Carried = {
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  /** Its number among the messages of its kind on its link, from 1. */
  readonly nth: number;
  readonly sentAtMs: number;
  isLost: boolean;
  readonly arrivedAtMs: number[];
};

/** Smaller differences in delay need no rule. */
const noticedMs = 0.001;

/**
 * The best scenario on a network with a constant delay and without losses, plus a rule for each message that was late,
 * lost or duplicated in its run. Random decisions become a list from which items can be removed. The rules are in the
 * order of sending.
 */
export function withExplicitMessages(trials: ScenarioTrials, delayMs: number): SimScenario {
  const { best } = trials;
  const names = nodeNames(best.system);
  const rules = carriedIn(trials).flatMap((carried): MessageRule[] => {
    const { from, to, kind, nth } = carried;
    const match = { from: names[from] ?? '', to: names[to] ?? '', kind, nth };
    return actionsOf(carried, delayMs).map((action) => ({ match, action }));
  });
  const network = { delayMinMs: delayMs, delayMaxMs: delayMs, straggling: 0, lost: 0, duplicated: 0 };
  return { ...best, network, messages: rules };
}

/** At most one action. A message that arrived early gets the usual delay. */
function actionsOf({ sentAtMs, arrivedAtMs, isLost }: Carried, delayMs: number): readonly MessageRule['action'][] {
  if (isLost) return [{ kind: 'drop' }];
  const [first, second] = arrivedAtMs.toSorted((a, b) => a - b);
  if (first === undefined) return [];
  if (second !== undefined) return [{ kind: 'repeat', afterMs: second - first }];
  const byMs = first - sentAtMs - delayMs;
  return byMs > noticedMs ? [{ kind: 'delay', byMs }] : [];
}

type Passage = Extract<SimEvent, { kind: 'delivered' | 'missed' }>;

function carriedIn(trials: ScenarioTrials): readonly Carried[] {
  const all: Carried[] = [];
  const numbers = new Map<string, number>();
  const carriedOf = new WeakMap<Message, Map<string, Carried>>();
  const find = ({ from, to, message, sentAtMs }: Passage): Carried | undefined =>
    carriedOf.get(message)?.get(`${from} ${to} ${sentAtMs}`);
  const send = (from: number, to: number, message: Message, sentAtMs: number): void => {
    const link = `${from} ${to} ${message.kind}`;
    const nth = (numbers.get(link) ?? 0) + 1;
    numbers.set(link, nth);
    const carried = { from, to, kind: message.kind, nth, sentAtMs, isLost: false, arrivedAtMs: [] };
    const ofMessage = carriedOf.get(message) ?? new Map<string, Carried>();
    carriedOf.set(message, ofMessage.set(`${from} ${to} ${sentAtMs}`, carried));
    all.push(carried);
  };
  /** Rules do not number messages that a cut link stops immediately. */
  const withdrawLast = (): void => {
    const last = all.pop();
    if (last !== undefined) numbers.set(`${last.from} ${last.to} ${last.kind}`, last.nth - 1);
  };
  trials.simulate(trials.best, {
    observer: {
      observe: (event, { nowMs }) => {
        if (event.kind === 'sent') return send(event.from, event.to, event.message, nowMs);
        if (event.kind === 'delivered') find(event)?.arrivedAtMs.push(nowMs);
        if (event.kind !== 'missed') return;
        if (event.why === 'cut') return event.sentAtMs === nowMs ? withdrawLast() : undefined;
        const carried = find(event);
        if (carried !== undefined) carried.isLost = true;
      },
    },
  });
  return all;
}
