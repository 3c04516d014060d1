// A server that ends by itself. Each «OLD¦NEW» has the text of two builds. A comment says whether a failed call leads to its line.
#include <fstream>
#include <netinet/in.h>
#include <stdio.h>
#include <unistd.h>
#define APART __attribute__((noinline))

APART void repair() {
  puts("«a¦repair»"); // error
}
extern "C" APART bool save() {
  std::ofstream out("file");
  out << "x" << std::flush;
  if (!out) {
    puts("«b¦stream»"); // error
    return false;
  }
  return true;
}
APART void say() {
  if (write(1, "x\n", 2) != 2) throw 1;
}

int main(int count, char **) {
  if (save() == false) repair();
  try {
    say();
  } catch (int) {
    puts("«c¦catch»"); // error
  }
  if (count > 50)
    puts("«d¦large»"); // other
  sockaddr_in address = {AF_INET, htons(7000)};
  return bind(socket(AF_INET, SOCK_STREAM, 0), (sockaddr *)&address, sizeof address);
}
