/* A store with a leader and a log. It works like Raft, but each term has one owner, so any sizes with L + R > N are safe.
 * Reads go through the log too. The node that gets a request answers when it has learned that the entry is committed.
 * With ELECTION_MS 0, a node begins an election only on GET /campaign.
 * No bug has an effect unless the nodes are restarted with other quorums. ../rollout-stores.ts describes them. */
#include "node.h"
#include <stddef.h>

enum { ASK = 1, VOTE, APPEND, APPENDED, FORWARD };
enum { FOLLOWER, CANDIDATE, LEADER };
enum { BATCH_MAX = 7, HEARTBEAT_MS = 200, SETTINGS_MAX = 8, NOBODY = -1 };

/* The entry with which a leader begins its term has the id 0. */
typedef struct { long term, id; int origin, writes; Text key, value; } Entry;

/* `settings` is a ring of the sizes with which this node has run, and `changes` is the number of the present one. */
typedef struct { long term, won_term; Sizes won_with; int changes; Sizes settings[SETTINGS_MAX]; } State;

/* With the index 0 it holds the state. An entry replaces all entries from its index on. */
typedef struct { long index; union { State state; Entry entry; }; } Record;

/* `index` and `index_term` name the last entry in ASK, and the one before `entries` in APPEND.
 * In APPENDED, `index` is the entry after which the leader should go on. */
typedef struct {
  uint8_t kind, from, agrees, entry_count;
  int changes;
  long term, index, index_term, committed;
  Entry entries[BATCH_MAX];
} Message;

static State state;
static Sizes quorums;
static Entry *entries; /* counted from 1 */
static long last, committed, sent[NODES_MAX], matched[NODES_MAX], timer;
static int role = FOLLOWER, leader = NOBODY, election_ms = 800, is_retired;
static unsigned votes;
static struct { long id; int is_sent; } requests[CLIENTS_MAX];

static long term_at(long index) { return index == 0 ? 0 : entries[index].term; }
static int is_equal(Sizes a, Sizes b) { return memcmp(&a, &b, sizeof a) == 0; }
static int is_campaign(const Client *client) { return strcmp(client->key.bytes, "/campaign") == 0; }
static void postpone_election(void) { timer = now() + (election_ms ? election_ms + random() % election_ms : 60000); }

static void replay(const void *bytes) {
  const Record *record = bytes;
  if (record->index == 0) {
    state = record->state;
    return;
  }
  last = record->index;
  entries = realloc(entries, (last / 1024 + 1) * 1024 * sizeof *entries);
  entries[last] = record->entry;
}

static void save_state(int file) {
  write_record(file, &(Record){.state = state}, sizeof(Record));
  sync_file(file);
}

/* The caller syncs the journal. */
static void put_entry(long index, Entry entry) {
  Record record = {.index = index, .entry = entry};
  write_record(journal, &record, sizeof record);
  replay(&record);
}

static void post(int node, Message message) {
  message.from = self;
  message.term = state.term;
  message.changes = state.changes;
  send_to(node, &message, offsetof(Message, entries) + message.entry_count * sizeof(Entry));
}

static void replicate(int node) {
  if (node == self || node >= sizes.nodes) return;
  Message message = {.kind = APPEND, .index = sent[node], .index_term = term_at(sent[node]), .committed = committed};
  while (sent[node] < last && message.entry_count < BATCH_MAX) message.entries[message.entry_count++] = entries[++sent[node]];
  post(node, message);
}

static Text value_at(long index) {
  for (long i = index; i > 0; i--)
    if (entries[i].writes && is_same(&entries[i].key, &entries[index].key)) return entries[i].value;
  return (Text){0};
}

static void commit(long index) {
  unsigned origins = 0;
  while (committed < index) {
    const Entry *entry = &entries[++committed];
    origins |= 1u << entry->origin;
    for (int i = 0; entry->id && i < CLIENTS_MAX; i++) {
      if (!clients[i].waits || requests[i].id != entry->id) continue;
      Text value = value_at(committed);
      answer_value(&clients[i], &value);
    }
  }
  for (int node = 0; role == LEADER && node < sizes.nodes; node++)
    if (origins >> node & 1) replicate(node);
}

/* A leader counts copies only for entries of its own term. */
static void count_copies(void) {
  matched[self] = last;
  for (long index = last; index > committed && term_at(index) == state.term; index--) {
    int copies = 0;
    for (int node = 0; node < sizes.nodes; node++) copies += matched[node] >= index;
    if (copies >= quorums.classic) return commit(index);
  }
}

static void propose(Entry entry) {
  for (long i = last; entry.id && i > 0; i--)
    if (entries[i].id == entry.id) return;
  entry.term = state.term;
  put_entry(last + 1, entry);
  sync_file(journal);
  for (int node = 0; node < sizes.nodes; node++) replicate(node);
  count_copies();
}

static void lead(void) {
  role = LEADER;
  leader = self;
  timer = now() + HEARTBEAT_MS;
  for (int node = 0; node < sizes.nodes; node++) sent[node] = last, matched[node] = 0;
  propose((Entry){.origin = self});
  for (Client *client = clients; client < clients + CLIENTS_MAX; client++)
    if (client->waits && is_campaign(client)) answer(client, 200, "");
}

static void count_vote(int node) {
  votes |= 1u << node;
  if (count(votes) < quorums.phase1) return;
  state.won_term = state.term;
  state.won_with = quorums;
  save_state(journal);
  lead();
}

static void enter_term(long term, int new_role) {
  if (role == LEADER || new_role == CANDIDATE) postpone_election();
  role = new_role;
  leader = NOBODY;
  quorums = sizes;
  state.term = term;
  save_state(journal);
}

