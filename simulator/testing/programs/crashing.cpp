// Ends or hangs in the way that its argument names.
#include <cassert>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <stdexcept>
#include <string>
#include <thread>
#include <unistd.h>

static int *volatile missing;
static void (*volatile callback)();
static volatile int steps;
static std::mutex journal, peers;

static void report(int number) { signal(number, SIG_DFL); abort(); }
static void give_up() { exit(3); }
static void store() { *missing = 1; }
static void verify() { assert(missing); }
static void parse() { throw std::runtime_error("no header"); }
static void notify() { callback(); steps = 1; }
static void descend() { if (steps >= 0) descend(); steps = 2; }
static void append() { journal.lock(); usleep(1000); peers.lock(); steps = 3; }
static void greet() { peers.lock(); usleep(1000); journal.lock(); steps = 4; }
static void inspect() { usleep(5000); journal.lock(); steps = 5; }

static void serve(const std::string &way) {
  if (way == "handled") signal(SIGSEGV, report);
  if (way == "null" || way == "handled") store();
  if (way == "assert") verify();
  if (way == "throw") parse();
  if (way == "exit") give_up();
  if (way == "call") notify();
  if (way == "recursion") descend();
  if (way != "deadlock") return;
  std::thread one(append), other(greet);
  inspect();
}

int main(int, char **words) { serve(words[1]); }
