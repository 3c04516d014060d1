// A server with overloads in a header. Comments mark the lines that run, and some that never do.
#include <netinet/in.h>

#include "ledger.h"

int main(int count, char **words) {
  sockaddr_in address = {AF_INET, htons(20100)};
  bind(socket(AF_INET, SOCK_STREAM, 0), (sockaddr *)&address, sizeof address); // runs
  core::Ledger ledger;
  if (count > 1)
    ledger.add(words[1]); // never
  return ledger.add(2) - 2; // runs
}
