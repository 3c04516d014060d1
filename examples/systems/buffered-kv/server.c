/*
 * A store with a write buffer, and with one thread for each connection. Another thread moves the buffered values into the table.
 * Usage: server PORT early|late. With "early", that thread unlocks too early, so a read can miss a value in both places.
 */
#include <arpa/inet.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { NONE = -1 };
struct entry { char key[64]; long buffered, stored; struct entry *next; };

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct entry *entries;
static int unlocks_early;

/* The caller holds the lock. */
static struct entry *find(const char *key) {
  struct entry *entry = entries;
  while (entry && strcmp(entry->key, key) != 0) entry = entry->next;
  if (entry) return entry;
  entry = malloc(sizeof *entry);
  *entry = (struct entry){.buffered = NONE, .stored = NONE, .next = entries};
  strcpy(entry->key, key);
  return entries = entry;
}

static long get(const char *key) {
  pthread_mutex_lock(&lock);
  struct entry *entry = find(key);
  long value = entry->buffered != NONE ? entry->buffered : entry->stored;
  pthread_mutex_unlock(&lock);
  return value;
}

static void put(const char *key, long value) {
  pthread_mutex_lock(&lock);
  find(key)->buffered = value;
  pthread_mutex_unlock(&lock);
}

static void flush(void) {
  pthread_mutex_lock(&lock);
  struct entry *entry = entries;
  while (entry && entry->buffered == NONE) entry = entry->next;
  if (!entry) {
    pthread_mutex_unlock(&lock);
    return;
  }
  long value = entry->buffered;
  entry->buffered = NONE;
  if (unlocks_early) pthread_mutex_unlock(&lock);
  entry->stored = value;
  if (!unlocks_early) pthread_mutex_unlock(&lock);
}

static void *keep_flushing(void *unused) {
  while (usleep(20000) == 0) flush();
  return unused;
}

/* Answers "GET /KEY" and "PUT /KEY/VALUE". Neither has a body. */
static void *serve(void *connection) {
  char request[256], header[256], key[64];
  while (fgets(request, sizeof request, connection)) {
    while (fgets(header, sizeof header, connection) && header[0] != '\r') continue;
    long value = NONE;
    if (sscanf(request, "PUT /%63[^/]/%ld", key, &value) == 2) put(key, value);
    else if (sscanf(request, "GET /%63s", key) == 1) value = get(key);
    dprintf(fileno(connection), "HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%ld",
            value == NONE ? "404 Not Found" : "200 OK", snprintf(NULL, 0, "%ld", value), value);
  }
  fclose(connection);
  return NULL;
}

int main(int count, char **arguments) {
  if (count != 3) {
    fputs("usage: server PORT early|late\n", stderr);
    return 2;
  }
  unlocks_early = strcmp(arguments[2], "early") == 0;
  signal(SIGPIPE, SIG_IGN);
  struct sockaddr_in address = {AF_INET, htons(atoi(arguments[1])), {htonl(INADDR_LOOPBACK)}};
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(listener, (struct sockaddr *)&address, sizeof address) != 0 || listen(listener, 64) != 0) {
    perror("cannot listen");
    return 1;
  }
  pthread_t thread;
  pthread_create(&thread, NULL, keep_flushing, NULL);
  for (;;) {
    FILE *connection = fdopen(accept(listener, NULL, NULL), "r");
    if (connection && pthread_create(&thread, NULL, serve, connection) == 0) pthread_detach(thread);
  }
}
