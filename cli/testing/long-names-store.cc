// A store on one node, whose functions and messages have names as long as those of a real C++ library.
// Usage: long-names-store PORT DATA
//
// It is correct, unless it is built with -DKEEPS_TORN_RECORD=1. Then it cannot start after a crash has left half a record in its journal.
#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#define APART __attribute__((noinline))

namespace example::storage::replicated_state_machine::persistence {

using Table = std::map<std::string, std::vector<std::pair<unsigned long long, std::string>>>;

struct FixedSizeRecord {
  char key[32], value[32];
};

static void require(bool is_done) {
  if (is_done) return;
  perror("the disk has failed");
  exit(1);
}

template <class Record, class Index, class Observer>
class WriteAheadJournalWithRecovery {
 public:
  APART void replay_committed_records_into(Index &index, const Observer &observer) {
    require((file_ = open("journal", O_RDWR | O_CREAT | O_APPEND, 0644)) >= 0 && fsync(open(".", O_RDONLY)) == 0);
    Record record;
    off_t size = 0;
    ssize_t got;
    for (; (got = read(file_, &record, sizeof record)) == sizeof record && record.value[0] != 0; size += got) observer(index, record);
    require(got >= 0);
    if (got > 0) handle_incomplete_record_at_the_end(index, observer, got);
    require(ftruncate(file_, size) == 0 && fsync(file_) == 0);
  }

  APART void append_and_synchronize(const Record &record) {
    require(write(file_, record.key, sizeof record.key) == sizeof record.key);
    require(write(file_, record.value, sizeof record.value) == sizeof record.value && fsync(file_) == 0);
  }

 private:
  APART void handle_incomplete_record_at_the_end(const Index &, const Observer &, ssize_t size) {
    if (KEEPS_TORN_RECORD) throw std::runtime_error(std::string(__PRETTY_FUNCTION__) + ": record has only " + std::to_string(size) + " bytes");
    fputs("dropping an incomplete record\n", stderr);
  }

  int file_ = -1;
};

using Observer = std::function<void(Table &, const FixedSizeRecord &)>;
using Journal = WriteAheadJournalWithRecovery<FixedSizeRecord, Table, Observer>;

static void answer(int client, const char *status, const char *body) {
  dprintf(client, "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n%s", status, strlen(body), body);
}

APART void serve_one_client_request(int client, Journal &journal, Table &table, const Observer &apply) {
  char request[4096] = "";
  FixedSizeRecord record = {};
  const char *body = read(client, request, sizeof request - 1) > 0 ? strstr(request, "\r\n\r\n") : nullptr;
  if (body == nullptr || sscanf(request, "%*s %31s", record.key) != 1) return;
  if (request[0] == 'G') {
    auto found = table.find(record.key);
    return found == table.end() ? answer(client, "404 Not Found", "") : answer(client, "200 OK", found->second.back().second.c_str());
  }
  if (sscanf(body, "%31s", record.value) != 1) return;
  journal.append_and_synchronize(record);
  apply(table, record);
  answer(client, "200 OK", "");
}

}  // namespace example::storage::replicated_state_machine::persistence

int main(int, char **words) {
  using namespace example::storage::replicated_state_machine::persistence;
  if (chdir(words[2]) != 0) return 1;
  signal(SIGPIPE, SIG_IGN);
  Table table;
  Journal journal;
  const Observer apply = [](Table &index, const FixedSizeRecord &record) { index[record.key] = {{0, record.value}}; };
  journal.replay_committed_records_into(table, apply);

  int server = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  address.sin_port = htons(atoi(words[1]));
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(server, reinterpret_cast<sockaddr *>(&address), sizeof address) != 0 || listen(server, 64) != 0) return 1;
  for (;;) {
    int client = accept(server, nullptr, nullptr);
    serve_one_client_request(client, journal, table, apply);
    close(client);
  }
}
