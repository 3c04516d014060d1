/// The behaviours of `paxos` that replicas can be driven through, one message or request in each step.
///
/// `paxos` leaves choices open that a replica makes in one way: it picks as soon as the reports suffice, takes the value with
/// the most votes, and coordinates one round at a time. This module makes the same choices. It changes `state` only
/// through the actions of `paxos`, so each of its behaviours is one of `paxos`.
module replicas {
  import paxos.* from "./paxos"
  export paxos.*

  pure val commands = Set(1, 2)
  pure val noOp = 0

  /// What a node loses in a crash. `round`: the one that it collects reports for or leads; 0: none.
  type Memory = { round: Round, wantsFast: bool, heard: Set[Vote], counted: Set[Vote] }
  pure val blank: Memory = { round: 0, wantsFast: false, heard: Set(), counted: Set() }

  var memory: Node -> Memory
  /// The values that each node knows to be chosen.
  var known: Node -> Set[Value]
  /// What happened at `node` in the step that led to this state.
  var last: { name: str, node: Node, peer: Node, round: Round, value: Value }

  action took(name, node, peer, round, value, after) = all {
    last' = { name: name, node: node, peer: peer, round: round, value: value },
    memory' = memory.set(node, after),
    known' = known.set(node, chosenBy(after.counted)),
  }
  action unchanged = state' = state

  action start = all {
    init,
    memory' = nodes.mapBy(_ => blank),
    known' = nodes.mapBy(_ => Set()),
    last' = { name: "init", node: 0, peer: 0, round: 0, value: 0 },
  }

  /// A node that knows the decision goes on to the next instance. It takes part again after a crash.
  val active = nodes.filter(node => known.get(node) == Set())

  /// Of the values that PICK allows: the one with the most votes, and the smallest in a tie.
  pure def preferred(round: Round, heard: Set[Vote]): Value = {
    val top = highestVotes(round, heard)
    val limited = forced(round, heard)
    def count(value) = top.filter(vote => vote.value == value).size()
    (if (limited == Set()) top.map(vote => vote.value) else limited).fold(-1, (best, value) =>
      if (count(value) > count(best) or (count(value) == count(best) and value < best)) value else best)
  }

  action pick(round, heard) = phase2a(round, heard, if (highestVotes(round, heard) == Set()) noOp else preferred(round, heard))

  action begin = {
    nondet node = active.oneOf()
    nondet wantsFast = (if (F > 0) Set(true, false) else Set(false)).oneOf()
    val round = roundOf(highest(state.begun) / roundOf(1, 0) + 1, node)
    all {
      phase1a(round),
      took(if (wantsFast) "begin-fast" else "begin-classic", node, node, round, 0,
        { ...memory.get(node), round: round, wantsFast: wantsFast, heard: Set() }),
    }
  }

  /// A promise to another node's step 0 ends the node's own round.
  action promise = {
    nondet round = state.begun.oneOf()
    nondet node = active.filter(a => round > state.promised.get(a)).oneOf()
    val own = memory.get(node)
    all {
      phase1b(node, round),
      took("1a", node, ownerOf(round), round, 0, if (isFirst(round) and ownerOf(round) != node) { ...own, round: 0 } else own),
    }
  }

  /// One report reaches the coordinator. The votes in a report for step 0 count for its learner.
  action hear = {
    nondet node = active.filter(c => memory.get(c).round > 0 and not(suffices(memory.get(c).round, memory.get(c).heard))).oneOf()
    val own = memory.get(node)
    nondet vote = state.reports.filter(report => report.round == own.round).map(report => report.vote).exclude(own.heard).oneOf()
    val heard = own.heard.union(Set(vote))
    val counted = if (isFirst(own.round) and vote.round > 0) own.counted.union(Set(vote)) else own.counted
    all {
      if (chosenBy(counted) != Set()) learn(counted, vote.value)
      else if (not(suffices(own.round, heard))) unchanged
      else if (isRecovery(own.round) or heard.exists(one => one.round > 0)) pick(own.round, heard)
      else if (own.wantsFast) phase2aAny(own.round + 1, heard)
      else unchanged,
      took("1b", node, vote.acceptor, own.round, 0, { ...own, heard: heard, counted: counted }),
    }
  }