static void campaign(void) {
  enter_term((state.term / NODES_MAX + 1) * NODES_MAX + self, CANDIDATE);
  for (int node = 0; node < sizes.nodes; node++)
    if (node != self) post(node, (Message){.kind = ASK, .index = last, .index_term = term_at(last)});
  votes = 0;
  count_vote(self);
}

static void on_ask(const Message *ask) {
  int is_up_to_date = ask->index_term != term_at(last) ? ask->index_term > term_at(last) : ask->index >= last;
  if (has_bug("newer-setting-wins") && ask->changes > state.changes) is_up_to_date = 1;
  if (is_up_to_date) postpone_election();
  post(ask->from, (Message){.kind = VOTE, .agrees = is_up_to_date});
}

static void on_append(const Message *append) {
  leader = append->from;
  postpone_election();
  long index = min(append->index, last);
  if (append->index > last) return post(leader, (Message){.kind = APPENDED, .index = last});
  if (term_at(index) != append->index_term) {
    while (index > 0 && term_at(index) == term_at(append->index)) index--;
    return post(leader, (Message){.kind = APPENDED, .index = index});
  }
  int has_written = 0;
  for (int i = 0; i < append->entry_count; i++) {
    if (++index <= last && term_at(index) == append->entries[i].term) continue;
    put_entry(index, append->entries[i]);
    has_written = 1;
  }
  if (has_written) sync_file(journal);
  committed = min(committed, last);
  commit(min(append->committed, index));
  if (append->entry_count > 0 || append->committed < index) post(leader, (Message){.kind = APPENDED, .agrees = 1, .index = index});
}

static void on_appended(const Message *reply) {
  if (!reply->agrees) sent[reply->from] = min(reply->index, last);
  else if (reply->index > matched[reply->from]) matched[reply->from] = reply->index;
  if (sent[reply->from] < last) replicate(reply->from);
  count_copies();
}

static void on_datagram(void) {
  Message message;
  if (recv(peer_socket, &message, sizeof message, 0) <= 0 || message.from >= sizes.nodes || is_retired) return;
  if (message.term > state.term) enter_term(message.term, FOLLOWER);
  if (message.term < state.term) {
    /* This refusal only tells the sender of the newer term. */
    if (message.kind == ASK || message.kind == APPEND) post(message.from, (Message){.kind = VOTE});
    return;
  }
  if (message.kind == ASK) on_ask(&message);
  if (message.kind == VOTE && role == CANDIDATE && message.agrees) count_vote(message.from);
  if (message.kind == APPEND) on_append(&message);
  if (message.kind == APPENDED && role == LEADER) on_appended(&message);
  if (message.kind == FORWARD && role == LEADER) propose(message.entries[0]);
}

/* Hands a request to the leader, again and again. No log gets an id twice. */
static void on_wake(Client *client) {
  int slot = client - clients;
  if (now() >= client->deadline) return answer(client, requests[slot].is_sent ? 504 : 503, "no quorum");
  client->wake_at = min(client->deadline, now() + RESEND_MS);
  if (leader == NOBODY) return;
  requests[slot].is_sent = 1;
  Entry entry = {0, requests[slot].id, self, client->writes, client->key, client->value};
  if (role == LEADER) propose(entry);
  else post(leader, (Message){.kind = FORWARD, .entry_count = 1, .entries = {entry}});
}

static void on_request(Client *client) {
  requests[client - clients].id = (random() << 31 | random()) + 1;
  requests[client - clients].is_sent = 0;
  if (strcmp(client->key.bytes, "/status") == 0) answer(client, 200, role == LEADER ? "{\"leads\":true}" : "{\"leads\":false}");
  else if (is_retired) answer(client, 503, "this setting is out of date");
  else if (is_campaign(client)) campaign();
  else on_wake(client);
}

static long on_tick(void) {
  if (now() < timer) return timer;
  if (role == LEADER) {
    timer = now() + HEARTBEAT_MS;
    for (int node = 0; node < sizes.nodes; node++) replicate(node);
  } else if (election_ms && !is_retired) campaign();
  else postpone_election();
  return timer;
}

/* A journal belongs to one setting, so a change replaces it with a copy. */
static void change_setting(void) {
  state.settings[++state.changes % SETTINGS_MAX] = sizes;
  int copy = open("journal.new", O_WRONLY | O_CREAT | O_TRUNC | O_APPEND, 0644);
  for (long index = 1; index <= last; index++) write_record(copy, &(Record){.index = index, .entry = entries[index]}, sizeof(Record));
  save_state(copy);
  require(rename("journal.new", "journal") == 0, "rename");
  sync_folder();
  if (!has_bug("writes-to-replaced-file")) dup2(copy, journal);
  close(copy);
}

int main(int argc, char **argv) {
  configure(argc, argv);
  if (argc > 9) election_ms = atoi(argv[9]);
  open_journal(sizeof(Record), replay);
  if (state.settings[0].nodes == 0) {
    state.settings[0] = sizes;
    save_state(journal);
  }
  if (!is_equal(state.settings[state.changes % SETTINGS_MAX], sizes)) change_setting();
  if (has_bug("no-way-back"))
    for (int i = 0; i < SETTINGS_MAX; i++) is_retired |= i != state.changes % SETTINGS_MAX && is_equal(state.settings[i], sizes);
  quorums = sizes;
  postpone_election();
  if (has_bug("sizes-at-next-election") && state.term > 0 && state.won_term == state.term) {
    quorums = state.won_with;
    lead();
  }
  serve();
}
