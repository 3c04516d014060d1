/*
 * A store on one node. It appends each write to a journal, and syncs that before it answers. Usage: tiny-store PORT DATA
 *
 * It is correct unless it is built with one of the switches that tiny-store.ts describes.
 */
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define APART __attribute__((noinline))
enum { KEYS = 4096, BATCH = 16, DROP_EVERY = 10, TICK_MS = 100, PAUSE_MS = 250 };
static struct record { char key[32], value[28]; unsigned sum; } records[KEYS], waiting[BATCH];
static int count, waiting_count, writes, journal;

static void require(int is_done) {
  if (is_done) return;
  perror("the disk has failed");
  exit(1);
}

static unsigned checksum(const struct record *record) {
  unsigned sum = 1;
  for (size_t at = 0; at < sizeof *record - sizeof sum; at++) sum = sum * 31 + ((const unsigned char *)record)[at];
  return sum;
}

static int slot(const char *key) {
  int at = 0;
  while (at < count && strcmp(records[at].key, key) != 0) at++;
  return at;
}

static void put(const struct record *record) {
  int at = slot(record->key);
  records[at] = *record;
  if (at == count) count++;
}

APART void recover(void) {
  fputs("recovering\n", stderr);
  if (CRASHES_AT_START) abort();
}

APART void load(void) {
  struct record record;
  int folder = open(".", O_RDONLY);
  if (unlink("running") == 0) recover();
  require((journal = open("journal", O_RDWR | O_CREAT | O_APPEND, 0644)) >= 0);
  off_t size = 0;
  ssize_t got;
  for (; (got = read(journal, &record, sizeof record)) == sizeof record && record.sum == checksum(&record); size += got) put(&record);
  require(got >= 0 && ftruncate(journal, size) == 0 && fsync(journal) == 0);
  require(close(creat("running", 0644)) == 0 && fsync(folder) == 0);
}

static void flush(void) {
  ssize_t size = waiting_count * sizeof *waiting;
  require(write(journal, waiting, size) == size && fsync(journal) == 0);
  waiting_count = 0;
}

APART void save(struct record *record) {
  if (DROPS_WRITES && ++writes % DROP_EVERY == 0) return;
  record->sum = checksum(record);
  waiting[waiting_count++] = *record;
  if (!LOSES_WRITES_IN_KILL || waiting_count == BATCH) flush();
  put(record);
}

APART void wake_up(void) {
  fputs("the clock has jumped\n", stderr);
  if (FORGETS_IN_PAUSE) count = 0;
}

static void answer(int client, const char *status, const char *body) {
  dprintf(client, "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
}

APART void serve(int client, const char *request) {
  struct record record = {0};
  const char *body = strstr(request, "\r\n\r\n");
  if (body == NULL || sscanf(request, "%*s %31s", record.key) != 1) return;
  int at = slot(record.key);
  if (request[0] == 'G') return at < count ? answer(client, "200 OK", records[at].value) : answer(client, "404 Not Found", "");
  if (sscanf(body, "%27s", record.value) != 1) return;
  save(&record);
  answer(client, "200 OK", "");
}

static long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static volatile sig_atomic_t is_stopping;
static void stop(int signal_number) { is_stopping = signal_number; }

int main(int word_count, char **words) {
  int server = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(words[1]))};
  if (chdir(words[2]) != 0) return 1;
  signal(SIGPIPE, SIG_IGN);
  signal(SIGTERM, stop);
  load();
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(server, (struct sockaddr *)&address, sizeof address) != 0 || listen(server, 64) != 0) return 1;
  for (long last_ms = now_ms(); !is_stopping;) {
    int has_client = poll(&(struct pollfd){server, POLLIN}, 1, TICK_MS) > 0;
    long woke_ms = now_ms();
    if (woke_ms - last_ms > PAUSE_MS) wake_up();
    last_ms = woke_ms;
    if (!has_client) continue;
    char request[4096] = "";
    int client = accept(server, NULL, NULL);
    if (read(client, request, sizeof request - 1) > 0) serve(client, request);
    close(client);
  }
  flush();
  return unlink("running");
}
