// Raft with trial votes, a leader that gives up without a quorum, and changes of one member at a time.

enum { LEADER_MS = 1000 };

static enum { FOLLOWER, TRYING, CANDIDATE, LEADER } role;
static int leader = NOBODY, grants;
static int32_t committed, applied;
static int64_t leaderHeardMs, electionMs;
/** What the leader knows of each node. */
static struct { int32_t next, matched, told; int64_t answeredMs; } followers[NODES_MAX];

/** The index of the last change of the members up to this one, or 0. */
static int32_t changeBefore(int32_t index) {
  while (index > 0 && entries[index].operation != MEMBERS) index--;
  return index;
}

static int members(void) {
  int32_t change = changeBefore(last);
  return change == 0 ? (1 << voterCount) - 1 : entries[change].number;
}

static int isQuorum(int nodes) {
  int all = members();
  return 2 * __builtin_popcount(nodes & all) > __builtin_popcount(all);
}

static void postponeElection(void) {
  int isSlow = has("slow-failover") && leader != NOBODY && leader != self;
  electionMs = nowMs + (isSlow ? 8000 : members() == 1 << self ? 0 : LEADER_MS) + random() % 750;
}

static void follow(int32_t newTerm) {
  if (newTerm > term) putVote(newTerm, NOBODY);
  if (role != FOLLOWER) postponeElection();
  role = FOLLOWER, leader = NOBODY;
}

static int isUnreliable(void) { return has("unreliable") && lastAtStart > 0; }

static void reply(int node, Message message) {
  persist();
  if (!(isUnreliable() && message.kind == ACCEPT)) sendTo(node, &message);
}

static void lead(void) {
  role = LEADER, leader = self;
  for (int node = 0; node < nodeCount; node++) followers[node].next = last + 1, followers[node].matched = 0, followers[node].answeredMs = nowMs;
  putEntry(last + 1, (Entry){.term = term});
  persist();
  printf("became leader at term %d\n", has("leader-log") ? 1 : term);
}

static void campaign(int isTrial) {
  leader = NOBODY;
  postponeElection();
  role = isTrial ? TRYING : CANDIDATE, grants = 1 << self;
  if (!isTrial) putVote(term + 1, self);
  if (isQuorum(grants)) return isTrial ? campaign(0) : lead();
  for (int node = 0; node < voterCount; node++)
    reply(node, (Message){.kind = ASK, .isTrial = isTrial, .term = term + isTrial, .index = last, .indexTerm = entries[last].term});
}

static void onAsk(const Message *ask) {
  int isRecent = ask->indexTerm > entries[last].term || (ask->indexTerm == entries[last].term && ask->index >= last);
  int hasLeader = role == LEADER || (leader != NOBODY && nowMs - leaderHeardMs < LEADER_MS);
  if (ask->isTrial && ask->term <= term) return reply(ask->from, (Message){.kind = REJECT, .term = term, .index = last});
  if (!isRecent || (ask->isTrial ? hasLeader : ask->term < term || (vote != NOBODY && vote != ask->from))) return;
  if (!ask->isTrial) putVote(term, ask->from), postponeElection();
  reply(ask->from, (Message){.kind = GRANT, .isTrial = ask->isTrial, .term = ask->term});
}

static void onAppend(const Message *append) {
  if (append->term < term) return reply(append->from, (Message){.kind = REJECT, .term = term, .index = last});
  role = FOLLOWER, leader = append->from, leaderHeardMs = nowMs;
  postponeElection();
  if (append->index > last || entries[append->index].term != append->indexTerm)
    return reply(leader, (Message){.kind = REJECT, .term = term, .index = append->index > last ? last : 0});
  int32_t index = append->index;
  for (const Entry *entry = append->entries; entry < append->entries + append->count; entry++)
    if (++index > last || entries[index].term != entry->term) putEntry(index, *entry);
  int32_t known = append->committed < index ? append->committed : index;
  if (known > committed) committed = known;
  if (append->wantsAnswer) reply(leader, (Message){.kind = ACCEPT, .term = term, .index = index});
}

/** Appends an entry at the leader. That of a change arrives with the node in `key`, and "add" or "remove" in `value`. */
static void propose(Entry entry) {
  if (entry.operation == MEMBERS) {
    int node = atoi(entry.key), isAdded = entry.value[0] == 'a';
    if (changeBefore(last) > committed || entries[committed].term != term) return;
    if (node == self && !isAdded) {
      follow(term);
      electionMs = nowMs + 5 * LEADER_MS; // the next leader removes this node
      return;
    }
    if ((members() >> node & 1) == 0) followers[node].matched = 0, followers[node].next = 1;
    entry.number = isAdded ? members() | 1 << node : members() & ~(1 << node);
  }
  entry.term = term;
  putEntry(last + 1, entry);
}

static void onMessage(const Message *message) {
  if (message->term > term && !message->isTrial) follow(message->term);
  int from = message->from, isForLeader = role == LEADER && message->term == term;
  switch (message->kind) {
    case ASK: return onAsk(message);
    case APPEND: return onAppend(message);
    case GRANT:
      if (role != (message->isTrial ? TRYING : CANDIDATE) || message->term != term + message->isTrial) return;
      if (isQuorum(grants |= 1 << from)) message->isTrial ? campaign(0) : lead();
      return;
    case FORWARD:
      if (isForLeader) propose(message->entries[0]);
      return;
    case ACCEPT:
      if (isForLeader) followers[from].answeredMs = nowMs;
      if (isForLeader && message->index > followers[from].matched) followers[from].matched = message->index;
      return;
    case REJECT:
      if (isForLeader && message->index < followers[from].next) followers[from].next = message->index + 1;
  }
}

static int isFollower(int node) { return node != self && (node >= voterCount || (members() >> node & 1) != 0); }

static void sendEntries(int node, int isHeartbeat) {
  Message append = {.kind = APPEND, .term = term, .index = followers[node].next - 1, .committed = committed};
  append.indexTerm = entries[append.index].term;
  while (append.count < BATCH_MAX && followers[node].next <= last) append.entries[append.count++] = entries[followers[node].next++];
  append.wantsAnswer = isHeartbeat || append.count > 0;
  followers[node].told = committed;
  sendTo(node, &append);
}

/** Ends each turn of the main loop. The leader commits what a quorum has, and tells the others. */
static void replicate(void) {
  persist();
  if (role != LEADER) return;
  for (int32_t index = last; index > committed && entries[index].term == term; index--) {
    int holders = 1 << self;
    for (int node = 0; node < voterCount; node++) holders |= (followers[node].matched >= index) << node;
    if (has("needs") ? holders == members() : isQuorum(holders)) committed = index;
  }
  for (int node = 0; node < nodeCount; node++)
    if (isFollower(node) && (followers[node].next <= last || followers[node].told < committed)) sendEntries(node, 0);
}

static void tickRaft(void) {
  if (role != LEADER) {
    int mayLead = (members() >> self & 1) != 0 && !(has("no-failover") && self != 0) && !isUnreliable();
    if (nowMs >= electionMs && mayLead) campaign(1);
    return;
  }
  persist();
  int reached = 1 << self;
  for (int node = 0; node < nodeCount; node++) {
    if (isFollower(node)) sendEntries(node, 1);
    reached |= (nowMs - followers[node].answeredMs < SILENT_MS) << node;
  }
  if (!isQuorum(reached)) follow(term);
}
