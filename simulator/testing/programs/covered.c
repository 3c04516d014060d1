/* Has threads, a child, a handler of SIGTRAP that a thread blocks, and code that never runs. */
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

static volatile sig_atomic_t traps;

static void on_trap(int number) {
  traps += number == SIGTRAP;
}

static int never_called(int count) {
  int sum = 0;
  while (count-- > 0)
    sum += count;
  return sum;
}

static int kind_of(int number) {
  switch (number % 7) {
  case 0:
    return 10;
  case 1:
    return 11;
  case 2:
    number *= 3;
    break;
  case 5:
    return never_called(number);
  case 6:
    number -= 4;
    break;
  default:
    number += 1;
  }
  return number;
}

static void *work(void *unused) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTRAP);
  pthread_sigmask(SIG_BLOCK, &signals, NULL);
  int sum = 0;
  for (int round = 0; round < 4; round++) {
    usleep(1000);
    sum += kind_of(round);
  }
  pthread_sigmask(SIG_BLOCK, NULL, &signals);
  printf("sum %d, blocked %d\n", sum, sigismember(&signals, SIGTRAP));
  return unused;
}

static void in_child(void) {
  signal(SIGTRAP, SIG_IGN);
  usleep(500000);
  raise(SIGTRAP);
  exit(kind_of(6));
}

int main(void) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(20100)};
  if (getenv("BIND") != NULL && bind(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&address, sizeof address) != 0) {
    perror("bind");
    return 1;
  }
  signal(SIGTRAP, on_trap);
  pthread_t threads[2];
  for (int place = 0; place < 2; place++)
    pthread_create(&threads[place], NULL, work, NULL);
  for (int place = 0; place < 2; place++)
    pthread_join(threads[place], NULL);
  fflush(stdout);
  if (fork() == 0)
    in_child();
  int status;
  wait(&status);
  raise(SIGTRAP);
  if (traps != 1) {
    puts("the handler is lost");
    return 2;
  }
  printf("child %d\n", WEXITSTATUS(status));
  return 0;
}
