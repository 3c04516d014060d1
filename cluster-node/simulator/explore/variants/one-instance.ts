import { noRound, paxosRules, type Round, type Rounds, type Vote } from '#cluster-node';
import { fullNodeSet, type NodeSet, type QuorumFamily } from '#quorums';
import { DenseRounds, roundsBelow } from './dense-rounds.ts';
import { bothProposers, ownValues } from './proposers.ts';
import type { Acceptor, Move, Phase1b, Proposer, Proposers, Strategy, StrategyName, VariantRules } from './variant.ts';

export const newAcceptor: Acceptor = { promised: noRound, grantee: null, promises: [], votes: [] };

/**
 * The model of one instance: what acceptors and proposers may do next. Acceptors follow the rules of the nodes. A sent message stays in
 * the state of its sender, so it may arrive at any later time, any number of times, or never.
 */
export class OneInstance {
  readonly rounds: Rounds;
  /** The rounds in order, each with its strategy. */
  readonly strategies: ReadonlyMap<Round, Strategy>;
  readonly #rules: VariantRules;
  readonly #plan: readonly StrategyName[];

  constructor(quorums: QuorumFamily, plan: readonly StrategyName[], rules: VariantRules) {
    this.rounds = new DenseRounds(
      quorums,
      plan.map((name) => rules[name].isShared),
    );
    this.strategies = new Map(plan.map((name, place) => [(place + 1) as Round, rules[name]]));
    this.#rules = rules;
    this.#plan = plan;
  }

  /** An acceptor promises a round, votes for a 2a, or restarts. */
  acceptorMoves(acceptor: Acceptor, proposers: Proposers): readonly Move<Acceptor>[] {
    const promises = [...this.strategies]
      .filter(([round, strategy]) => strategy.hasBegun?.(round, proposers) ?? true)
      .flatMap(([round, { isGranted }]) =>
        (isGranted ? bothProposers : [null]).flatMap((to) => promise(acceptor, round, to) ?? []),
      );
    const restarts = [...new Set(this.strategies.values())].flatMap((strategy): Move<Acceptor>[] =>
      strategy.restarted === undefined ? [] : [{ event: { kind: 'restart' }, next: strategy.restarted(acceptor) }],
    );
    return [...promises, ...proposers.sent.flatMap((phase2a) => vote(acceptor, phase2a) ?? []), ...restarts];
  }

  /** A proposer receives any subset of the promises of `round`, and acts on it. `promises`: those of each acceptor. */
  proposals(round: Round, promises: readonly (readonly Phase1b[])[], proposers: Proposers): readonly Move<Proposers>[] {
    const moves: Move<Proposers>[] = [];
    for (const proposer of bothProposers) {
      const isContested = promises.flat().some(({ to }) => to !== null && to !== proposer);
      for (let reporters = 0; reporters <= fullNodeSet(promises.length); reporters += 1) {
        const reports = reportsTo(proposer, reporters, promises);
        if (reports === null) continue;
        const pick = this.#rules.decide(reports, round, noRound, this.rounds);
        if (pick === 'wait') continue;
        const attempt = {
          round,
          proposer,
          reports,
          reporters,
          pick,
          isContested,
          rounds: this.rounds,
          plan: this.#plan,
        };
        // if two values may have been chosen, the proposer goes on with its own
        const value = pick.kind === 'forced' ? pick.value : ownValues[proposer];
        const move = this.strategies.get(round)?.propose(attempt, value, proposers) ?? null;
        if (move !== null) moves.push(move);
      }
    }
    return moves;
  }

  /** The events that strategies add to the two phases. */
  otherMoves(proposers: Proposers): readonly Move<Proposers>[] {
    return [...new Set(this.strategies.values())].flatMap((strategy) => {
      const own = roundsBelow(this.#plan.length + 1).filter((round) => this.strategies.get(round) === strategy);
      return strategy.otherMoves?.(proposers, own) ?? [];
    });
  }
}

function promise(acceptor: Acceptor, round: Round, to: Proposer | null): Move<Acceptor> | null {
  const last = acceptor.votes.at(-1) ?? null;
  // an acceptor may grant the round that it has promised, if it knows of no grant and has not voted in it
  const isOpen = to !== null && round === acceptor.promised && acceptor.grantee === null && last?.round !== round;
  if (!paxosRules.mayPromise(round, acceptor.promised) && !isOpen) return null;
  const phase1b = { round, to, vote: last };
  const earlier = acceptor.promises.filter((other) => other.round !== round || other.to !== to);
  return {
    event: { kind: 'promise', ...phase1b },
    next: { ...acceptor, promised: round, grantee: to, promises: [...earlier, phase1b] },
  };
}

function vote(acceptor: Acceptor, phase2a: Vote): Move<Acceptor> | null {
  if (!paxosRules.mayVote(phase2a.round, acceptor.promised, acceptor.votes.at(-1) ?? null)) return null;
  const promised = paxosRules.promiseAfterVote(acceptor.promised, phase2a.round);
  const grantee = promised === acceptor.promised ? acceptor.grantee : null;
  return {
    event: { kind: 'vote', ...phase2a },
    next: { ...acceptor, promised, grantee, votes: [...acceptor.votes, phase2a] },
  };
}

/** null if one of `reporters` has sent no promise to `proposer`. */
function reportsTo(
  proposer: Proposer,
  reporters: NodeSet,
  promises: readonly (readonly Phase1b[])[],
): Map<number, Vote | null> | null {
  const reports = new Map<number, Vote | null>();
  for (const [node, sent] of promises.entries()) {
    if ((reporters & (1 << node)) === 0) continue;
    const phase1b = sent.find(({ to }) => to === null || to === proposer);
    if (phase1b === undefined) return null;
    reports.set(node, phase1b.vote);
  }
  return reports;
}
