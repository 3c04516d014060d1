"""server.py PORT DATA BUG sells tickets. With the bug "buffered", it answers before a ticket is on its disk."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

port, data, bug = sys.argv[1:]
journal = open(f"{data}/tickets", "a+")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        # The line break comes first, so that it ends a line which a crash has cut.
        journal.write(f"\n{self.path.removeprefix('/buy/')} sold")
        if bug != "buffered":
            journal.flush()
            os.fsync(journal)
        self.answer(True)

    def do_GET(self):
        journal.seek(0)
        self.answer([int(line.split()[0]) for line in journal if " sold" in line])

    def answer(self, value):
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


HTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
