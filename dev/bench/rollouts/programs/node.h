/* What both stores share: arguments, a journal, datagrams between nodes, and HTTP for clients.
 *
 *   PROGRAM INDEX PORT PEER_PORT FOLDER PEERS L R BUG [ELECTION_MS]
 *
 * PEERS has the HOST:PORT of all nodes, with commas between them. With the BUG "none", a store is correct.
 * A port of 0 is any free one. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum { NODES_MAX = 16, CLIENTS_MAX = 256, TEXT_MAX = 64, REQUEST_MS = 1500, RESEND_MS = 400 };

typedef struct { int nodes, phase1, classic; } Sizes;
typedef struct { char bytes[TEXT_MAX]; } Text;

/* A connection. While it `waits`, the store owes it an answer. */
typedef struct {
  int fd, length, waits, writes;
  long deadline, wake_at;
  Text key, value;
  char input[1024];
} Client;

static int self, peer_socket, client_socket, journal;
static Sizes sizes;
static struct sockaddr_in peers[NODES_MAX];
static Client clients[CLIENTS_MAX];
static const char *bug;

/* Each store defines these. */
static void on_request(Client *client);
static void on_wake(Client *client);
static void on_datagram(void);
static long on_tick(void); /* returns the time of the next tick */

static int has_bug(const char *name) { return strcmp(bug, name) == 0; }
static int is_same(const Text *a, const Text *b) { return strcmp(a->bytes, b->bytes) == 0; }
static int count(unsigned nodes) { return __builtin_popcount(nodes); }
static long min(long a, long b) { return a < b ? a : b; }

static void require(int holds, const char *what) {
  if (holds) return;
  perror(what);
  exit(1);
}

static long now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

/* The journal is a sequence of records of one size, each followed by its checksum. */

static uint64_t checksum(const void *record, size_t size) {
  uint64_t sum = 5381;
  for (const unsigned char *byte = record; size-- > 0; byte++) sum = sum * 1000003 + *byte;
  return sum;
}

static void write_record(int file, const void *record, size_t size) {
  char framed[size + 8];
  uint64_t sum = checksum(record, size);
  memcpy(mempcpy(framed, record, size), &sum, 8);
  require(write(file, framed, sizeof framed) == (ssize_t)sizeof framed, "write");
}

static void sync_file(int file) { require(fdatasync(file) == 0, "sync"); }

static void sync_folder(void) {
  int folder = open(".", O_RDONLY);
  require(fsync(folder) == 0, "sync of the folder");
  close(folder);
}

/* Replays the whole records, and cuts off a torn one. */
static void open_journal(size_t size, void (*replay)(const void *record)) {
  journal = open("journal", O_WRONLY | O_CREAT | O_APPEND, 0644);
  FILE *file = fopen("journal", "r");
  require(journal >= 0 && file, "journal");
  void *record = malloc(size);
  off_t end = 0;
  for (uint64_t sum; fread(record, size, 1, file) && fread(&sum, 8, 1, file) && sum == checksum(record, size);) {
    replay(record);
    end += size + 8;
  }
  free(record);
  fclose(file);
  require(ftruncate(journal, end) == 0, "truncate");
  sync_file(journal);
  sync_folder();
}

/* A datagram begins with one byte for its kind and one for its sender. The witnesses rely on that. */
static void send_to(int node, const void *message, size_t size) {
  sendto(peer_socket, message, size, 0, (struct sockaddr *)&peers[node], sizeof peers[node]);
}

