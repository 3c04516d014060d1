import { assertNever, invariant } from '#foundation';
import type { QuorumFamily } from '../family.ts';
import { type NodeSet, nodeSetSize } from '../node-set.ts';
import { disjointFastQuorums, examineQuorums } from '../safety/examine-quorums.ts';
import { membersOf, nodeNames } from '../systems/nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { QuorumSystem } from '../systems/system.ts';
import type {
  ChosenValue,
  Contender,
  Counterexample,
  CounterexampleRound,
  CounterexampleStep,
} from './counterexample.ts';

/**
 * The rounds and votes after which two values are chosen with the quorums of `system`. If every such schedule makes a coordinator
 * find two possible values, and coordinators stop in that case, the result ends with the alarm instead. Null if all examined
 * quorums intersect as required. protocol.md 6.
 */
export function counterexampleOf(system: QuorumSystem, onBrokenPick: 'stop' | 'choose'): Counterexample | null {
  const { witness } = examineQuorums(system);
  if (witness === null) return null;
  const maker = new Maker(system, onBrokenPick);
  if (witness.kind === 'phase-1 misses classic') return maker.classicQuorumMissed(witness.phase1, witness.classic);
  const missed = fastQuorumMissed(system);
  if (missed !== null) return maker.fastQuorumMissed(missed.phase1, missed.fast);
  const disjoint = disjointFastQuorums(system);
  if (disjoint !== null) return maker.disjointFastQuorums(disjoint.fast, disjoint.otherFast);
  invariant(witness.kind === 'phase-1 misses two fast', 'the remaining witness has two fast quorums', { witness });
  return maker.twoFastQuorumsMissed(witness.phase1, witness.fast, witness.otherFast);
}

/** A phase-1 quorum that is disjoint from a fast quorum, if there is one. */
function fastQuorumMissed(system: QuorumSystem): Readonly<{ phase1: NodeSet; fast: NodeSet }> | null {
  const asClassic = withFastAsClassic(system);
  const witness = asClassic === null ? null : examineQuorums(asClassic).witness;
  return witness?.kind === 'phase-1 misses classic' ? { phase1: witness.phase1, fast: witness.classic } : null;
}

/** Builds the steps, with node names instead of indices. */
class Maker {
  readonly #system: QuorumSystem;
  readonly #family: QuorumFamily;
  readonly #names: readonly string[];
  readonly #onBrokenPick: 'stop' | 'choose';

  constructor(system: QuorumSystem, onBrokenPick: 'stop' | 'choose') {
    this.#system = system;
    this.#family = quorumFamily(system);
    this.#names = nodeNames(system);
    this.#onBrokenPick = onBrokenPick;
  }

