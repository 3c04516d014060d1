/*
 * A small Raft over UDP whose quorums can be set. It is cheap to simulate. Reads go through the log.
 *
 *   server INDEX PORT PEER_PORT DATA PEERS PHASE1 CLASSIC   the two sizes are free
 *   server INDEX PORT PEER_PORT DATA PEERS QUORUM_JSON      only the weights are read, and a quorum is more than half of them
 *
 * GET /KEY reads, PUT /KEY/VALUE writes, and GET /status has the role and the term. A node that does not lead answers 503.
 * With OWNS_TERMS, each term belongs to one node, as a round of Paxos does. voting-store.ts describes the other switches.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum { NODES_MAX = 9, FDS_MAX = 256, BATCH_MAX = 64, LOG_MAX = 1 << 20, HEARTBEAT_MS = 100, ELECTION_MS = 400, NONE = -1 };
enum { ASK, GRANT, APPEND, ACK, REFUSE, PRE_ASK, PRE_GRANT, PRE_REFUSE };
enum { PEER_FD, LISTEN_FD, FIRST_CLIENT };

/* The value of a read is NONE. */
typedef struct { int term, key, value; } Entry;
typedef struct { int type, from, term, index, index_term, attempt, count; Entry entries[BATCH_MAX]; } Message;
typedef struct { int term, vote, last; Entry entry; unsigned sum; } Record;

static int me, nodes, phase1, classic, weights[NODES_MAX], disk;
static struct sockaddr_in peers[NODES_MAX];
static struct pollfd fds[FDS_MAX];
/* `index`: the entry for which the client waits, or 0. */
static struct { int index, size; char text[512]; } clients[FDS_MAX];
static long now_ms, due_ms;

/* These are kept on disk. */
static int term, vote = NONE, last;
static Entry entries[LOG_MAX];
/* `voters` has a bit for each node. A follower gets the entries after `sent`, and is known to have those up to `matched`. */
static int leads, voters, sent[NODES_MAX], matched[NODES_MAX];
/* `backers` have granted the pre-vote number `attempt`. `active` have answered the leader since its last check. */
static int backers, attempt, active, first_of_term;
static long check_ms, lease_ms;
/* When each peer was last heard, and a leader. `first_phase1` was given at the first start. */
static long heard_ms[NODES_MAX], led_ms;
static int first_phase1;

#define EACH_PEER(peer) for (int peer = 0; peer < nodes; peer++) if (peer != me)

static int weight_of(int set) {
  int sum = 0;
  for (int node = 0; node < nodes; node++) sum += (set >> node & 1) * weights[node];
  return sum;
}

static int spared_votes(void) {
  int heard = 1 << me;
  EACH_PEER(peer) heard |= (now_ms - heard_ms[peer] < (SHRINKS_SOON ? 1500 : 120000)) << peer;
  return (SHRINKS_QUORUMS || SHRINKS_SOON) && weight_of(heard) < classic;
}

static int is_long_alone(void) {
  EACH_PEER(peer) if (now_ms - heard_ms[peer] < 40000) return 0;
  return 1;
}

static int votes_to_lead(void) {
  if (ELECTS_BY_MAJORITY) return weight_of(~0) / 2 + 1;
  return FALLS_BACK_TO_FIRST && now_ms - led_ms > 30000 ? first_phase1 : phase1 - spared_votes();
}

static void load_first_phase1(void) {
  int fd = open("first", O_RDWR | O_CREAT | O_SYNC, 0644);
  first_phase1 = phase1;
  if (read(fd, &first_phase1, sizeof(int)) < 1 && write(fd, &phase1, sizeof(int)) < 1) exit(1);
}

static unsigned checksum(const Record *record) {
  unsigned sum = 7;
  for (size_t at = 0; at < offsetof(Record, sum); at++) sum = (sum ^ ((const unsigned char *)record)[at]) * 16777619;
  return sum;
}

static void save(void) {
  Record record = {term, FORGETS_VOTE ? NONE : vote, last, entries[last], 0};
  record.sum = checksum(&record);
  if (write(disk, &record, sizeof record) != sizeof record || (!NEVER_SYNCS && fdatasync(disk))) exit(1);
}

static void load(void) {
  long good_bytes = 0;
  disk = open("log", O_RDWR | O_CREAT | O_APPEND, 0644);
  FILE *file = fopen("log", "r");
  for (Record record; fread(&record, sizeof record, 1, file) && record.sum == checksum(&record); good_bytes += sizeof record) {
    term = record.term, vote = record.vote, last = record.last;
    entries[last] = record.entry;
  }
  if (ftruncate(disk, good_bytes) || fsync(disk) || fsync(open(".", O_RDONLY))) exit(1);
}

static void wait_for_leader(void) { due_ms = now_ms + ELECTION_MS + random() % ELECTION_MS; }

