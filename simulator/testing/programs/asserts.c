/* Fails an assertion with the message of its last argument. It picks its output as the Antithesis SDKs do. Usage: asserts HOW MESSAGE
 *   sdk       prefers the library to the variable
 *   variable  knows only the variable, as Go without cgo
 *   no-files  has no free descriptor when it reports to the library
 * With -DLINKED it calls the library as an instrumented program does. */
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#ifndef LIBRARY
#define LIBRARY "/usr/lib/libvoidstar.so"
#endif

void fuzz_json_data(const char *, size_t);
uint64_t fuzz_get_random(void);
size_t init_coverage_module(size_t, const char *);
_Bool notify_coverage(size_t);
void __sanitizer_cov_trace_pc_guard_init(uint32_t *, uint32_t *);

int main(int count, char **words) {
  char line[500];
  int size = sprintf(line, "{\"antithesis_assert\":{\"assert_type\":\"always\",\"must_hit\":true,\"hit\":true,"
                           "\"condition\":false,\"message\":\"%s\"}}\n", words[count - 1]);
#ifdef LINKED
  __sanitizer_cov_trace_pc_guard_init(NULL, NULL);
  if (notify_coverage(init_coverage_module(1, "symbols")) || fuzz_get_random() == fuzz_get_random()) return 1;
  fuzz_json_data(line, size - 1);
#else
  struct stat status;
  const char *path = getenv("ANTITHESIS_SDK_LOCAL_OUTPUT");
  if (strcmp(words[1], "variable") != 0 && stat(LIBRARY, &status) == 0) {
    void *library = dlopen(LIBRARY, RTLD_NOW);
    if (strcmp(words[1], "no-files") == 0) setrlimit(RLIMIT_NOFILE, &(struct rlimit){3, 3});
    ((void (*)(const char *, size_t))dlsym(library, "fuzz_json_data"))(line, size - 1);
    ((void (*)(void))dlsym(library, "fuzz_flush"))();
  } else if (path != NULL) {
    int file = open(path, O_RDWR | O_CREAT, 0644);
    return ftruncate(file, 0) != 0 || write(file, line, size) != size;
  }
#endif
}
