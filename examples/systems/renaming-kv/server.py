"""A key-value store of one node that replaces its file for each write. It answers only when everything is synced.

With ORDER `rename-first` it renames the new file before it syncs it. A power failure just after the rename has reached the disk leaves
an empty file, and all values are lost. `sync-first` is correct.

Usage: server.py HOST PORT DATA_FOLDER ORDER
"""

import os
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

host, port, folder, order = sys.argv[1], int(sys.argv[2]), sys.argv[3], sys.argv[4]
path = os.path.join(folder, "values")
directory = os.open(folder, os.O_RDONLY)
lock = threading.Lock()
data = dict(line.split() for line in open(path) if line.endswith("\n")) if os.path.exists(path) else {}


def save(values):
    with open(f"{path}.new", "w") as file:
        file.writelines(f"{key} {value}\n" for key, value in values.items())
        file.flush()
        if order == "rename-first":
            os.rename(file.name, path)
            os.fsync(file.fileno())
        else:
            os.fsync(file.fileno())
            os.rename(file.name, path)
    os.fsync(directory)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        with lock:
            value = data.get(self.path)
        self.answer(404 if value is None else 200, value or "")

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with lock:
            try:
                save({**data, self.path: value})
            except OSError as error:
                print(f"cannot save: {error}", flush=True)
                os._exit(1)  # nobody knows which values are on the disk
            data[self.path] = value
        self.answer(200)

    def answer(self, status, text=""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


print(f"listening on {port} with {len(data)} values", flush=True)
ThreadingHTTPServer((host, port), Handler).serve_forever()
