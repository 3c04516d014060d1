// A Raft store for one or three nodes, with one flaw at a time. `../stores.ts` describes the flaws.
//
//   store FLAW BUILD CACHE INDEX VOTERS PORT DATA NODES
//
// NODES lists all nodes as HOST:PORT with commas, and INDEX counts from 0. The nodes after the first VOTERS only follow the log.
// Each request goes through the log, and its node answers when it has applied it. A line that begins with "noticed" reports a disturbance.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

// Each part uses only those above it.
#include "node.h"
#include "journal.h"
#include "peers.h"
#include "raft.h"
#include "clients.h"

enum { STANDSTILL_MS = 2000 };

static volatile sig_atomic_t wasContinued, wasTerminated;
static void onSignal(int number) { *(number == SIGCONT ? &wasContinued : &wasTerminated) = 1; }

/** Reads both clocks, and notices if the wall clock has jumped. */
static void readClocks(void) {
  static int64_t offsetMs;
  int64_t beforeMs = clockMs(CLOCK_MONOTONIC), wallMs = clockMs(CLOCK_REALTIME);
  nowMs = clockMs(CLOCK_MONOTONIC);
  if (nowMs - beforeMs > 20) return; // the node was held between the readings
  int64_t jumpMs = offsetMs == 0 ? 0 : wallMs - nowMs - offsetMs;
  offsetMs = wallMs - nowMs;
  if (llabs(jumpMs) < 150) return;
  printf("noticed a jump of the clock by %lld ms\n", (long long)jumpMs);
  breakIf("clock");
}

/** A paused container gets no signal, so its node sees only that a wait has ended late. */
static void handleSignals(int64_t waitedMs) {
  if (wasContinued || waitedMs > STANDSTILL_MS) {
    if (wasContinued) puts("noticed SIGCONT");
    else printf("noticed a standstill for %lld ms\n", (long long)waitedMs);
    wasContinued = 0;
    resumedMs = nowMs;
    breakIf("pause");
    disturbed();
  }
  if (wasTerminated) {
    puts("noticed SIGTERM");
    closeJournal();
    exit(0);
  }
}

static void onTick(void) {
  static int lateTicks;
  static int64_t lastMs;
  lateTicks = lastMs > 0 && nowMs - lastMs > TICK_MS + 20 ? lateTicks + 1 : 0;
  lastMs = nowMs;
  if (lateTicks == 5) breakIf("starve");
  if (++ticks == 3000 / TICK_MS) writeRecord((Record){.kind = SETTLED});
  tickPeers();
  tickRaft();
  for (Connection *one = connections; one < connections + CONNECTIONS_MAX; one++) {
    if (one->isOpen && one->ticket != 0 && nowMs - one->activeMs > 2000) answer(one, 500, "{}");
    if (one->isOpen && nowMs - one->activeMs > 30000) hangUp(one);
  }
}

static void acceptOne(int listener) {
  int fd = accept4(listener, NULL, NULL, SOCK_NONBLOCK);
  if (fd < 0) {
    if (errno != EMFILE) return;
    breakIf("files");
    usleep(50000);
    return;
  }
  Connection *one = connections;
  while (one < connections + CONNECTIONS_MAX && one->isOpen) one++;
  if (one == connections + CONNECTIONS_MAX) close(fd);
  else one->isOpen = 1, one->fd = fd, one->size = 0, one->ticket = 0, one->messages = 0, one->activeMs = nowMs;
}

static void receive(Connection *one) {
  ssize_t count = read(one->fd, one->bytes + one->size, sizeof one->bytes - 1 - one->size);
  if (count < 0 && (errno == EAGAIN || errno == EINTR)) return;
  if (count <= 0) return hangUp(one);
  one->size += count;
  one->bytes[one->size] = 0;
  one->activeMs = nowMs;
  if (one->bytes[0] != PEER_BYTE) return onRequest(one);
  static Message message;
  while (one->size >= HEADER_BYTES) {
    memcpy(&message, one->bytes, HEADER_BYTES);
    if (message.count > BATCH_MAX || message.from >= nodeCount) return hangUp(one);
    size_t size = HEADER_BYTES + message.count * sizeof(Entry);
    if (one->size < size) return;
    memcpy(&message, one->bytes, size);
    memmove(one->bytes, one->bytes + size, one->size -= size);
    hear(&message, one->fd, one->messages++ == 0);
    onMessage(&message);
  }
}

static int listenOn(int port) {
  int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), on = 1;
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
  // Local processes stay on loopback.
  if (strncmp(peers[self].host, "127.", 4) == 0) address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (struct sockaddr *)&address, sizeof address) != 0 || listen(listener, 256) != 0) fail("listen");
  return listener;
}

int main(int count, char **words) {
  if (count != 9) return fputs("usage: store FLAW BUILD CACHE INDEX VOTERS PORT DATA NODES\n", stderr), 2;
  setvbuf(stdout, NULL, _IOLBF, 0);
  struct sigaction action = {.sa_handler = onSignal, .sa_flags = SA_RESTART};
  sigaction(SIGCONT, &action, NULL);
  sigaction(SIGTERM, &action, NULL);
  flaw = words[1];
  isUpgraded = strcmp(words[2], "new") == 0;
  isCaching = strcmp(words[3], "on") == 0;
  self = atoi(words[4]);
  voterCount = atoi(words[5]);
  if (getrandom(&life, sizeof life, 0) != sizeof life) fail("getrandom");
  srandom(life);
  readClocks();
  readPeers(words[8]);
  openJournal(has("recreate") ? "/" : words[7]);
  int listener = listenOn(atoi(words[6]));
  postponeElection();
  for (int64_t tickMs = nowMs;;) {
    struct pollfd waits[CONNECTIONS_MAX + 1] = {{.fd = listener, .events = POLLIN}};
    Connection *owners[CONNECTIONS_MAX + 1];
    int size = 1;
    for (Connection *one = connections; one < connections + CONNECTIONS_MAX; one++)
      if (one->isOpen) owners[size] = one, waits[size++] = (struct pollfd){.fd = one->fd, .events = POLLIN};
    int64_t beganMs = clockMs(CLOCK_MONOTONIC);
    poll(waits, size, tickMs > beganMs ? tickMs - beganMs : 0);
    readClocks();
    handleSignals(nowMs - beganMs);
    for (int at = 1; at < size; at++)
      if (waits[at].revents != 0) receive(owners[at]);
    if (waits[0].revents != 0) acceptOne(listener);
    if (nowMs >= tickMs) tickMs = nowMs + TICK_MS, onTick();
    replicate();
    while (applied < committed) apply(++applied);
  }
}