  /** Case A: `classic` chooses x in round 1, and no node in `phase1` knows of it. */
  classicQuorumMissed(phase1: NodeSet, classic: NodeSet): Counterexample {
    const R = this.#members(classic);
    const Q = this.#members(phase1);
    const c1 = firstOf(R);
    const c2 = lastOf(Q);
    const Q1 = this.#phase1Around(c1, R);
    const R2 = this.#classicAround(c2, Q, R);
    return this.#counterexample(
      `the phase-1 quorum ${listOf(Q)} and the classic quorum ${listOf(R)} have no member in common`,
      [
        ...this.#lead(1, 'classic', c1, Q1, this.#mayBeUnknownTo(c2, c1, Q1) ? [c2] : []),
        ...askAndChoose('x', 1, c1, R),
        ...this.#lead(2, 'classic', c2, Q),
        ...askAndChoose('y', 2, c2, R2),
      ],
      {
        chosen: [chosen('x', 1, 'classic', c1, R), chosen('y', 2, 'classic', c2, R2)],
        alarm: null,
      },
    );
  }

  /** Case B with d = 0: like case A with a fast quorum, whose members receive x late. */
  fastQuorumMissed(phase1: NodeSet, fast: NodeSet): Counterexample {
    const F = this.#members(fast);
    const Q = this.#members(phase1);
    const home = firstOf(F);
    const c1 = firstOf(Q);
    const c2 = lastOf(Q);
    const R2 = this.#classicAround(c2, Q, F);
    return this.#counterexample(
      `the phase-1 quorum ${listOf(Q)} and the fast quorum ${listOf(F)} have no member in common`,
      [
        ...this.#lead(1, 'fast', c1, Q),
        ...this.#lead(2, 'classic', c2, Q),
        ...askAndChoose('x', 1, home, F),
        ...askAndChoose('y', 2, c2, R2),
      ],
      {
        chosen: [chosen('x', 1, 'fast', c1, F), chosen('y', 2, 'classic', c2, R2)],
        alarm: null,
      },
    );
  }

  /** Two values are chosen in one round. No coordinator takes part, so none can stop. */
  disjointFastQuorums(fast: NodeSet, otherFast: NodeSet): Counterexample {
    const X = this.#members(fast);
    const Y = this.#members(otherFast);
    const homeX = firstOf(X);
    const homeY = firstOf(Y);
    return this.#counterexample(
      `the fast quorums ${listOf(X)} and ${listOf(Y)} have no member in common`,
      [
        ...this.#lead(1, 'fast', homeX, this.#phase1Around(homeX, X)),
        ...askAndChoose('x', 1, homeX, X),
        ...askAndChoose('y', 1, homeY, Y),
      ],
      {
        chosen: [chosen('x', 1, 'fast', homeX, X), chosen('y', 1, 'fast', homeX, Y)],
        alarm: null,
      },
    );
  }

  /**
   * Case B with d ≥ 1: one part of the phase-1 quorum votes for x, the other for y, so that the remaining nodes could complete a
   * quorum for either. The coordinator of round 2 picks y, and then the remaining nodes choose x.
   */
  twoFastQuorumsMissed(phase1: NodeSet, fast: NodeSet, otherFast: NodeSet): Counterexample {
    const Q = this.#members(phase1);
    // y gets at least as many votes as x and sorts first, so coordinators pick it
    const forX = nodeSetSize(fast & phase1) <= nodeSetSize(otherFast & phase1) ? fast : otherFast;
    const X = this.#members(forX & phase1);
    const Y = Q.filter((node) => !X.includes(node));
    const F = this.#members(forX);
    const outside = F.filter((node) => !Q.includes(node));
    const c1 = firstOf(X);
    const c2 = lastOf(Y);
    const because =
      `the phase-1 quorum ${listOf(Q)} and the fast quorums ${listOf(this.#members(fast))} and ` +
      `${listOf(this.#members(otherFast))} have no member in common`;
    const begin: readonly CounterexampleStep[] = [
      ...this.#lead(1, 'fast', c1, Q),
      ...ask('x', 1, c1, X),
      ...ask('y', 1, c2, Y),
      ...this.#lead(2, 'classic', c2, Q),
    ];
    if (this.#onBrokenPick === 'stop') {
      return this.#counterexample(because, begin, { chosen: [], alarm: { coordinator: c2, reporters: Q } });
    }
    const R2 = this.#classicAround(c2, Q, outside);
    return this.#counterexample(
      because,
      [
        ...begin,
        { kind: 'vote', contender: 'x', round: 1, proposer: c1, voters: outside },
        { kind: 'choose', contender: 'x', round: 1, node: c1, voters: F },
        { kind: 'vote', contender: 'y', round: 2, proposer: c2, voters: R2 },
        { kind: 'choose', contender: 'y', round: 2, node: c2, voters: R2 },
      ],
      {
        chosen: [chosen('x', 1, 'fast', c1, F), chosen('y', 2, 'classic', c2, R2)],
        alarm: null,
      },
    );
  }

  #lead(
    round: CounterexampleRound,
    roundKind: 'classic' | 'fast',
    coordinator: string,
    quorum: readonly string[],
    informed: readonly string[] = [],
  ): readonly CounterexampleStep[] {
    return [{ kind: 'round', round, roundKind, coordinator, quorum, informed }];
  }

  /** A coordinator that has not seen round 1 begins a higher round only if its node index is higher. */
  #mayBeUnknownTo(c2: string, c1: string, heard: readonly string[]): boolean {
    return !heard.includes(c2) && this.#names.indexOf(c2) < this.#names.indexOf(c1);
  }

  #phase1Around(node: string, preferred: readonly string[]): readonly string[] {
    return this.#around(node, preferred, [], (set) => this.#family.isPhase1(set));
  }

  #classicAround(node: string, preferred: readonly string[], avoided: readonly string[]): readonly string[] {
    return this.#around(node, preferred.toReversed(), avoided, (set) => this.#family.isClassic(set));
  }

  #around(
    node: string,
    preferred: readonly string[],
    avoided: readonly string[],
    isQuorum: (set: NodeSet) => boolean,
  ): readonly string[] {
    const index = (name: string): number => this.#names.indexOf(name);
    const others = this.#names.filter((name) => !preferred.includes(name) && !avoided.includes(name));
    const order = [node, ...preferred, ...others, ...avoided].map(index);
    return this.#members(quorumAround(order, isQuorum));
  }

  #members(set: NodeSet): readonly string[] {
    return membersOf(set, this.#names);
  }

  #counterexample(
    because: string,
    steps: readonly CounterexampleStep[],
    end: Pick<Counterexample, 'chosen' | 'alarm'>,
  ): Counterexample {
    return {
      system: this.#system,
      nodes: this.#names,
      onBrokenPick: this.#onBrokenPick,
      because,
      steps,
      ...end,
    };
  }
}

