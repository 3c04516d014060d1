import { isDeepStrictEqual } from 'node:util';
import {
  asValue,
  encodeCommand,
  isRound,
  type JournalRecord,
  KeyValueStore,
  type Message,
  noOp,
  Replica,
  type ReplicaEvent,
  type Round,
  type Rules,
  roundOwner,
  type Value,
} from '#cluster-node';
import { assertNever, invariant } from '#foundation';
import { type CardinalitySetting, cardinalityFamily } from '#quorums';
import { Quint } from '../quint.ts';

type Vote = Readonly<{ acceptor: number; round: number; value: number }>;

/** A state of `replicas.qnt`. Sets are lists, and maps are lists of pairs. */
export type ModelState = Readonly<{
  state: Readonly<{
    promised: readonly (readonly [number, number])[];
    lastVote: readonly (readonly [number, Vote])[];
    begun: readonly number[];
    reports: readonly Readonly<{ round: number; vote: Vote }>[];
    asked: readonly Readonly<{ round: number; value: number }>[];
    opened: readonly number[];
    votes: readonly Vote[];
    decided: readonly number[];
  }>;
  known: readonly (readonly [number, readonly number[]])[];
  last: Readonly<{
    name:
      | 'init'
      | 'begin-classic'
      | 'begin-fast'
      | '1a'
      | '1b'
      | 'command'
      | '2a'
      | 'propose'
      | '2b'
      | 'recover'
      | 'crash';
    node: number;
    peer: number;
    round: number;
    value: number;
  }>;
}>;

/** The first variable in which the replicas differ from the specification. */
export type Difference = Readonly<{
  step: number;
  last: ModelState['last'];
  variable: string;
  specified: readonly string[];
  actual: readonly string[];
}>;

/** Plays a behaviour of `replicas.qnt` to real replicas, and compares all variables of `paxos.qnt` after each step. Null: no difference. */
export function playBehaviour(
  states: readonly ModelState[],
  setting: CardinalitySetting,
  rules: Rules,
): Difference | null {
  const cluster = new PlayedCluster(setting, rules);
  for (const [step, { state, known, last }] of states.entries()) {
    cluster.take(last);
    const actual = cluster.variables();
    for (const [variable, elements] of Object.entries({ ...state, known })) {
      const difference = { specified: asSet(elements), actual: asSet(actual[variable] ?? []) };
      if (!isDeepStrictEqual(difference.specified, difference.actual)) return { step, last, variable, ...difference };
    }
  }
  return null;
}

/** Random behaviours of `replicas.qnt`, of up to 60 steps each. */
export function replicaBehaviours(
  setting: CardinalitySetting,
  seed: number,
  samples: number,
): readonly (readonly ModelState[])[] {
  return new Quint('replicas', setting).behaviours({ seed, samples, steps: 60 }) as readonly (readonly ModelState[])[];
}

/** The values of the specification are indexes of this list. They are ordered like the texts, which break ties in a pick. */
const values: readonly Value[] = [
  noOp,
  ...[1, 2].map((value) =>
    encodeCommand({ client: `c${value}`, sequence: 1, acknowledged: 0, operation: { f: 'write', key: 'x', value } }),
  ),
];

type Sent = Readonly<{ from: number; message: Message }>;

/** Replicas that get only messages which one of them has sent, besides commands, requests and hints of rounds and instances. */
class PlayedCluster {
  readonly #setting: CardinalitySetting;
  readonly #rules: Rules;
  readonly #journals: readonly JournalRecord[][];
  readonly #replicas: Replica[];
  readonly #sent: Sent[] = [];
  readonly #decided: Value[] = [];

  constructor(setting: CardinalitySetting, rules: Rules) {
    this.#setting = setting;
    this.#rules = rules;
    this.#journals = Array.from({ length: setting.nodes }, () => []);
    this.#replicas = this.#journals.map((_, node) => this.#started(node));
  }

