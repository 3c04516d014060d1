// Appends to a file in its working directory every 50 ms, and rotates that file every 2 s. It prints a line for each call that fails.
#include <cstdio>
#include <fstream>
#include <string>
#include <unistd.h>

#define APART __attribute__((noinline))

namespace store {
template <typename Value> struct Journal {
  int number = 0;
  std::string name() const { return "part-" + std::to_string(number) + ".log"; }

  APART void append(Value value) {
    if (!(std::ofstream(name(), std::ios::app) << value << std::flush)) dprintf(1, "no append\n");
  }

  APART void rotate() {
    if (std::rename(name().c_str(), "old.log") != 0) dprintf(1, "no rename\n");
    number++;
  }
};
}

int main(int, char **words) {
  store::Journal<int> journal;
  if (chdir(words[1]) != 0) return 1;
  for (int round = 1;; round++) {
    usleep(50000);
    journal.append(round);
    if (round % 40 == 0) journal.rotate();
  }
}
