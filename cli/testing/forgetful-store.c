/* A store on one node that forgets the writes to r0, r1 and so on. It keeps the last other one. Usage: forgetful-store PORT [CRASH_AT_WRITE] */
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int forgotten, crash_at;
char kept_key[256], kept_value[256];

void answer(int client, const char *status, const char *body) {
  dprintf(client, "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
}

void crash(void) { *(volatile int *)0 = 1; }

void forget(void) {
  fprintf(stderr, "forgets write %d\n", ++forgotten);
  if (forgotten == crash_at) crash();
}

void deny(int client) { answer(client, "404 Not Found", "</script><img src=x onerror=alert(1)>"); }

void serve(int client, const char *request) {
  char key[256] = "";
  int number;
  sscanf(request, "%*s %255s", key);
  if (request[0] == 'G') return strcmp(key, kept_key) == 0 ? answer(client, "200 OK", kept_value) : deny(client);
  if (sscanf(key, "/r%d", &number) == 1) forget();
  else if (sscanf(strstr(request, "\r\n\r\n"), "%255s", kept_value) == 1) strcpy(kept_key, key);
  answer(client, "200 OK", "");
}

int main(int count, char **words) {
  int server = socket(AF_INET, SOCK_STREAM, 0);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(words[1]))};
  if (bind(server, (struct sockaddr *)&address, sizeof address) != 0 || listen(server, 64) != 0) return 1;
  crash_at = count > 2 ? atoi(words[2]) : 0;
  for (;;) {
    char request[4096] = "";
    int client = accept(server, NULL, NULL);
    if (read(client, request, sizeof request - 1) > 0) serve(client, request);
    close(client);
  }
}
