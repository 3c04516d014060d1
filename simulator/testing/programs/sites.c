/* Each function uses memory in one way. It is only disassembled. */
#include <pthread.h>

pthread_mutex_t lock;

void store(long *shared, long value) { *shared = value; }
long load(long *shared) { return *shared; }
int compare(long *shared) { return *shared == 7; }
long *address(long *shared) { return shared + 3; }
void add(long *shared) { __atomic_fetch_add(shared, 2, __ATOMIC_SEQ_CST); }
void publish(long *shared, long value) { __atomic_store_n(shared, value, __ATOMIC_SEQ_CST); }
void release(void) { pthread_mutex_unlock(&lock); }
long call(long (*other)(void)) { return other() + 1; }

long local(long value) {
  volatile long own = value;
  return own;
}

long locked(void) {
  pthread_mutex_lock(&lock);
  pthread_mutex_unlock(&lock);
  return 1;
}

void data(long *shared) {
  *shared = 1;
  __asm__ volatile(".long 0xffffffff");
}

#ifdef __aarch64__
/* Rust and Clang use these instructions, and GCC does not. */
__asm__(".text; .arch armv8.4-a; newer: ldumaxal x1, x1, [x0]; ldapur x1, [x0, 8]; stlur x1, [x0, 8]; ret");
#endif

int main(void) {}
