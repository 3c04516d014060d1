// What all parts know about this node, and the switches of its flaw.

enum { TICK_MS = 250, NODES_MAX = 8, NOBODY = -1 };

static const char *flaw;
static int self, nodeCount, voterCount, isUpgraded, isCaching;
/** A random number that differs after each start. */
static uint64_t life;
static int64_t nowMs, resumedMs;
/** They stand still while the node is paused. */
static int32_t ticks;

/** A broken node finds no key until it starts again. */
static int isBroken;
static int64_t refusesUntilMs;

static int has(const char *name) { return strcmp(flaw, name) == 0; }

/** The node has met the fault that this flaw is about. */
static void breakIf(const char *name) {
  if (has(name)) isBroken = 1;
}

/** The node is back from a pause, a kill or a stop. */
static void disturbed(void) {
  if (has("slow-recovery")) refusesUntilMs = nowMs + 15000;
  if (has("no-recovery")) refusesUntilMs = INT64_MAX;
}

static void fail(const char *call) {
  perror(call);
  exit(1);
}

static int64_t clockMs(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * 1000LL + time.tv_nsec / 1000000;
}

/** FNV-1a. */
static uint64_t hashOf(const void *bytes, size_t size) {
  uint64_t hash = 14695981039346656037ULL;
  for (size_t at = 0; at < size; at++) hash = (hash ^ ((const uint8_t *)bytes)[at]) * 1099511628211ULL;
  return hash;
}
