/* Runs `main` of a library, unloads that, and puts zeros in place of its code. Prints how many of them have changed after 30 s. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

/* The calls of a process with several threads set its breakpoints again. */
static void *make_calls(void *unused) {
  for (int round = 0; round < 200; round++) usleep(10000);
  return unused;
}

int main(int argument_count, char **arguments) {
  void *library = dlopen(arguments[1], RTLD_NOW);
  int (*count)(int, char **) = dlsym(library, "main");
  Dl_info place;
  dladdr(count, &place);
  count(1, arguments);
  dlclose(library);

  size_t size = (char *)count - (char *)place.dli_fbase;
  char *zeros = mmap(place.dli_fbase, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0);
  if (zeros == MAP_FAILED) return 1;
  pthread_t other;
  pthread_create(&other, NULL, make_calls, NULL);
  sleep(30);
  int changed = 0;
  for (size_t at = 0; at < size; at++) changed += zeros[at] != 0;
  printf("changed %d\n", changed);
}
