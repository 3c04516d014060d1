/* Correct, unless its argument names a bug. At its exit, only the stack of a second thread points to one block. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static volatile int shared = 1 << 30;

static void *keep(void *bug) {
  char *volatile block = malloc(24);
  if (!strcmp(bug, "race")) shared += 1;
  if (!strcmp(bug, "leak")) for (int count = 0; count < 9; count++) block = malloc(24);
  if (!strcmp(bug, "overflow")) block[24] = 1;
  if (!strcmp(bug, "undefined")) shared *= 4;
  sleep(100);
  return block;
}

int main(int count, char **words) {
  pthread_t thread;
  pthread_create(&thread, NULL, keep, words[count - 1]);
  pthread_detach(thread);
  sleep(1);
  if (!strcmp(words[count - 1], "race")) shared += 1;
}
