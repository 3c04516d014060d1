"""A key-value store with a bug, for docs/tutorial.md. n1 has the data, and the others pass requests on to it.

Usage: server.py NODE PORT ADDRESSES DATA_FOLDER FALLBACK
"""

import sys
import threading
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

node, port, addresses, folder, fallback = sys.argv[1:]
data, cache, lock = Path(folder), {}, threading.Lock()


def perform(key, value):
    """Reads or writes the file of a key."""
    file, draft = data / f"value-{key}", data / "draft"
    with lock:
        if value is None:
            return (200, file.read_text()) if file.exists() else (404, "")
        draft.write_text(value)
        draft.replace(file)
        return 200, ""


def pass_on(key, value):
    """Asks n1."""
    connection = HTTPConnection(addresses.split(",")[0], timeout=0.5)
    try:
        connection.request("GET" if value is None else "PUT", f"/kv/{key}", value)
        response = connection.getresponse()
        answer = response.status, response.read().decode()
    except (OSError, HTTPException) as error:
        if value is None and fallback == "cache" and key in cache:
            return cache[key]
        return 504, str(error)
    finally:
        connection.close()
    if value is None:
        cache[key] = answer
    return answer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(None)

    def do_PUT(self):
        self.answer(self.rfile.read(int(self.headers["Content-Length"])).decode())

    def answer(self, value):
        status, text = (perform if node == "n1" else pass_on)(self.path.split("/")[-1], value)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
