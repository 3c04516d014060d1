/// Follows the recorded steps of one instance of a run. `step` is possible only if `paxos` allows the next of them.
module recorded {
  import paxos.* from "./paxos"
  export paxos.*

  /// `votes`: the reports of a pick, or the votes that a learner counted.
  type Step = { name: str, node: Node, round: Round, value: Value, votes: Set[Vote] }

  /// The steps that are left. The caller sets it before `start`.
  var input: List[Step]

  action start = all { init, input' = input }

  action step = {
    val it = input.head()
    all {
      input' = input.tail(),
      if (it.name == "phase1a") all { it.node == ownerOf(it.round), phase1a(it.round) }
      else if (it.name == "phase1b") phase1b(it.node, it.round)
      else if (it.name == "phase2b") phase2b({ acceptor: it.node, round: it.round, value: it.value })
      else if (it.name == "pick") all { it.node == ownerOf(it.round), phase2a(it.round, it.votes, it.value) }
      else if (it.name == "learn") learn(it.votes, it.value)
      else if (it.name == "know") learn(state.votes, it.value)
      // Nodes do not record the reports behind these two. Some set of reports has to allow them.
      else if (it.name == "phase2a") {
        nondet heard = reportsFor(it.round).powerset().filter(some => mayAsk(it.round, some, it.value)).oneOf()
        phase2a(it.round, heard, it.value)
      } else {
        nondet heard = reportsFor(it.round - 1).powerset().filter(some => mayOpen(it.round, some)).oneOf()
        all { it.name == "phase2aAny", phase2aAny(it.round, heard) }
      },
    }
  }
}