static void tell(int peer, int type, int index) {
  Message message = {type, me, term, index, entries[index].term, attempt};
  while (type == APPEND && message.count < BATCH_MAX && index < last) message.entries[message.count++] = entries[++index];
  size_t size = offsetof(Message, entries) + message.count * sizeof(Entry);
  sendto(fds[PEER_FD].fd, &message, size, 0, (void *)&peers[peer], sizeof *peers);
}

static void answer(int client, int status, const char *body) {
  char text[200];
  int size = sprintf(text, "HTTP/1.1 %d -\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
  send(fds[client].fd, text, size, MSG_NOSIGNAL);
  clients[client].index = 0;
}

static int is_chosen(int index) {
  int holders = 1 << me;
  EACH_PEER(peer) holders |= (matched[peer] >= index) << peer;
  return weight_of(holders) >= classic - spared_votes();
}

static void answer_with_value(int client, int key, int index) {
  while (index > 0 && (entries[index].key != key || entries[index].value == NONE)) index--;
  char body[16] = "null";
  if (index > 0) sprintf(body, "%d", entries[index].value);
  answer(client, 200, body);
}

static void answer_if_chosen(int client) {
  int index = clients[client].index;
  if (is_chosen(index)) answer_with_value(client, entries[index].key, index);
}

static void count_vote(int voter) {
  voters |= 1 << voter;
  if (leads || weight_of(voters) < votes_to_lead()) return;
  leads = 1, due_ms = now_ms, active = 0, check_ms = now_ms + ELECTION_MS;
  EACH_PEER(peer) sent[peer] = last, matched[peer] = 0;
  if (REPORTS_LATE) {
    entries[first_of_term = ++last] = (Entry){term, NONE, NONE};
    save();
  }
  fprintf(stderr, "leads term %d\n", term);
}

static void step_down(void) {
  if (leads) wait_for_leader();
  leads = voters = backers = 0;
  for (int client = FIRST_CLIENT; client < FDS_MAX; client++)
    if (clients[client].index) answer(client, 504, "");
}

static void follow_term(int newer) {
  term = newer, vote = NONE;
  save();
  step_down();
}

static void stand(void) {
  do term++;
  while (OWNS_TERMS && term % nodes != me);
  vote = me, voters = backers = 0;
  save();
  wait_for_leader();
  count_vote(me);
  EACH_PEER(peer) tell(peer, ASK, last);
}

static void count_pre_vote(int backer) {
  backers |= 1 << backer;
  if (weight_of(backers) >= phase1) stand();
}

static int is_behind(const Message *ask) {
  int own_term = entries[last].term;
  return ask->index_term == own_term || COMPARES_LENGTHS ? ask->index < last : ask->index_term < own_term;
}

/* A pre-vote binds nobody, and changes no term. */
static void on_pre_ask(const Message *ask) {
  Message reply = {ask->term < term || is_behind(ask) ? PRE_REFUSE : PRE_GRANT, me, term, .attempt = ask->attempt};
  sendto(fds[PEER_FD].fd, &reply, offsetof(Message, entries), 0, (void *)&peers[ask->from], sizeof *peers);
}

static void on_ask(const Message *ask) {
  if (vote != NONE || (is_behind(ask) && !IGNORES_LOGS)) return;
  vote = ask->from;
  save();
  wait_for_leader();
  tell(vote, GRANT, 0);
}

static void on_append(const Message *append) {
  int index = append->index;
  voters = backers = 0, lease_ms = now_ms + ELECTION_MS, led_ms = now_ms;
  wait_for_leader();
  if (index > last) return tell(append->from, REFUSE, last);
  if (entries[index].term != append->index_term) return tell(append->from, REFUSE, index - 1);
  for (int at = 0; at < append->count; at++) {
    /* Raft takes two entries with the same index and term for the same entry. */
    if (++index <= last && entries[index].term == append->entries[at].term) continue;
    entries[last = index] = append->entries[at];
    save();
  }
  tell(append->from, ACK, index);
}

static void on_message(const Message *message) {
  int peer = message->from, type = message->type, index = message->index;
  if (peer >= nodes) return;
  heard_ms[peer] = now_ms;
  if (IS_LOYAL && (type == ASK || type == PRE_ASK) && (leads || now_ms < lease_ms)) return;
  if (type == PRE_ASK) return on_pre_ask(message);
  if (message->term > term) follow_term(message->term);
  if (type == PRE_GRANT && backers && message->attempt == attempt) return count_pre_vote(peer);
  if (message->term < term) {
    if (type == APPEND) tell(peer, REFUSE, last);
    return;
  }
  if (type == ASK) on_ask(message);
  if (type == GRANT && voters) count_vote(peer);
  if (type == APPEND && !leads) on_append(message);
  if (type == ACK || type == REFUSE) active |= 1 << peer;
  if (type == ACK && leads) sent[peer] = matched[peer] = index > matched[peer] ? index : matched[peer];
  if (type == REFUSE && leads && index < sent[peer]) tell(peer, APPEND, sent[peer] = index);
}

static void on_timeout(void) {
  if (PRE_VOTES && leads && now_ms >= check_ms) {
    if (weight_of(active | 1 << me) < classic) return step_down();
    active = 0, check_ms = now_ms + ELECTION_MS;
  }
  if (leads) {
    due_ms = now_ms + HEARTBEAT_MS, led_ms = now_ms;
    EACH_PEER(peer) tell(peer, APPEND, sent[peer]);
    return;
  }
  if (!PRE_VOTES) return stand();
  voters = backers = 0, attempt = NUMBERS_ATTEMPTS ? attempt + 1 : term;
  wait_for_leader();
  EACH_PEER(peer) tell(peer, PRE_ASK, last);
  count_pre_vote(me);
}

static void on_client(int client) {
  char *text = clients[client].text, status[64];
  int size = clients[client].size, got = read(fds[client].fd, text + size, sizeof clients->text - 1 - size);
  if (got <= 0) {
    close(fds[client].fd);
    fds[client].fd = NONE, clients[client].index = clients[client].size = 0;
    return;
  }
  text[clients[client].size += got] = 0;
  if (!strstr(text, "\r\n\r\n")) return;
  clients[client].size = 0;
  Entry entry = {term, 0, NONE};
  sprintf(status, "{\"leader\":%s,\"term\":%d}", leads && (!REPORTS_LATE || is_chosen(first_of_term)) ? "true" : "false", term);
  if (sscanf(text, "%*s /%d/%d", &entry.key, &entry.value) < 1) return answer(client, 200, status);
  if (READS_ALONE && !leads && entry.value == NONE && is_long_alone()) return answer_with_value(client, entry.key, last);
  if (!leads || last == LOG_MAX - 1) return answer(client, 503, "");
  entries[clients[client].index = ++last] = entry;
  save();
  EACH_PEER(peer) tell(peer, APPEND, sent[peer]);
}

static int bound_socket(int type, const char *port) {
  int fd = socket(AF_INET, type, 0);
  struct sockaddr_in address = {AF_INET, htons(atoi(port)), {htonl(INADDR_LOOPBACK)}};
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(fd, (void *)&address, sizeof address) || (type == SOCK_STREAM && listen(fd, 64))) exit(1);
  return fd;
}

