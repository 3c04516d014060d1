/// Random behaviours of `paxos`, with two values and three rounds, each with its fast step and recovery.
/// It knows nothing about safe or unsafe sizes. `learn` is left out, because `agreement` depends only on votes.
module search {
  import paxos.* from "./paxos"
  export paxos.*

  pure val values = Set(1, 2)
  pure val firstRounds = 1.to(3).map(n => roundOf(n, (n - 1) % N))

  /// The action that led to this state.
  var last: { name: str, node: Node, round: Round, value: Value }
  action took(name, node, round, value) = last' = { name: name, node: node, round: round, value: value }

  action start = all { init, took("init", 0, 0, 0) }

  action begin = {
    nondet round = firstRounds.union(state.opened.map(fast => fast + 1)).exclude(state.begun).oneOf()
    all { phase1a(round), took("phase1a", ownerOf(round), round, 0) }
  }

  action promise = {
    nondet round = state.begun.oneOf()
    nondet acceptor = nodes.filter(a => round > state.promised.get(a)).oneOf()
    all { phase1b(acceptor, round), took("phase1b", acceptor, round, 0) }
  }

  action ask = {
    nondet round = state.begun.filter(r => isUnused(r) and suffices(r, reportsFor(r))).oneOf()
    nondet heard = reportsFor(round).powerset().filter(some => suffices(round, some)).oneOf()
    nondet value = values.oneOf()
    any {
      all { phase2a(round, heard, value), took("phase2a", ownerOf(round), round, value) },
      all { phase2aAny(round + 1, heard), took("phase2aAny", ownerOf(round), round + 1, 0) },
    }
  }

  action vote = {
    nondet sent = state.asked.union(tuples(state.opened, values).map(((r, v)) => { round: r, value: v })).oneOf()
    nondet acceptor = nodes.filter(a => mayVote(a, sent.round)).oneOf()
    all {
      phase2b({ acceptor: acceptor, round: sent.round, value: sent.value }),
      took("phase2b", acceptor, sent.round, sent.value),
    }
  }

  /// A new round ends the lower ones, so it usually waits until nothing else can happen.
  action step = {
    nondet permille = 1.to(1000).oneOf()
    val isQuiet = nodes.forall(a => state.promised.get(a) >= highest(state.begun)) and state.begun.forall(r =>
      not(isUnused(r) and suffices(r, reportsFor(r))))
    any { all { permille <= 100 or isQuiet, begin }, promise, ask, vote }
  }
}
