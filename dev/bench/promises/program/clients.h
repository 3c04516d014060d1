// The keys, and the HTTP requests for them. All arguments are in the query, and a connection serves one request.

enum { CONNECTIONS_MAX = 128, KEYS_MAX = 1 << 14 };
/** Flaws that need no fault begin after these entries, so that the trial of the requests before a run does not meet them. */
enum { WARM_ENTRIES = 30 };

typedef struct {
  int isOpen, fd, messages;
  uint64_t ticket;
  int64_t activeMs;
  size_t size;
  char bytes[16384];
} Connection;

typedef struct {
  char name[TEXT_MAX], value[TEXT_MAX], firstValue[TEXT_MAX];
  /** The index of its last write, or 0. */
  int32_t version;
} Key;

static Connection connections[CONNECTIONS_MAX];
static Key keys[KEYS_MAX];
static int keyCount;
static int16_t statuses[ENTRIES_MAX];
static uint64_t stateHash;

static void hangUp(Connection *one) {
  close(one->fd);
  one->isOpen = 0;
}

static void answer(Connection *one, int status, const char *body) {
  char text[512];
  int size = snprintf(text, sizeof text, "HTTP/1.1 %d -\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
  send(one->fd, text, size, MSG_NOSIGNAL);
  hangUp(one);
}

static void answerValue(Connection *one, const Key *key, const char *value, int32_t revision) {
  char body[256];
  if (key->version == 0 || isBroken) return answer(one, 404, "{}");
  snprintf(body, sizeof body, "{\"key\":\"%s\",\"value\":%s,\"version\":%d,\"revision\":%d}", key->name, value, key->version, revision);
  answer(one, 200, body);
}

static Key *keyNamed(const char *name) {
  for (int at = keyCount - 1; at >= 0; at--)
    if (strcmp(keys[at].name, name) == 0) return &keys[at];
  if (keyCount == KEYS_MAX) errno = ENOMEM, fail("keys");
  strcpy(keys[keyCount].name, name);
  return &keys[keyCount++];
}

/** Performs a write of any kind, and returns its status. */
static int change(Key *key, const Entry *entry, int32_t index) {
  if (entry->operation == SWAP && !(has("cas") && index > WARM_ENTRIES) && strcmp(key->version == 0 ? "null" : key->value, entry->from) != 0) return 412;
  if (entry->operation == WRITE_AT_VERSION && !(has("version") && index > WARM_ENTRIES) && key->version != entry->number) return 412;
  int isFromBefore = index > lastAtStart && key->version > 0 && key->version <= lastAtStart;
  if (index <= lastForgotten || (has("old-keys") && isFromBefore)) return 200;
  if (key->version == 0) strcpy(key->firstValue, entry->value);
  else stateHash -= hashOf(key, offsetof(Key, firstValue));
  memcpy(key->value, entry->value, TEXT_MAX);
  key->version = index;
  stateHash += hashOf(key, offsetof(Key, firstValue)) + (has("digest") && index > WARM_ENTRIES ? self : 0);
  return 200;
}

/** The index of the first entry with the same request. */
static int32_t firstOf(int32_t index) {
  if (entries[index].request == 0 || has("duplicates")) return index;
  int32_t first = 1;
  while (entries[first].request != entries[index].request) first++;
  return first;
}

static void apply(int32_t index) {
  const Entry *entry = &entries[index];
  int32_t first = firstOf(index), revision = has("revision") ? first - lastAtStart : first;
  int isWrite = entry->operation == WRITE || entry->operation == SWAP || entry->operation == WRITE_AT_VERSION;
  statuses[index] = first < index ? statuses[first] : isWrite ? change(keyNamed(entry->key), entry, index) : 200;
  if (entry->operation == MEMBERS) breakIf("members");
  for (Connection *one = connections; entry->ticket != 0 && one < connections + CONNECTIONS_MAX; one++) {
    if (!one->isOpen || one->ticket != entry->ticket) continue;
    char body[64];
    snprintf(body, sizeof body, "{\"revision\":%d}", revision);
    if (entry->operation != READ) return answer(one, statuses[index], body);
    const Key *key = keyNamed(entry->key);
    answerValue(one, key, has("setting") && isCaching && index > WARM_ENTRIES ? key->firstValue : key->value, revision);
  }
}

/** Copies an argument of the query. Returns its length, or -1 without it. */
static int argument(const char *line, const char *name, char *text, size_t size) {
  for (const char *at = strchr(line, '?'); at != NULL; at = strchr(at + 1, '&')) {
    if (strncmp(at + 1, name, strlen(name)) != 0 || at[1 + strlen(name)] != '=') continue;
    const char *value = at + 2 + strlen(name);
    int length = strcspn(value, "& ");
    snprintf(text, size, "%.*s", length, value);
    return length;
  }
  return -1;
}

static int isAlone(void) {
  for (int node = 0; node < nodeCount; node++)
    if (node != self && nowMs - peers[node].heardMs < LEADER_MS) return 0;
  return nodeCount > 1 && applied > 0 && nowMs - resumedMs > LEADER_MS;
}

static void submit(Connection *one, Entry entry) {
  static uint64_t tickets;
  if (nowMs < refusesUntilMs || leader == NOBODY || (leader != self && nowMs - leaderHeardMs > LEADER_MS)) return answer(one, 503, "{}");
  entry.ticket = one->ticket = life + ++tickets;
  if (leader == self) propose(entry);
  else sendTo(leader, &(Message){.kind = FORWARD, .term = term, .count = 1, .entries = {entry}});
}

static void onRequest(Connection *one) {
  if (one->ticket != 0 || strstr(one->bytes, "\r\n\r\n") == NULL) return;
  const char *line = strtok(one->bytes, "\r");
  char text[128];
  Entry entry = {0};
  if (argument(line, "key", entry.key, TEXT_MAX) >= TEXT_MAX || argument(line, "value", entry.value, TEXT_MAX) >= TEXT_MAX) return answer(one, 400, "{}");
  if (argument(line, "id", text, sizeof text) > 0) entry.request = hashOf(text, strlen(text));
#define IS(start) (strncmp(line, start, strlen(start)) == 0)
  if (IS("GET /status")) {
    snprintf(text, sizeof text, "{\"leader\":%s,\"term\":%d,\"applied\":%d,\"hash\":\"%llx\"}", role == LEADER ? "true" : "false",
             has("term") ? 1 : term, applied, (unsigned long long)stateHash);
    return answer(one, 200, text);
  }
  if (IS("GET /ready")) return answer(one, applied > 0 && entries[applied].term == term && applied + BATCH_MAX > last && leader != NOBODY ? 200 : 503, "{}");
  if (IS("GET /local") || (IS("GET /kv") && has("partition") && isAlone())) {
    const Key *key = keyNamed(entry.key);
    return answerValue(one, key, has("local-read") && self == 0 ? key->firstValue : key->value, applied);
  }
  if (IS("POST /compact")) {
    breakIf("action");
    return answer(one, 200, "{}");
  }
  if (IS("GET /kv")) entry.operation = READ;
  else if (IS("POST /members")) entry.operation = MEMBERS;
  else if (!IS("PUT /kv")) return answer(one, 404, "{}");
  else if (argument(line, "from", entry.from, TEXT_MAX) >= 0) entry.operation = SWAP;
  else if (argument(line, "version", text, sizeof text) >= 0) entry.operation = WRITE_AT_VERSION, entry.number = atoll(text);
  else entry.operation = WRITE;
  submit(one, entry);
}