static void answer(Client *client, int status, const char *body) {
  char text[256];
  int size = sprintf(text, "HTTP/1.1 %d Status\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
  send(client->fd, text, size, MSG_NOSIGNAL);
  client->waits = 0;
}

static void answer_value(Client *client, const Text *value) {
  if (client->writes) answer(client, 200, "");
  else answer(client, value->bytes[0] ? 200 : 404, value->bytes);
}

/* The path is the key. Those of data begin with /kv/. */
static void read_request(Client *client) {
  ssize_t size = read(client->fd, client->input + client->length, sizeof client->input - 1 - client->length);
  if (size <= 0 || client->waits) {
    close(client->fd);
    *client = (Client){0};
    return;
  }
  client->length += size;
  client->input[client->length] = 0;
  char *end = strstr(client->input, "\r\n\r\n"), *header = strcasestr(client->input, "\ncontent-length:");
  size_t body_size = header ? atoi(strchr(header, ':') + 1) : 0;
  if (!end || strlen(end + 4) < body_size) return;
  char path[sizeof client->input] = "";
  sscanf(client->input, "%*s %s", path);
  client->length = 0;
  if (strlen(path) >= TEXT_MAX || body_size >= TEXT_MAX) return answer(client, 503, "too long");
  client->key = client->value = (Text){0};
  strcpy(client->key.bytes, path);
  memcpy(client->value.bytes, end + 4, body_size);
  client->writes = strncmp(client->input, "PUT", 3) == 0;
  client->waits = 1;
  client->wake_at = client->deadline = now() + REQUEST_MS;
  on_request(client);
}

static void accept_client(void) {
  int fd = accept(client_socket, NULL, NULL);
  if (fd < 0) return;
  for (int i = 0; i < CLIENTS_MAX; i++) {
    if (clients[i].fd) continue;
    clients[i].fd = fd;
    return;
  }
  close(fd);
}

static int bound_socket(int type, const char *port) {
  struct sockaddr_in address = {AF_INET, htons(atoi(port)), {htonl(INADDR_LOOPBACK)}, {0}};
  int fd = socket(AF_INET, type | SOCK_NONBLOCK, 0);
  if (type == SOCK_STREAM) setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  require(bind(fd, (struct sockaddr *)&address, sizeof address) == 0, "bind");
  return fd;
}

static int port_of(int fd) {
  struct sockaddr_in address;
  getsockname(fd, (struct sockaddr *)&address, &(socklen_t){sizeof address});
  return ntohs(address.sin_port);
}

static void configure(int argc, char **argv) {
  if (argc < 9) {
    fprintf(stderr, "usage: %s INDEX PORT PEER_PORT FOLDER PEERS L R BUG [ELECTION_MS]\n", argv[0]);
    exit(2);
  }
  self = atoi(argv[1]);
  require(chdir(argv[4]) == 0, argv[4]);
  for (char *peer = strtok(argv[5], ","); peer; peer = strtok(NULL, ",")) {
    char *colon = strrchr(peer, ':');
    struct addrinfo *found;
    require(colon && sizes.nodes < NODES_MAX, "peers");
    *colon = 0;
    require(getaddrinfo(peer, colon + 1, &(struct addrinfo){.ai_family = AF_INET}, &found) == 0, peer);
    memcpy(&peers[sizes.nodes++], found->ai_addr, sizeof peers[0]);
    freeaddrinfo(found);
  }
  sizes.phase1 = atoi(argv[6]);
  sizes.classic = atoi(argv[7]);
  bug = argv[8];
  unsigned seed;
  require(getrandom(&seed, sizeof seed, 0) == sizeof seed, "getrandom");
  srandom(seed + self);
  client_socket = bound_socket(SOCK_STREAM, argv[2]);
  peer_socket = bound_socket(SOCK_DGRAM, argv[3]);
}

static void serve(void) {
  require(listen(client_socket, CLIENTS_MAX) == 0, "listen");
  dprintf(STDOUT_FILENO, "listening on %d and %d\n", port_of(client_socket), port_of(peer_socket));
  for (;;) {
    struct pollfd watched[2 + CLIENTS_MAX] = {{peer_socket, POLLIN, 0}, {client_socket, POLLIN, 0}};
    Client *owners[2 + CLIENTS_MAX];
    int watched_count = 2;
    long time = now(), next = on_tick();
    for (Client *client = clients; client < clients + CLIENTS_MAX; client++) {
      if (!client->fd) continue;
      if (client->waits && client->wake_at <= time) on_wake(client);
      if (client->waits) next = min(next, client->wake_at);
      owners[watched_count] = client;
      watched[watched_count++] = (struct pollfd){client->fd, POLLIN, 0};
    }
    poll(watched, watched_count, next > time ? next - time : 0);
    if (watched[0].revents) on_datagram();
    if (watched[1].revents) accept_client();
    for (int i = 2; i < watched_count; i++)
      if (watched[i].revents) read_request(owners[i]);
  }
}
