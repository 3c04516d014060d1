/// One instance of Fast Flexible Paxos, with the rounds of the built-in node. protocol.md section 1 and section 2.
///
/// A message stays in the state once it is sent, and an action may read it at any later time, again, or never. That
/// covers delay, repetition and loss. Everything is synced before it is sent, so a crash changes nothing here.
module paxos {
  /// The number of nodes.
  const N: int
  /// The size of a phase-1 quorum.
  const L: int
  /// The size of a phase-2 quorum in a classic round.
  const R: int
  /// The size of a phase-2 quorum in a fast round. 0: there are no fast rounds.
  const F: int

  type Node = int
  type Value = int
  /// The triple (n, owner, step), packed so that `<` compares in this order. 0 means none.
  type Round = int
  /// With round 0, it says that the acceptor has not voted.
  type Vote = { acceptor: Node, round: Round, value: Value }

  pure val nodes: Set[Node] = 0.to(N - 1)

  pure def roundOf(n: int, owner: Node): Round = (n * 32 + owner) * 4
  pure def ownerOf(round: Round): Node = (round / 4) % 32
  /// Step 0 is classic, and begins with phase 1.
  pure def isFirst(round: Round): bool = round % 4 == 0
  /// Step 1 is fast. It takes over the phase 1 of step 0.
  pure def isFast(round: Round): bool = round % 4 == 1
  /// Step 2 is classic, and recovers a collision of step 1.
  pure def isRecovery(round: Round): bool = round % 4 == 2

  pure def phase2Size(round: Round): int = if (isFast(round)) F else R
  pure def highest(rounds: Set[Round]): Round = rounds.fold(0, (a, b) => if (a > b) a else b)

  var state: {
    // What each acceptor keeps.
    promised: Node -> Round,
    lastVote: Node -> Vote,
    // The messages: 1a, 1b, 2a with a value, 2a with ANY, and 2b.
    begun: Set[Round],
    reports: Set[{ round: Round, vote: Vote }],
    asked: Set[{ round: Round, value: Value }],
    opened: Set[Round],
    votes: Set[Vote],
    // The values that some learner knows to be chosen.
    decided: Set[Value],
  }

