"""guestbook.py PORT DATA SYNCS: keeps entries in a file. Its first request is slow, and breaks if a second one overlaps it.

GET /cached lists the entries as they were up to a minute ago.
"""
import base64, os, sys, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock

port, data, syncs = sys.argv[1:]
path, lock = data + "/entries", Lock()
pages = {}


class Guestbook(BaseHTTPRequestHandler):
    def answer(self):
        body = self.rfile.read(int(self.headers["Content-Length"] or 0))
        if not os.path.exists(path):
            if not lock.acquire(blocking=False):
                os._exit(3)
            time.sleep(4)
            open(path, "w").close()
            lock.release()
        if self.path == "/":
            return 200, b"welcome"
        login = base64.b64decode(self.headers["Authorization"].split()[1]).decode()
        print("login", login, flush=True)
        if not login.startswith("ann:open-") or self.headers["Host"] != "localhost:8080":
            return 401, b"unknown: " + login.encode()
        with lock, open(path, "r+b", buffering=0) as file:
            entries = {f"/entries/{number}": text for number, text in enumerate(file.read().splitlines())}
            if self.path == "/cached":
                return 200, pages.setdefault(time.time() // 60, b" ".join(entries.values()))
            if self.command == "GET":
                return (200, entries[self.path]) if self.path in entries else (404, b"")
            file.write(body + b"\n")
            if syncs == "yes":
                os.fsync(file.fileno())
            return 201, b'{"id":%d}' % len(entries)

    def do_GET(self):
        status, body = self.answer()
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


ThreadingHTTPServer(("", int(port)), Guestbook).serve_forever()
