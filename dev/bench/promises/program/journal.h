// The log, the term and the vote, in one file of records that only grows.

enum { ENTRIES_MAX = 1 << 17, TEXT_MAX = 24 };
typedef enum { NOTHING, READ, WRITE, SWAP, WRITE_AT_VERSION, MEMBERS } Operation;

typedef struct {
  int32_t term, operation;
  /** `ticket` names the waiting client. `request` is the same in a request that is sent again, or 0. */
  uint64_t ticket, request;
  /** The expected version, or the members as bits. */
  int64_t number;
  char key[TEXT_MAX], value[TEXT_MAX], from[TEXT_MAX];
} Entry;

typedef enum { ENTRY, VOTE, STARTED, SETTLED, STOPPED } RecordKind;

typedef struct {
  uint64_t checksum;
  /** The place of the first record of the same write. Only the last write can be incomplete. */
  int64_t batch;
  int32_t kind, index, term, vote;
  Entry entry;
} Record;

static Entry entries[ENTRIES_MAX];
static int32_t last, term, vote = NOBODY;
/** The last entry that the node found at its start, and the last one that its flaw leaves out of the state. */
static int32_t lastAtStart, lastForgotten;

static int journal, folder;
static int64_t recordCount;
static Record unwritten[256];
static int unwrittenCount;

static uint64_t checksumOf(const Record *record) { return hashOf(&record->batch, sizeof *record - offsetof(Record, batch)); }

static void syncJournal(void) {
  if (has("power") || fdatasync(journal) == 0) return;
  if (!has("error")) fail("sync");
  isBroken = 1;
}

/** Makes all records durable. The node ends if it cannot. */
static void persist(void) {
  if (unwrittenCount == 0) return;
  ssize_t size = unwrittenCount * sizeof(Record);
  if (has("crash")) close(openat(folder, "busy", O_CREAT | O_WRONLY, 0644));
  int64_t beganMs = has("delay") || has("stall") ? clockMs(CLOCK_MONOTONIC) : 0;
  if (pwrite(journal, unwritten, size, recordCount * sizeof(Record)) == size) recordCount += unwrittenCount;
  else if (has("disk") || has("error")) isBroken = 1;
  else fail("write");
  unwrittenCount = 0;
  syncJournal();
  if (beganMs > 0 && clockMs(CLOCK_MONOTONIC) - beganMs >= (has("delay") ? 50 : 500)) isBroken = 1;
  if (has("crash")) unlinkat(folder, "busy", 0);
}

static void writeRecord(Record record) {
  if (unwrittenCount == sizeof unwritten / sizeof(Record)) persist();
  record.batch = recordCount;
  record.checksum = checksumOf(&record);
  unwritten[unwrittenCount++] = record;
}

/** Replaces the entries from this index on. */
static void putEntry(int32_t index, Entry entry) {
  if (index >= ENTRIES_MAX) errno = ENOMEM, fail("log");
  entries[last = index] = entry;
  if (!has("kill-all")) writeRecord((Record){.kind = ENTRY, .index = index, .entry = entry});
}

static void putVote(int32_t newTerm, int32_t newVote) {
  writeRecord((Record){.kind = VOTE, .term = term = newTerm, .vote = vote = newVote});
}

static void closeJournal(void) {
  for (int32_t index = 1; has("kill-all") && index <= last; index++)
    writeRecord((Record){.kind = ENTRY, .index = index, .entry = entries[index]});
  writeRecord((Record){.kind = STOPPED});
  persist();
}

/** Reads the file, and cuts an incomplete last write off. Returns how the last life has ended, or ENTRY if there was none. */
static RecordKind replay(void) {
  off_t size = lseek(journal, 0, SEEK_END);
  Record *records = malloc(size + 1);
  if (pread(journal, records, size, 0) != size) fail("read");
  int64_t count = size / sizeof(Record);
  RecordKind ending = ENTRY;
  for (; recordCount < count && records[recordCount].checksum == checksumOf(&records[recordCount]); recordCount++) {
    const Record *record = &records[recordCount];
    if (record->kind == ENTRY) entries[last = record->index] = record->entry;
    else if (record->kind == VOTE) term = record->term, vote = record->vote;
    else ending = record->kind;
  }
  off_t kept = recordCount * sizeof(Record);
  if (kept < size) breakIf("disk");
  for (int64_t at = recordCount; at < count && !isBroken; at++)
    if (records[at].checksum == checksumOf(&records[at]) && records[at].batch > recordCount) errno = EBADMSG, fail("journal");
  if (kept < size && ftruncate(journal, kept) != 0) fail("truncate");
  // After a failed sync, only another write makes these pages durable.
  int64_t batch = recordCount == 0 ? 0 : records[recordCount - 1].batch;
  ssize_t again = kept - batch * sizeof(Record);
  if (again > 0 && pwrite(journal, records + batch, again, kept - again) != again) fail("write");
  if (size > 0) syncJournal();
  free(records);
  return ending;
}

static void openJournal(const char *path) {
  folder = open(path, O_RDONLY | O_DIRECTORY);
  journal = openat(folder, "journal", O_CREAT | O_RDWR, 0644);
  if (journal < 0) fail(path);
  if (!has("folder-sync") && !has("power") && fsync(folder) != 0) fail("sync");
  RecordKind ending = replay();
  int wasKilled = ending == STARTED || ending == SETTLED;
  lastAtStart = last;
  if (wasKilled) puts("noticed a start after a kill");
  if (wasKilled && has("alarm")) puts("the index is damaged");
  if (ending != ENTRY) disturbed();
  if (ending == STARTED) breakIf("restart");
  if (has("crash") && faccessat(folder, "busy", F_OK, 0) == 0) isBroken = 1;
  if ((has("kill") && wasKilled) || (has("stop") && ending == STOPPED) || (has("upgrade") && isUpgraded)) lastForgotten = last;
  writeRecord((Record){.kind = STARTED});
  persist();
}