/** A client of `node` proposes the contender, and `voters` vote for it. */
function ask(
  contender: Contender,
  round: CounterexampleRound,
  node: string,
  voters: readonly string[],
): readonly CounterexampleStep[] {
  return [
    { kind: 'ask', contender, node },
    { kind: 'vote', contender, round, proposer: node, voters },
  ];
}

/** Like `ask`, and `node` receives the votes. */
function askAndChoose(
  contender: Contender,
  round: CounterexampleRound,
  node: string,
  voters: readonly string[],
): readonly CounterexampleStep[] {
  return [...ask(contender, round, node, voters), { kind: 'choose', contender, round, node, voters }];
}

function chosen(
  contender: Contender,
  round: CounterexampleRound,
  roundKind: 'classic' | 'fast',
  coordinator: string,
  quorum: readonly string[],
): ChosenValue {
  return { contender, round, roundKind, coordinator, quorum };
}

/** The same system with its fast quorums as classic quorums, to find a phase-1 quorum that is disjoint from a fast one. */
function withFastAsClassic(system: QuorumSystem): QuorumSystem | null {
  switch (system.kind) {
    case 'cardinality':
    case 'weighted':
      return system.fast === null ? null : { ...system, classic: system.fast, fast: null };
    case 'explicit':
      return system.fast === null ? null : { ...system, classic: system.fast, fast: null };
    case 'zones':
      return system.fast === null ? null : { ...system, classic: system.fast, fast: null };
    case 'groups':
      return null;
    case 'grid':
      return null; // every fast quorum contains a full column, and every row intersects it
    default:
      return assertNever(system);
  }
}

function firstOf(names: readonly string[]): string {
  const [first] = names;
  invariant(first !== undefined, 'a quorum has members');
  return first;
}

function lastOf(names: readonly string[]): string {
  return firstOf(names.slice(-1));
}

function listOf(names: readonly string[]): string {
  return `{${names.join(', ')}}`;
}

/**
 * A minimal quorum that prefers the first nodes of `order`. Nodes are added in that order until they form a quorum. Then unneeded
 * nodes are removed, the last one first. @throws InvariantViolation if all nodes together are not a quorum
 */
function quorumAround(order: readonly number[], isQuorum: (set: NodeSet) => boolean): NodeSet {
  let set: NodeSet = 0;
  const added: number[] = [];
  for (const node of order) {
    if (isQuorum(set)) break;
    set |= 1 << node;
    added.push(node);
  }
  invariant(isQuorum(set), 'all nodes together are a quorum');
  for (const node of added.slice(1).toReversed()) if (isQuorum(set & ~(1 << node))) set &= ~(1 << node);
  return set;
}