  action init = state' = {
    promised: nodes.mapBy(_ => 0),
    lastVote: nodes.mapBy(a => { acceptor: a, round: 0, value: 0 }),
    begun: Set(), reports: Set(), asked: Set(), opened: Set(), votes: Set(), decided: Set(),
  }

  // PICK (protocol.md 2.3). `heard` holds the votes that were reported for `round`, one for each acceptor.

  /// The reported votes of the highest round. A recovery ignores rounds below the fast one: ANY proved that they chose nothing.
  pure def highestVotes(round: Round, heard: Set[Vote]): Set[Vote] = {
    val k = highest(heard.map(vote => vote.round))
    if (k == 0 or (isRecovery(round) and k < round - 1)) Set() else heard.filter(vote => vote.round == k)
  }

  /// The values that 2a is limited to. None: PICK is free (K1, K2c). Two: the quorums do not intersect as they must.
  pure def forced(round: Round, heard: Set[Vote]): Set[Value] = {
    val top = highestVotes(round, heard)
    val values = top.map(vote => vote.value)
    val silent = N - heard.size()
    // O4: a value may have been chosen if its voters and the silent acceptors are a phase-2 quorum.
    def mayBeChosen(vote) = top.filter(other => other.value == vote.value).size() + silent >= phase2Size(vote.round)
    if (values.size() == 1) values // K2a
    else top.filter(mayBeChosen).map(vote => vote.value) // K2b
  }

  /// A phase-1 quorum always suffices. A recovery needs only so many reports that further ones cannot change PICK.
  pure def suffices(round: Round, heard: Set[Vote]): bool = or {
    heard.size() >= L,
    isRecovery(round) and N - heard.size() < F and forced(round, heard).size() <= 1,
  }

  /// A vote in the fast step counts as a report for its recovery: the acceptor can never vote below the recovery again.
  def reportsFor(round: Round): Set[Vote] = {
    val reported = state.reports.filter(report => report.round == round).map(report => report.vote)
    if (isRecovery(round)) reported.union(state.votes.filter(vote => vote.round == round - 1)) else reported
  }

  // The coordinator. The owner of `round` takes these actions.

  action phase1a(round: Round): bool = all {
    isFirst(round) or (isRecovery(round) and state.opened.contains(round - 1)),
    state.begun.forall(other => ownerOf(other) != ownerOf(round) or other < round),
    state' = { ...state, begun: state.begun.union(Set(round)) },
  }

  /// Nothing was sent in `round`. Step 0 sends either a value or the ANY of step 1.
  def isUnused(round: Round): bool =
    state.asked.forall(sent => sent.round != round) and not(state.opened.contains(round + 1))

  def mayAsk(round: Round, heard: Set[Vote], value: Value): bool = and {
    isFirst(round) or (isRecovery(round) and state.opened.contains(round - 1)),
    isUnused(round),
    suffices(round, heard),
    heard.subseteq(reportsFor(round)),
    val values = forced(round, heard)
    values == Set() or values.contains(value),
  }

  action phase2a(round: Round, heard: Set[Vote], value: Value): bool = all {
    mayAsk(round, heard, value),
    state' = { ...state, asked: state.asked.union(Set({ round: round, value: value })) },
  }

  def mayOpen(round: Round, heard: Set[Vote]): bool = and {
    F > 0 and isFast(round),
    isUnused(round - 1),
    suffices(round - 1, heard),
    heard.subseteq(reportsFor(round - 1)),
    forced(round - 1, heard) == Set(),
  }

  /// Sends 2a(round, ANY). `heard` holds reports for step 0.
  action phase2aAny(round: Round, heard: Set[Vote]): bool = all {
    mayOpen(round, heard),
    state' = { ...state, opened: state.opened.union(Set(round)) },
  }

  // The acceptor.

  action phase1b(acceptor: Node, round: Round): bool = all {
    state.begun.contains(round),
    round > state.promised.get(acceptor),
    state' = {
      ...state,
      promised: state.promised.set(acceptor, round),
      reports: state.reports.union(Set({ round: round, vote: state.lastVote.get(acceptor) })),
    },
  }

  def mayVote(acceptor: Node, round: Round): bool =
    round >= state.promised.get(acceptor) and round > state.lastVote.get(acceptor).round

  /// Votes for the value of a 2a or, in an open fast round, for any proposal. A vote is also a promise.
  action phase2b(vote: Vote): bool = all {
    state.opened.contains(vote.round) or state.asked.contains({ round: vote.round, value: vote.value }),
    mayVote(vote.acceptor, vote.round),
    state' = {
      ...state,
      promised: state.promised.set(vote.acceptor, vote.round),
      lastVote: state.lastVote.set(vote.acceptor, vote),
      votes: state.votes.union(Set(vote)),
    },
  }

  // The learner.

  /// The values for which `votes` hold a phase-2 quorum of one round.
  pure def chosenBy(votes: Set[Vote]): Set[Value] =
    votes.map(vote => (vote.round, vote.value))
      .filter(((round, value)) => votes.filter(vote => vote.round == round and vote.value == value).size() >= phase2Size(round))
      .map(((_, value)) => value)

  action learn(counted: Set[Vote], value: Value): bool = all {
    counted.subseteq(state.votes),
    chosenBy(counted).contains(value),
    state' = { ...state, decided: state.decided.union(Set(value)) },
  }

  /// At most one value is chosen. This holds if L + R > N and, with fast rounds, L + 2F > 2N. protocol.md 3.1.
  val agreement: bool = chosenBy(state.votes).size() <= 1
}
