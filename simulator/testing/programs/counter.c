/* Two threads count, with the lock if there is an argument. No system call lies between the read and the write. Prints the lost updates. */
#include <pthread.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ROUNDS = 500 };
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int is_locked, counter, stores;

/* Every run holds threads at atomic instructions, whichever other sites it draws. */
static void store(int value) {
  __atomic_fetch_add(&stores, 1, __ATOMIC_SEQ_CST);
  counter = value;
}

static void *count(void *unused) {
  for (int round = 0; round < ROUNDS; round++) {
    usleep(2000);
    if (is_locked) pthread_mutex_lock(&lock);
    store(counter + 1);
    if (is_locked) pthread_mutex_unlock(&lock);
  }
  return unused;
}

/* Only a child calls it, which would die of an inherited breakpoint. */
static void leave(void) { _exit(0); }

int main(int argument_count, char **arguments) {
  pthread_t other;
  int status;
  is_locked = argument_count > 1;
  pthread_create(&other, NULL, count, NULL);
  count(NULL);
  pthread_join(other, NULL);
  if (fork() == 0) leave();
  wait(&status);
  printf("lost %d, child %d\n", 2 * ROUNDS - counter, status);
}
