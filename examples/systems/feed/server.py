"""A change feed for trying the workload watch. It has one node, and the revision of a value is its line in a file.

POST / appends a value and returns its revision. GET /REVISION streams the later changes, one a line.
With RESUME=late it has a bug: a stream that is resumed begins one change too late.

Usage: server.py PORT DATA_FOLDER RESUME
"""

import os
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

port, path, resume = int(sys.argv[1]), os.path.join(sys.argv[2], "feed.log"), sys.argv[3]
log = open(path, "a")
# A power failure may have torn the last line, or left zeros in it.
log.truncate(open(path, "rb").read().partition(b"\0")[0].rfind(b"\n") + 1)
os.fsync(log.fileno())
values, changed = open(path).read().split(), threading.Condition()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with changed:
            print(value, file=log, flush=True)
            os.fsync(log.fileno())
            values.append(value)
            revision = len(values)
            changed.notify_all()
        self.begin()
        self.wfile.write(f"{revision}\n".encode())

    def do_GET(self):
        sent = int(self.path[1:])
        if resume == "late" and sent > 0:
            sent += 1
        self.begin()
        while True:
            with changed:
                changed.wait_for(lambda: len(values) > sent)
            sent += 1
            self.wfile.write(f"[{sent},{values[sent - 1]}]\n".encode())

    def begin(self):
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", port), Handler).serve_forever()