  take({ name, node, peer, round, value: index }: ModelState['last']): void {
    const value = values[index] ?? noOp;
    const deliver = (...kinds: Message['kind'][]): void => {
      const sent = this.#sent.find(
        ({ from, message }) =>
          from === peer && kinds.includes(message.kind) && 'round' in message && message.round === round,
      );
      invariant(sent !== undefined, 'the replicas have sent each message of the previous state', { name, peer, round });
      // ANY may suggest a later instance for the next vote. The specification has only the first.
      const message = sent.message.kind === 'any' ? { ...sent.message, next: 1 } : sent.message;
      this.#step(node, { kind: 'message', from: peer, message });
    };
    switch (name) {
      case 'init':
        return;
      case 'begin-classic':
      case 'begin-fast':
        this.#tellHighestRound(node);
        return this.#step(node, { kind: 'begin-round', roundKind: name === 'begin-fast' ? 'fast' : 'classic' });
      case '1a':
        return deliver('phase1a', 'phase1a-instance');
      case '1b':
        return deliver('phase1b', 'phase1b-instance');
      case '2a':
        return deliver('phase2a');
      case '2b':
        return deliver('phase2b');
      case 'command':
        return this.#step(node, { kind: 'message', from: peer, message: { kind: 'forward', value } });
      case 'propose':
        deliver('any');
        return this.#step(node, { kind: 'message', from: peer, message: { kind: 'propose', value, next: 1 } });
      case 'recover':
        return this.#step(node, { kind: 'recover', instance: 1 });
      case 'crash':
        this.#replicas[node] = this.#started(node);
        return;
      default:
        return assertNever(name);
    }
  }

  /** The variables of the specification for instance 1, from the replicas' memory and their messages. */
  variables(): Readonly<Record<string, readonly unknown[]>> {
    const nodes = this.#replicas.map((replica, node) => {
      const { acceptor, learner } = replica.describe();
      const instance = new Map(acceptor.instances).get(1);
      const chosen = learner.chosen.filter(([number]) => number === 1).map(([, value]) => values.indexOf(value));
      return {
        node,
        promised: Math.max(acceptor.promised, instance?.promised ?? 0),
        vote: instance?.vote ?? null,
        chosen,
      };
    });
    const each = (read: (message: Message, from: number) => unknown): unknown[] =>
      this.#sent.map(({ from, message }) => read(message, from)).filter((element) => element !== false);
    return {
      promised: nodes.map(({ node, promised }) => [node, promised]),
      lastVote: nodes.map(({ node, vote }) => [node, voteOf(node, vote)]),
      known: nodes.map(({ node, chosen }) => [node, chosen]),
      decided: this.#decided.map((value) => values.indexOf(value)),
      begun: each((sent) => (sent.kind === 'phase1a' || sent.kind === 'phase1a-instance') && sent.round),
      reports: each(reportIn),
      asked: each((sent) => sent.kind === 'phase2a' && { round: sent.round, value: values.indexOf(sent.value) }),
      opened: each((sent) => sent.kind === 'any' && sent.round),
      votes: each((sent, from) => sent.kind === 'phase2b' && voteOf(from, sent)),
    };
  }

  /** The specification numbers rounds above all others. A replica learns the rounds of others from a nack. */
  #tellHighestRound(node: number): void {
    const highest = Math.max(0, ...this.#sent.map(({ message }) => (message.kind === 'phase1a' ? message.round : 0)));
    if (!isRound(highest) || highest === 0 || roundOwner(highest) === node) return;
    this.#step(node, { kind: 'message', from: node, message: { kind: 'nack', round: highest, promised: highest } });
  }

  #step(node: number, event: ReplicaEvent): void {
    const effects = this.#replicas[node]?.step(event, 0) ?? [];
    const hasPicked = effects.some((effect) => effect.kind === 'trace' && effect.event.kind === 'pick');
    for (const effect of effects) {
      if (effect.kind === 'persist') this.#journals[node]?.push(effect.record);
      else if (effect.kind === 'note' && effect.record.kind === 'chosen')
        this.#decided.push(asValue(effect.record.value));
      else if (effect.kind === 'send' && !this.#isLost(node, effect.message, hasPicked))
        this.#sent.push({ from: node, message: effect.message });
    }
  }

  /** The network loses the messages that have no counterpart in the specification. */
  #isLost(node: number, message: Message, hasPicked: boolean): boolean {
    // A recovery asks for reports even if the votes that it has already suffice.
    if (message.kind === 'phase1a-instance') return hasPicked;
    if (message.kind === 'any') return message.from > 1;
    // The answer to a repeated 1a has the votes of the round itself, when the coordinator no longer reads reports.
    if (message.kind === 'phase1b')
      return this.#sent.some(
        ({ from, message: old }) => from === node && old.kind === 'phase1b' && old.round === message.round,
      );
    return 'instance' in message && message.instance > 1;
  }

  /** A replica with what the node has synced. Decisions are not synced, so it has lost them. */
  #started(self: number): Replica {
    const names = this.#journals.map((_, node) => `n${node + 1}`);
    const quorums = cardinalityFamily(this.#setting);
    const configuration = { self, names, quorums, onBrokenPick: 'choose', reads: 'log', roundsBy: 'request' } as const;
    const replica = new Replica(configuration, this.#rules, new KeyValueStore(this.#rules));
    for (const record of this.#rules.remembered(this.#journals[self] ?? [])) replica.restore(record);
    replica.step({ kind: 'start' }, 0);
    return replica;
  }
}

function reportIn(message: Message, from: number): Readonly<{ round: Round; vote: Vote }> | false {
  if (message.kind === 'phase1b-instance') return { round: message.round, vote: voteOf(from, message.vote) };
  if (message.kind !== 'phase1b') return false;
  const entry = message.votes.find(([instance]) => instance === 1);
  return {
    round: message.round,
    vote: voteOf(from, entry === undefined ? null : { round: entry[1], value: entry[2] }),
  };
}

function voteOf(acceptor: number, vote: Readonly<{ round: Round; value: Value }> | null): Vote {
  return { acceptor, round: vote?.round ?? 0, value: values.indexOf(vote?.value ?? noOp) };
}

/** The distinct elements as sorted texts, with their fields in a fixed order. */
function asSet(elements: readonly unknown[]): readonly string[] {
  return [
    ...new Set(elements.map((element) => JSON.stringify(element, ['acceptor', 'round', 'value', 'vote']))),
  ].sort();
}
