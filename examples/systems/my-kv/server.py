"""A key-value store for trying Ballotproof: the first node has the data, and the others pass requests on to it.

GET /kv/KEY reads a value, PUT replaces it (with ?prev=VALUE only if it is that value), and POST appends to it.

Usage: server.py NODE PORT ADDRESSES [DATA_FOLDER]
"""

import os
import sys
import threading
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

node, port, first = sys.argv[1], int(sys.argv[2]), sys.argv[3].split(",")[0]
log_path = os.path.join(sys.argv[4] if len(sys.argv) > 4 else "/", "data.log")
first_host = first.split(":")[0]
is_first = node in ("n1", first_host)  # the addresses of local processes have no names
data, lock = {}, threading.Lock()


def store(method, key, value):
    data[key] = data.get(key, "") + value if method == "POST" else value


if os.path.exists(log_path):
    with open(log_path, "r+b") as file:  # a power failure may have torn the last line, or left zeros in it
        file.truncate(file.read().partition(b"\0")[0].rfind(b"\n") + 1)
        os.fsync(file.fileno())
    for line in open(log_path):
        store(*line[:-1].split(" ", 2))


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.handle_request(None)

    def do_PUT(self):
        self.handle_request(self.rfile.read(int(self.headers["Content-Length"])).decode())

    do_POST = do_PUT

    def handle_request(self, value):
        if not is_first:
            return self.pass_on(value)
        address = urlsplit(self.path)
        key, expected = address.path.removeprefix("/kv/"), parse_qs(address.query).get("prev")
        with lock:
            if value is None:
                return self.answer(200, data[key]) if key in data else self.answer(404)
            if expected is not None and data.get(key, "null") != expected[0]:
                return self.answer(409, "another value")
            log.write(f"{self.command} {key} {value}\n")
            log.flush()
            os.fsync(log.fileno())
            store(self.command, key, value)
        self.answer(200)

    def pass_on(self, value):
        try:
            connection = HTTPConnection(first, timeout=2)
            connection.request(self.command, self.path, value)
            response = connection.getresponse()
            self.answer(response.status, response.read().decode())
            connection.close()
        except OSError as error:
            self.answer(504, f"{first}: {error}")

    def answer(self, status, text=""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


log = open(log_path, "a")
print(f"{node} listens on {port}", flush=True)
host = "127.0.0.1" if first_host == "127.0.0.1" else "0.0.0.0"
ThreadingHTTPServer((host, port), Handler).serve_forever()
