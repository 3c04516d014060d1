/*
 * A store on one node. It appends each write to a file, and compacts that now and then. Its bug: it empties the file before it has saved
 * the values again. Usage: compacting-store PORT DATA
 *
 * -DFIXED: it saves them to a new file first. -DLATE_EXIT: after a failed append it goes on for some writes, and then exits.
 */
#include <fcntl.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#ifndef APART
#define APART __attribute__((noinline))
#endif
enum { KEYS = 4096, COMPACT_EVERY = 12 };
static char keys[KEYS][64], values[KEYS][64];
static int count, writes, writes_left = -1, journal;

static int slot(const char *key) {
  int at = 0;
  while (at < count && strcmp(keys[at], key) != 0) at++;
  return at;
}

static void put(const char *key, const char *value) {
  int at = slot(key);
  if (at == count) strcpy(keys[count++], key);
  strcpy(values[at], value);
}

static void require(int is_done) {
  if (is_done) return;
  perror("the disk has failed");
  exit(1);
}

APART void load(void) {
  char key[64], value[64];
  FILE *file = fopen("journal", "a+");
  require(file != NULL);
  while (fscanf(file, "%63s %63s", key, value) == 2) put(key, value);
  journal = fileno(file);
  require(fsync(journal) == 0);
}

APART void save_values(int file) {
  for (int at = 0; at < count; at++) require(dprintf(file, "%s %s\n", keys[at], values[at]) > 0);
  require(fsync(file) == 0);
}

APART void compact(void) {
  fprintf(stderr, "compacting after %d writes\n", writes);
#ifdef FIXED
  int file = open("journal.new", O_WRONLY | O_CREAT | O_TRUNC | O_APPEND, 0644);
  require(file >= 0);
  save_values(file);
  require(rename("journal.new", "journal") == 0 && fsync(file) == 0);
  close(journal);
  journal = file;
#else
  require(ftruncate(journal, 0) == 0);
  save_values(journal);
#endif
  fputs("compacted\n", stderr);
}

APART int append(const char *key, const char *value) {
  int is_written = dprintf(journal, "%s %s\n", key, value) > 0;
#ifdef LATE_EXIT
  require(writes_left-- != 0);
  if (!is_written) writes_left = 2 * COMPACT_EVERY;
  if (!is_written) return 0;
#endif
  require(is_written && fsync(journal) == 0);
  put(key, value);
  return 1;
}

APART void never_called(void) { puts("how?"); }

static void answer(int client, const char *status, const char *body) {
  dprintf(client, "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
}

APART void serve(int client, const char *request) {
  char key[64] = "", value[64] = "";
  sscanf(request, "%*s %63s", key);
  if (request[0] == 'G') return answer(client, slot(key) < count ? "200 OK" : "404 Not Found", values[slot(key)]);
  if (sscanf(strstr(request, "\r\n\r\n"), "%63s", value) != 1) return;
  answer(client, append(key, value) ? "200 OK" : "500 Internal Server Error", "");
  if (++writes % COMPACT_EVERY == 0) compact();
}

int main(int word_count, char **words) {
  int server = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(words[1]))};
  if (chdir(words[2]) != 0) return 1;
  load();
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(server, (struct sockaddr *)&address, sizeof address) != 0 || listen(server, 64) != 0) return 1;
  for (;;) {
    char request[4096] = "";
    int client = accept(server, NULL, NULL);
    if (read(client, request, sizeof request - 1) > 0) serve(client, request);
    close(client);
  }
}
