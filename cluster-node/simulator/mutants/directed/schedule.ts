import { mutantNamed } from '#cluster-node';
import { nodeNames } from '#quorums';
import type { MessagePattern, MessageRule, SimFault, SimOperation, SimScenario } from '../../scenario/index.ts';

/** The part of a scenario that one step of a schedule adds. */
export type Step = Readonly<{
  operations?: readonly SimOperation[];
  faults?: readonly SimFault[];
  messages?: readonly MessageRule[];
}>;

/** A schedule that catches one mutant. `isGarbled`: writes torn by a crash have full length and a wrong byte. */
export type Directed = Readonly<{ mutant: string; because: string; steps: readonly Step[]; isGarbled?: boolean }> &
  Partial<Pick<SimScenario, 'clockRates' | 'protocol' | 'snapshotBytes'>>;

/** Delay of every message and every sync. A constant delay makes the order of events obvious. */
const stepMs = 1;
/**
 * Until then only messages that the schedule lets pass are delivered. Then everything is healed, and every node reads
 * every key.
 */
const endMs = 1_500;
const readsFromMs = endMs + 3_000;
const readEveryMs = 200;

/**
 * Builds the scenario of a schedule. Rounds begin by request, and a message that no step lets pass is lost. After
 * healing, every node reads the written keys, so that clients can notice the violation.
 */
export function scenarioOf({
  mutant,
  because,
  steps,
  protocol,
  snapshotBytes,
  isGarbled = false,
  clockRates = {},
}: Directed): SimScenario {
  const found = mutantNamed(mutant);
  const { system, reads = 'log' } = found;
  const operations = steps.flatMap((step) => step.operations ?? []);
  const nodes = nodeNames(system);
  return {
    version: 2,
    because,
    seed: found.number,
    system,
    reads,
    onBrokenPick: 'choose',
    roundsBy: 'request',
    ...(snapshotBytes !== undefined && { keptInstances: 0, snapshotBytes }),
    ...(protocol && { protocol }),
    mutant,
    network: { delayMinMs: stepMs, delayMaxMs: stepMs, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: stepMs, syncMaxMs: stepMs, ...(isGarbled && { garbled: 1 }) },
    clockRates,
    operations: [...operations, ...lastReads(nodes, operations)],
    faults: [...steps.flatMap((step) => step.faults ?? []), ...nodes.map((node) => letGo(endMs, node))],
    messages: [
      ...steps.flatMap((step) => step.messages ?? []),
      { match: { untilMs: endMs }, action: { kind: 'drop' } },
    ],
    healAtMs: endMs,
    settleMs: 10_000,
    lostForGood: [],
  };
}

function lastReads(nodes: readonly string[], operations: readonly SimOperation[]): SimOperation[] {
  const keys = [...new Set(operations.map(({ key }) => key))];
  const reads = keys.flatMap((key) => nodes.map((node) => ({ key, node })));
  return reads.map(({ key, node }, place) => ({
    atMs: readsFromMs + place * readEveryMs,
    client: 100 + place,
    node,
    f: 'read',
    key,
    value: null,
  }));
}

/** `node` begins a round. */
export function begins(atMs: number, node: string, roundKind: 'classic' | 'fast' = 'classic'): Step {
  return { faults: [{ atMs, kind: 'begin-round', node, roundKind }] };
}

/** `node` recovers an instance of its fast round, as after a timeout. */
export function recovers(atMs: number, node: string, instance: number): Step {
  return { faults: [{ atMs, kind: 'recover', node, instance }] };
}

/** From now on `node` uses its timeouts. */
export function enableTimeouts(atMs: number, node: string): Step {
  return { faults: [letGo(atMs, node)] };
}

/** The nodes crash and restart after `forMs`. `keeps`: the fraction of the current write that reaches the disk. */
export function crashes(atMs: number, nodes: readonly string[], forMs: number, keeps = 0): Step {
  return { faults: [{ atMs, kind: 'crash', nodes, forMs, keeps }] };
}

/** A client sends a write to `node`: `x` = 1, `y` = 2 or `z` = 3, each with its own key and client. */
export function writes(atMs: number, node: string, name: 'x' | 'y' | 'z', more: Partial<SimOperation> = {}): Step {
  const number = { x: 1, y: 2, z: 3 }[name];
  return { operations: [{ atMs, client: number, node, f: 'write', key: name, value: number, ...more }] };
}

/** A client sends a read of `key` to `node`. */
export function reads(atMs: number, node: string, key: 'x' | 'y' | 'z'): Step {
  return { operations: [{ atMs, client: 10, node, f: 'read', key, value: null }] };
}

/** `node` is asked to change the quorums of the three nodes to these sizes. */
export function changesQuorums(atMs: number, node: string, phase1: number, classic: number): Step {
  const quorums = { system: 'cardinality', nodes: 3, phase1, classic, fast: null };
  return { faults: [{ atMs, kind: 'quorums', node, quorums }] };
}

/** Lets messages pass. */
export function passes(match: MessagePattern): Step {
  return { messages: [{ match, action: { kind: 'pass' } }] };
}

/** Drops messages that a later step would let pass. */
export function loses(match: MessagePattern): Step {
  return { messages: [{ match, action: { kind: 'drop' } }] };
}

/** Delivers messages at `untilMs`. */
export function holds(untilMs: number, match: MessagePattern): Step {
  return { messages: [{ match, action: { kind: 'hold', untilMs } }] };
}

/** Delivers messages twice, the second time `afterMs` later. */
export function repeats(afterMs: number, match: MessagePattern): Step {
  return { messages: [{ match, action: { kind: 'repeat', afterMs } }] };
}

/** Lets phase 1 of the rounds of `owner` pass between it and `others`. `number`: only of this round. */
export function phase1(owner: string, others: readonly string[], number?: number): Step {
  return exchange(owner, others, ['phase1a', 'phase1b'], number);
}

/** Like `phase1`, for phase 2 of the values that the coordinator proposes. */
export function phase2(owner: string, others: readonly string[], number?: number): Step {
  return exchange(owner, others, ['phase2a', 'phase2b'], number);
}

/** Lets ANY of `owner` pass to `others`. */
export function any(owner: string, others: readonly string[]): Step {
  return { messages: others.map((to) => pass({ kind: 'any', from: owner, to })) };
}

/** Lets a proposal pass from `home` to `others`, and their fast votes for it back to `home`. */
export function proposes(home: string, others: readonly string[], name: 'x' | 'y'): Step {
  const value = { x: 1, y: 2 }[name];
  return {
    messages: others.flatMap((to) => [
      pass({ kind: 'propose', from: home, to, writes: value }),
      pass({ kind: 'phase2b', from: to, to: home, round: { step: 1 }, writes: value }),
    ]),
  };
}

function exchange(
  owner: string,
  others: readonly string[],
  [asks, answers]: readonly [string, string],
  number?: number,
): Step {
  const round = number === undefined ? { owner } : { owner, number };
  return {
    messages: others.flatMap((other) => [
      pass({ kind: asks, from: owner, to: other, round }),
      pass({ kind: answers, from: other, to: owner, round }),
    ]),
  };
}

function pass(match: MessagePattern): MessageRule {
  return { match, action: { kind: 'pass' } };
}

function letGo(atMs: number, node: string): SimFault {
  return { atMs, kind: 'let-go', node };
}