  /// A client's command reaches a leader whose PICK is free.
  action command = {
    nondet node = active.filter(c => memory.get(c).round > 0 and isUnused(memory.get(c).round)).oneOf()
    nondet value = commands.oneOf()
    val own = memory.get(node)
    all { isFirst(own.round), phase2a(own.round, own.heard, value), took("command", node, node, own.round, value, own) }
  }

  action voteAsAsked = {
    nondet sent = state.asked.oneOf()
    nondet node = active.filter(a => mayVote(a, sent.round)).oneOf()
    all {
      phase2b({ acceptor: node, round: sent.round, value: sent.value }),
      took("2a", node, ownerOf(sent.round), sent.round, sent.value, memory.get(node)),
    }
  }

  /// An acceptor would use a later instance after a fast vote, and no longer votes fast once its node leads a higher round.
  action voteFast = {
    nondet round = state.opened.oneOf()
    nondet node = active.filter(a => and {
      mayVote(a, round),
      state.votes.forall(vote => vote.acceptor != a or not(isFast(vote.round))),
      state.begun.forall(other => ownerOf(other) != a or other <= round + 1),
    }).oneOf()
    nondet value = commands.oneOf()
    all { phase2b({ acceptor: node, round: round, value: value }), took("propose", node, ownerOf(round), round, value, memory.get(node)) }
  }

  /// A 1a or 2a arrives that `paxos` does not allow the acceptor to follow.
  action refuse = {
    nondet node = active.oneOf()
    any {
      nondet round = state.begun.filter(r => r < state.promised.get(node)).oneOf()
      all { unchanged, took("1a", node, ownerOf(round), round, 0, memory.get(node)) },
      nondet sent = state.asked.filter(one => not(mayVote(node, one.round))).oneOf()
      all { unchanged, took("2a", node, ownerOf(sent.round), sent.round, sent.value, memory.get(node)) },
    }
  }

  /// A vote reaches the owner of its round, for the first time or again.
  action count(again) = {
    nondet vote = state.votes.filter(one => and {
      active.contains(ownerOf(one.round)),
      memory.get(ownerOf(one.round)).counted.contains(one) == again,
    }).oneOf()
    val node = ownerOf(vote.round)
    val counted = memory.get(node).counted.union(Set(vote))
    all {
      if (chosenBy(counted) != Set()) learn(counted, vote.value) else unchanged,
      took("2b", node, vote.acceptor, vote.round, vote.value, { ...memory.get(node), counted: counted }),
    }
  }

  /// The coordinator of an open fast round is told to recover it. The votes that it has counted are its first reports.
  action recover = {
    nondet node = active.filter(c => state.opened.contains(memory.get(c).round + 1)).oneOf()
    val own = memory.get(node)
    val round = own.round + 2
    val heard = own.counted.filter(vote => vote.round == round - 1)
    all {
      if (suffices(round, heard)) pick(round, heard) else phase1a(round),
      took("recover", node, node, round, 0, { ...own, round: round, heard: heard }),
    }
  }

  action crash(node) = all { unchanged, took("crash", node, node, 0, 0, blank) }

  /// Nothing is on its way that the highest round waits for.
  val isQuiet = {
    val top = highest(state.begun)
    nodes.forall(a => state.promised.get(a) >= top) and (memory.get(ownerOf(top)).round == 0 or nodes.forall(a =>
      state.lastVote.get(a).round >= top or (state.opened.contains(top + 1) and state.lastVote.get(a).round > 0)))
  }

  /// Whatever ends a round is rare until the round is quiet, so that most rounds get far.
  action step = {
    nondet permille = 1.to(1000).oneOf()
    any {
      all { permille <= 60 or (isQuiet and permille <= 500) or state.begun == Set(), begin },
      all { permille > 100 and permille <= 140, nondet node = nodes.oneOf() crash(node) },
      all { (permille > 140 and permille <= 240) or isQuiet, recover },
      all { (permille > 240 and permille <= 540) or isQuiet, refuse },
      all { permille > 540 and permille <= 600, count(true) },
      nondet node = nodes.exclude(active).oneOf() crash(node),
      promise, hear, command, voteAsAsked, voteFast, count(false),
    }
  }
}
