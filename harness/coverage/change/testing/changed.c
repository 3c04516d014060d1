/* A server that ends by itself. Each «OLD¦NEW» has the text of two builds. */
#include <assert.h>
#include <netinet/in.h>
#include <stdio.h>
«¦
/* These move all lines, variables and strings. */
int more[300] = {1}, zeros[77];
const char *text = "a string that no function uses";
»
int counts[8], total;
static const char *const names[] = {"one", "two", "three"};

«void gone(void) { puts("gone"); }¦void fresh(int n) { printf("fresh %d\n", n); }»

int called(int n) { return printf("called %d\n", n * «1000¦1001»); }

void uncalled(int n) { printf("«left¦lift» %d\n", n); }

static void inlined(int n) { fprintf(stderr, "inlined %d\n", n + «70¦71»); }

double same(int n) {
  assert(n != 99);
  for (int at = 0; at < 8; at++) total += printf("%d", counts[at]);
  switch (n) {
    case 0: puts("zero"); break;
    case 1: total += 3; break;
    case 2: counts[total] = 1; break;
    case 3: puts(names[total]); break;
    case 4: perror("four"); break;
    case 5: total = called(total); break;
  }
  return n * 2.5;
}

int main(int count, char **words) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  called(count);
  if (count > 50) inlined(count);
  return bind(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&address, sizeof address);
}
