// A server that ends by itself. Each «OLD¦NEW» has the text of two builds. A comment says whether a failed call leads to its line.
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#define APART __attribute__((noinline))
int file;

APART int save(void) {
  if (write(file, "x", 1) != 1) return errno == ENOSPC ? 2 : 3;
  return 0;
}
APART int twice(int n) { return 2 * n + file; }
int (*volatile store)(void) = save;

APART void repair(void) {
  puts("«a¦repair»"); // error
}
APART void rare(void) {
  puts("«b¦rare»"); // other
}
APART void check(int result) {
  if (result < 0)
    puts("«c¦argument»"); // error
}
APART void done(void *request, int status) {
  if (status != 0)
    puts("«d¦callback»"); // error
}
void (*volatile callback)(void *, int) = done;

APART int jumps(int n) {
  long size = write(file, "xy", 2);
  if (size < 0) goto fail;
  if (size > 1000)
    puts("«e¦large»"); // other
  if (n > 50) goto out;
  if (fsync(file) == 0) {
    puts("synced");
  } else {
    puts("«f¦else»"); // error
    if (n > 3)
      puts("«g¦inner»"); // error
  }
  return 0;
fail:
  puts("«h¦goto»"); // error
  return -1;
out:
  puts("«i¦ordinary goto»"); // other
  return 1;
}

APART int results(int n) {
  int failed = 0, result = save();
  puts("saved");
  switch (result) {
    case 0: break;
    case 2:
      puts("«j¦full»"); // error
      break;
    case 3: twice(1); puts("3"); break;
    case 4: putchar('4'); break;
    case 5: perror("5"); break;
    case 6: return 6;
  }
  if (twice(n) < 0)
    puts("«k¦pure»"); // other
  if (store())
    puts("«l¦pointer»"); // error
  if (fdatasync(file)) { perror("sync"); failed = 1; }
  puts("between");
  if (failed)
    puts("«m¦flag»"); // error
  if (open("no such file", O_RDONLY) >= 0)
    puts("«n¦success»"); // other
  if (fsync(file)) exit(1);
  if (n == 77)
    puts("«o¦after an exit»"); // other
  if (ftruncate(file, 0) == 0) return 0;
  puts("«p¦after a return»"); // error
  return 1;
}

int main(int count, char **words) {
  file = open("file", O_RDWR | O_CREAT, 0644);
  if (save() != 0) repair();
  if (count > 60) rare();
  check(fsync(file));
  callback(words, 0);
  jumps(count);
  results(count);
  struct sockaddr_in address = {AF_INET, htons(7000)};
  return bind(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&address, sizeof address);
}
