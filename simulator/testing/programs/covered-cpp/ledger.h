// Its functions come first in the line table, so that DWARF 5 numbers this file 1.
#pragma once

namespace core {
struct Ledger {
  long sum = 0;

  long add(int amount) {
    sum += amount; // runs
    return sum;    // runs
  }

  long add(const char *digit) {
    sum += *digit - '0'; // never
    return sum;          // never
  }
};
} // namespace core
