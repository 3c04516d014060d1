// A server that ends by itself. Each «OLD¦NEW» has the text of two builds, and the comment of a changed line says what happens to it.
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#define STEP «1¦2» // unknown
int limit = «7¦8»; // unknown
int total;

struct Key {
  int number;
  bool operator<(const Key &other) const {
    printf("«compare¦order» %d\n", number); // ran
    return number < other.number;
  }
};

__attribute__((noinline)) int chosen(int n) {
  int result = n;
  if (n > 50) {
    result = n + «3¦4»; // untested
  }
  if (n > 60)
    return «-1¦-2»; // untested
  total = result;
  return result;
}

__attribute__((noinline)) void shared(int n) {
  if (n > 50) {
    puts("large");
    printf("«other¦same» %d\n", total); // untested
  } else if (n > 0) {
    printf("same %d\n", total);
  } else if (n < -5) {
    printf("«another¦same» %d\n", total); // untested
  }
}

__attribute__((noinline)) void removes(int n) {
  «puts("removed");¦» // ran
  if (n > 50) {
    «perror("removed too");¦» // untested
    total += limit + STEP;
  }
}

int main(int count, char **words) {
  int factor = «3¦5»; // ran
  printf("%d %s\n", count * factor,
         "«one¦two»"); // ran
  if (puts("written") < 0) exit(«1¦2»); // partly
  if (fflush(stdout) != 0) {
    perror("«flush¦cannot flush»"); // untested
  }
  for (int at = 0; at < count; at++) {
    if (getenv("NO_SUCH_VARIABLE"))
      total += count * «77¦78»; // untested
  }
  total += chosen(count) + (Key{count} < Key{limit});
  shared(count);
  removes(count);
  sockaddr_in address = {AF_INET, htons(7000)};
  return bind(socket(AF_INET, SOCK_STREAM, 0), (sockaddr *)&address, sizeof address);
}
