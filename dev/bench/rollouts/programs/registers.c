/* Registers without a leader and without a log. The node that gets a request runs both phases of Paxos for its key.
 * No bug has an effect unless the nodes are restarted with other quorums. ../rollout-stores.ts describes them. */
#include "node.h"

enum { PREPARE = 1, PROMISE, ACCEPT, ACCEPTED, REFUSED };

/* `needed` is the classic quorum of the proposer. Round 0 is no vote. */
typedef struct { long round; int needed; Text value; } Vote;
typedef struct { Text key; long promised; Vote vote; } Register;
typedef struct { Sizes sizes; struct sockaddr_in peers[NODES_MAX]; } Setting;
typedef struct { int is_setting; union { Register reg; Setting setting; }; } Record;
typedef struct { uint8_t kind, from; long round; Register reg; } Message;

/* The attempt of the client with the same index. It `awaits` PROMISE, ACCEPTED, or nothing between two attempts. */
typedef struct { int awaits, may_have_written; long round, rival; unsigned answered, holders; Vote highest; } Attempt;

static Attempt attempts[CLIENTS_MAX];
static Register *registers;
static int register_count;
static Setting first_setting;

static Register *register_of(const Text *key) {
  for (int i = register_count - 1; i >= 0; i--)
    if (is_same(&registers[i].key, key)) return &registers[i];
  registers = realloc(registers, (register_count + 1) * sizeof *registers);
  registers[register_count] = (Register){.key = *key};
  return &registers[register_count++];
}

static void replay(const void *bytes) {
  const Record *record = bytes;
  if (record->is_setting) first_setting = record->setting;
  else *register_of(&record->reg.key) = record->reg;
}

static void save(Record record) {
  write_record(journal, &record, sizeof record);
  sync_file(journal);
}

static void handle(const Message *message);

static void deliver(int node, Message message) {
  message.from = self;
  if (node == self) handle(&message);
  else send_to(node, &message, sizeof message);
}

/* The acceptor. A repeated PREPARE gets no second promise. */
static void on_proposal(const Message *message) {
  Register *reg = register_of(&message->reg.key);
  int kind = REFUSED;
  if (message->kind == PREPARE && message->round == reg->promised) return;
  if (message->round >= reg->promised) {
    kind = message->kind == PREPARE ? PROMISE : ACCEPTED;
    reg->promised = message->round;
    if (kind == ACCEPTED) reg->vote = message->reg.vote;
    save((Record){.reg = *reg});
  }
  deliver(message->from, (Message){.kind = kind, .round = message->round, .reg = *reg});
}

/* This node is asked first. So its disk has the round before any other node hears of it, and no round is used twice. */
static void begin_phase(Client *client, int kind, Vote vote) {
  Attempt *attempt = &attempts[client - clients];
  attempt->awaits = kind == PREPARE ? PROMISE : ACCEPTED;
  attempt->answered = 0;
  client->wake_at = now() + RESEND_MS;
  Message message = {.kind = kind, .round = attempt->round, .reg = {.key = client->key, .vote = vote}};
  for (int i = 0; i < sizes.nodes; i++) deliver((self + i) % sizes.nodes, message);
}

static void on_promised(Client *client, Attempt *attempt) {
  Vote found = attempt->highest;
  Text value = client->writes ? client->value : found.value;
  int is_chosen = found.round > 0 && count(attempt->holders) >= found.needed;
  if (has_bug("skips-unchanged-values") && is_chosen && is_same(&value, &found.value)) return answer_value(client, &value);
  attempt->may_have_written = client->writes;
  attempt->highest = (Vote){attempt->round, sizes.classic, value};
  begin_phase(client, ACCEPT, attempt->highest);
}

static void on_answer(Client *client, Attempt *attempt, const Message *message) {
  if (message->kind == REFUSED) {
    /* The others may still form a quorum, so wait a little for them. */
    if (message->reg.promised > attempt->rival) attempt->rival = message->reg.promised;
    client->wake_at = min(client->wake_at, now() + 5 + random() % 50);
  }
  if (message->kind != attempt->awaits) return;
  attempt->answered |= 1u << message->from;
  if (message->kind == ACCEPTED) {
    if (count(attempt->answered) >= sizes.classic) answer_value(client, &attempt->highest.value);
    return;
  }
  if (message->reg.vote.round > attempt->highest.round) {
    attempt->highest = message->reg.vote;
    attempt->holders = 0;
  }
  if (message->reg.vote.round == attempt->highest.round) attempt->holders |= 1u << message->from;
  if (count(attempt->answered) >= sizes.phase1) on_promised(client, attempt);
}

static void handle(const Message *message) {
  if (message->kind == PREPARE || message->kind == ACCEPT) return on_proposal(message);
  for (int i = 0; i < CLIENTS_MAX; i++)
    if (clients[i].waits && attempts[i].round == message->round && is_same(&clients[i].key, &message->reg.key))
      return on_answer(&clients[i], &attempts[i], message);
}

static void on_datagram(void) {
  Message message;
  if (recv(peer_socket, &message, sizeof message, 0) == sizeof message && message.from < sizes.nodes) handle(&message);
}

/* Begins an attempt. A write that has reached phase 2 gets no other, because it could take effect twice. */
static void on_wake(Client *client) {
  Attempt *attempt = &attempts[client - clients];
  if (attempt->may_have_written) return answer(client, 504, "unknown");
  if (now() >= client->deadline) return answer(client, 503, "no quorum");
  long promised = register_of(&client->key)->promised, seen = promised > attempt->rival ? promised : attempt->rival;
  *attempt = (Attempt){.round = (seen / NODES_MAX + 1) * NODES_MAX + self};
  begin_phase(client, PREPARE, (Vote){0});
}

static void on_request(Client *client) {
  if (strcmp(client->key.bytes, "/status") == 0) return answer(client, 200, "{}");
  attempts[client - clients] = (Attempt){0};
  on_wake(client);
}

static long on_tick(void) { return now() + 60000; }

int main(int argc, char **argv) {
  configure(argc, argv);
  open_journal(sizeof(Record), replay);
  if (first_setting.sizes.nodes == 0) {
    first_setting.sizes = sizes;
    memcpy(first_setting.peers, peers, sizeof peers);
    save((Record){.is_setting = 1, .setting = first_setting});
  }
  if (has_bug("sizes-on-disk")) sizes.phase1 = first_setting.sizes.phase1;
  if (has_bug("counts-removed-members"))
    for (; sizes.nodes < first_setting.sizes.nodes; sizes.nodes++) peers[sizes.nodes] = first_setting.peers[sizes.nodes];
  serve();
}
