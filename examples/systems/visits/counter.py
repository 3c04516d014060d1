"""Adds the number in each line that it gets, and answers with the sum."""
from socketserver import StreamRequestHandler, ThreadingTCPServer

total = 0


class Counter(StreamRequestHandler):
    def handle(self):
        global total
        for line in self.rfile:
            total += int(line.split()[1])
            self.wfile.write(b"%d\n" % total)


ThreadingTCPServer.allow_reuse_address = ThreadingTCPServer.daemon_threads = True
ThreadingTCPServer(("", 7000), Counter).serve_forever()
