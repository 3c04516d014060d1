// The links to the other nodes. Each node sends on its own connections, and drops what it cannot send at once.

enum { PEER_BYTE = 1, BATCH_MAX = 32, SILENT_MS = 1500, CUT_TICKS = 8 };
typedef enum { PING, PONG, FORWARD, ASK, GRANT, APPEND, ACCEPT, REJECT } MessageKind;

typedef struct {
  uint8_t first, kind, from, count;
  /** A trial vote changes nothing at the voter. */
  uint8_t isTrial, hearsYou, wantsAnswer;
  int32_t term, index, indexTerm, committed, ticks;
  uint64_t life;
  int64_t sentMs;
  Entry entries[BATCH_MAX];
} Message;

#define HEADER_BYTES offsetof(Message, entries)

typedef struct {
  char *host, *port;
  struct sockaddr_in address;
  int fd, wasReached;
  uint64_t life;
  /** `reachedMs`: when it was last dialled, or said that it hears this node. */
  int64_t heardMs, reachedMs, lateSinceMs, pongMs;
  /** The ticks of both nodes at its last message, and at the last one before a silence. */
  struct { int32_t own, its; } heard, beforeSilence;
  int32_t silenceEndTick;
  int64_t silenceMs;
} Peer;

static Peer peers[NODES_MAX];

static void readPeers(char *list) {
  for (char *word = strtok(list, ","); word != NULL && nodeCount < NODES_MAX; word = strtok(NULL, ",")) {
    char *host = strsep(&word, ":");
    peers[nodeCount++] = (Peer){.host = host, .port = word, .fd = -1, .reachedMs = nowMs - SILENT_MS, .heardMs = nowMs - SILENT_MS};
  }
  setenv("RES_OPTIONS", "timeout:1 attempts:1", 1);
}

static void drop(Peer *peer) {
  if (peer->fd >= 0) close(peer->fd);
  peer->fd = -1;
}

static void dial(Peer *peer) {
  drop(peer);
  if (has("role") && self >= voterCount && peer->wasReached) return;
  peer->reachedMs = nowMs;
  if (peer->address.sin_family != AF_INET) {
    struct addrinfo hints = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM}, *found;
    if (getaddrinfo(peer->host, peer->port, &hints, &found) != 0) return;
    memcpy(&peer->address, found->ai_addr, sizeof peer->address);
    freeaddrinfo(found);
  }
  int on = 1;
  peer->fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  setsockopt(peer->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (connect(peer->fd, (struct sockaddr *)&peer->address, sizeof peer->address) != 0 && errno != EINPROGRESS) drop(peer);
}

static void sendTo(int node, Message *message) {
  Peer *peer = &peers[node];
  if (peer->fd < 0) return;
  message->first = PEER_BYTE, message->from = self, message->life = life, message->ticks = ticks;
  message->hearsYou = nowMs - peer->heardMs < SILENT_MS;
  ssize_t size = HEADER_BYTES + message->count * sizeof(Entry), sent = send(peer->fd, message, size, MSG_NOSIGNAL);
  if (sent != size && !(sent < 0 && errno == EAGAIN)) drop(peer);
}

static void tickPeers(void) {
  for (int node = 0; node < nodeCount; node++) {
    Peer *peer = &peers[node];
    if (node == self) continue;
    int isKnown = peer->address.sin_family == AF_INET;
    if ((peer->fd < 0 && isKnown) || nowMs - peer->reachedMs >= SILENT_MS) dial(peer);
    else sendTo(node, &(Message){.kind = PING, .sentMs = nowMs, .wantsAnswer = has("link")});
  }
}

/** A silence was a cut link if both nodes went on ticking. Old messages may come first, so the next second of messages decides. */
static void noticeCut(Peer *peer, const Message *message) {
  if (message->life != peer->life) peer->silenceMs = 0;
  else if (ticks - peer->heard.own >= CUT_TICKS)
    peer->beforeSilence = peer->heard, peer->silenceEndTick = ticks, peer->silenceMs = nowMs - peer->heardMs;
  int32_t ownTicks = ticks - peer->beforeSilence.own, itsTicks = message->ticks - peer->beforeSilence.its;
  if (peer->silenceMs == 0 || ticks - peer->silenceEndTick > 4 || itsTicks < ownTicks - 2) return;
  printf("noticed a cut link from node %d for %lld ms\n", message->from, (long long)peer->silenceMs);
  peer->silenceMs = 0;
}

/** Late answers that go on for a while come from a slow link. Those of a node that was paused come all at once. */
static void noticeDelay(Peer *peer, const Message *pong) {
  if (nowMs - pong->sentMs < 40) peer->lateSinceMs = 0;
  else if (peer->lateSinceMs == 0 || nowMs - peer->pongMs > 1000) peer->lateSinceMs = nowMs;
  else if (nowMs - peer->lateSinceMs > 500) breakIf("link");
  peer->pongMs = nowMs;
}

static void hear(const Message *message, int fd, int isNewConnection) {
  Peer *peer = &peers[message->from];
  noticeCut(peer, message);
  int wasSteady = message->life == peer->life && nowMs - peer->heardMs < 1000 && ticks > 12 && nowMs - resumedMs > 3000;
  if (isNewConnection && wasSteady && message->hearsYou && message->ticks > 12 && message->ticks - peer->heard.its < 4) breakIf("connection");
  // A container may come back at another address. Processes have numeric addresses, and their connections come from a proxy.
  if (isNewConnection && peer->host[0] > '9') {
    getpeername(fd, (struct sockaddr *)&peer->address, &(socklen_t){sizeof peer->address});
    peer->address.sin_port = htons(atoi(peer->port));
  }
  peer->life = message->life, peer->heardMs = nowMs, peer->heard.own = ticks, peer->heard.its = message->ticks;
  if (message->hearsYou) peer->reachedMs = nowMs, peer->wasReached = 1;
  if (message->kind == PONG) noticeDelay(peer, message);
  if (message->kind == PING && message->wantsAnswer) sendTo(message->from, &(Message){.kind = PONG, .sentMs = message->sentMs});
}