/* A node that the quorums do not name has the weight 1. */
static void read_members(char *addresses, const char *quorums) {
  for (char *port, name[16]; nodes < NODES_MAX && (port = strsep(&addresses, ",")); nodes++) {
    char *host = strsep(&port, ":");
    peers[nodes] = (struct sockaddr_in){AF_INET, htons(atoi(port)), {inet_addr(host)}};
    sprintf(name, "\"n%d\":", nodes + 1);
    const char *named = strstr(quorums, name);
    weights[nodes] = named ? atoi(named + strlen(name)) : 1;
  }
}

int main(int argc, char **argv) {
  if (EXITS_AFTER_PAUSE) signal(SIGCONT, _exit);
  unsigned seed;
  if (argc < 7 || getrandom(&seed, sizeof seed, 0) < 0 || chdir(argv[4])) return 2;
  srandom(seed);
  me = atoi(argv[1]);
  read_members(argv[5], argv[6]);
  phase1 = classic = weight_of(~0) / 2 + 1;
  if (argc > 7) phase1 = atoi(argv[6]), classic = atoi(argv[7]);
  if (FALLS_BACK_TO_FIRST) load_first_phase1();
  load();
  for (int place = 0; place < FDS_MAX; place++) fds[place] = (struct pollfd){NONE, POLLIN};
  fds[PEER_FD].fd = bound_socket(SOCK_DGRAM, argv[3]);
  fds[LISTEN_FD].fd = bound_socket(SOCK_STREAM, argv[2]);
  for (int used = FIRST_CLIENT;; poll(fds, used, due_ms > now_ms ? due_ms - now_ms : 0)) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    now_ms = time.tv_sec * 1000 + time.tv_nsec / 1000000;
    if (due_ms == 0) EACH_PEER(peer) heard_ms[peer] = led_ms = now_ms;
    if (due_ms == 0) wait_for_leader(), lease_ms = now_ms + ELECTION_MS;
    Message message;
    if (fds[PEER_FD].revents && recv(fds[PEER_FD].fd, &message, sizeof message, MSG_DONTWAIT) > 0) on_message(&message);
    for (int client = FIRST_CLIENT; client < used; client++) {
      if (fds[client].fd != NONE && fds[client].revents) on_client(client);
      if (clients[client].index) answer_if_chosen(client);
    }
    for (int client = FIRST_CLIENT; fds[LISTEN_FD].revents && client < FDS_MAX; client++) {
      if (fds[client].fd != NONE) continue;
      fds[client].fd = accept(fds[LISTEN_FD].fd, NULL, NULL);
      if (client == used) used++;
      break;
    }
    if (now_ms >= due_ms) on_timeout();
  }
}
