import type { Round, Vote } from '#cluster-node';
import { invariant } from '#foundation';
import type { NodeSet } from '#quorums';
import { Interned } from '../interned.ts';
import { newAcceptor, type OneInstance } from './one-instance.ts';
import { idleProposers } from './proposers.ts';
import type { Acceptor, Move, Phase1b, Proposers, VariantEvent } from './variant.ts';

/** An event, with the id of the next state of the acceptor or of the proposers. */
export type Edge = Readonly<{ event: VariantEvent; next: number }>;

/** A value with the round and the acceptors that chose it. */
export type Choice = Vote & Readonly<{ voters: NodeSet }>;

/** `promises`: for each round, the id of the promises that the acceptor sent. */
type KnownAcceptor = Readonly<{ state: Acceptor; promises: readonly number[] }>;

/** With the moves that are known so far: by the id of an acceptor, and by a round with the promises for it. */
type KnownProposers = {
  readonly state: Proposers;
  readonly acceptorEdges: (readonly Edge[] | undefined)[];
  readonly proposals: Map<number, readonly Edge[]>;
  otherEdges?: readonly Edge[];
};

/** The ids of the promises of five acceptors and a round fit into one safe integer. */
const promiseIdsMax = 512;

/**
 * The states of a model as rows of ids: one for each acceptor, then one for the proposers. The first state is a row of zeros. Few
 * states of the parts combine into millions of rows, so the moves of each part are computed once.
 */
export class StateGraph {
  readonly #model: OneInstance;
  readonly #nodes: number;
  readonly #rounds: readonly Round[];
  readonly #observe: (event: VariantEvent) => void;
  readonly #acceptors = new Interned<KnownAcceptor>();
  readonly #proposers = new Interned<KnownProposers>();
  readonly #promises = new Interned<readonly Phase1b[]>();

  /** `observe` is called at least once for each event that is possible in a visited state. */
  constructor(model: OneInstance, observe: (event: VariantEvent) => void) {
    this.#model = model;
    this.#nodes = model.rounds.nodes;
    this.#rounds = [...model.strategies.keys()];
    this.#observe = observe;
    this.#acceptorId(newAcceptor);
    this.#proposersId(idleProposers);
  }

  /** The number of states of an acceptor. */
  get localStates(): number {
    return this.#acceptors.size;
  }

  /** Calls `visit` for the events that are possible in `row`, with the cell of the row that they change. */
  forEachEdge(row: Int32Array, visit: (cell: number, edge: Edge) => void): void {
    const proposers = this.#proposers.at(row[this.#nodes] ?? 0);
    for (let node = 0; node < this.#nodes; node += 1)
      for (const edge of this.#acceptorEdges(row[node] ?? 0, proposers)) visit(node, edge);
    for (const round of this.#rounds)
      for (const edge of this.#proposals(round, row, proposers)) visit(this.#nodes, edge);
    proposers.otherEdges ??= this.#proposerEdges(this.#model.otherMoves(proposers.state));
    for (const edge of proposers.otherEdges) visit(this.#nodes, edge);
  }

  /** The values that are chosen in `row`, lowest round first. `chooses`: whether the voters are a quorum of the round. */
  chosen(row: Int32Array, chooses: (round: Round, voters: NodeSet) => boolean): readonly Choice[] {
    const choices: Choice[] = [];
    for (const { round, value } of this.#proposers.at(row[this.#nodes] ?? 0).state.sent) {
      let voters = 0;
      for (let node = 0; node < this.#nodes; node += 1)
        for (const vote of this.#acceptors.at(row[node] ?? 0).state.votes)
          if (vote.round === round && vote.value === value) voters |= 1 << node;
      if (chooses(round, voters)) choices.push({ round, value, voters });
    }
    return choices;
  }

  #acceptorEdges(id: number, proposers: KnownProposers): readonly Edge[] {
    proposers.acceptorEdges[id] ??= this.#edges(
      this.#model.acceptorMoves(this.#acceptors.at(id).state, proposers.state),
      (next) => this.#acceptorId(next),
    );
    return proposers.acceptorEdges[id];
  }

  #proposals(round: Round, row: Int32Array, proposers: KnownProposers): readonly Edge[] {
    let key: number = round;
    for (let node = 0; node < this.#nodes; node += 1) key = key * promiseIdsMax + this.#promisesId(row, node, round);
    const known = proposers.proposals.get(key);
    if (known !== undefined) return known;
    const promises = Array.from({ length: this.#nodes }, (_, node) =>
      this.#promises.at(this.#promisesId(row, node, round)),
    );
    const edges = this.#proposerEdges(this.#model.proposals(round, promises, proposers.state));
    proposers.proposals.set(key, edges);
    return edges;
  }

  #promisesId(row: Int32Array, node: number, round: Round): number {
    return this.#acceptors.at(row[node] ?? 0).promises[round - 1] ?? 0;
  }

  #proposerEdges(moves: readonly Move<Proposers>[]): readonly Edge[] {
    return this.#edges(moves, (next) => this.#proposersId(next));
  }

  /** Keeps the first of the moves that lead to the same state. */
  #edges<State>(moves: readonly Move<State>[], idOf: (next: State) => number): readonly Edge[] {
    const edges = new Map<number, Edge>();
    for (const { event, next } of moves) {
      this.#observe(event);
      const id = idOf(next);
      if (!edges.has(id)) edges.set(id, { event, next: id });
    }
    return [...edges.values()];
  }

  #acceptorId(state: Acceptor): number {
    return this.#acceptors.id(JSON.stringify(state), () => ({
      state,
      promises: this.#rounds.map((round) => {
        const sent = state.promises.filter((phase1b) => phase1b.round === round);
        const id = this.#promises.id(JSON.stringify(sent), () => sent);
        invariant(id < promiseIdsMax, 'acceptors send few different promises', { id });
        return id;
      }),
    }));
  }

  #proposersId(state: Proposers): number {
    return this.#proposers.id(JSON.stringify(state), () => ({ state, acceptorEdges: [], proposals: new Map() }));
  }
}
