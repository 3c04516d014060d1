"""Keeps a sum in memory, and notes on its disk. With BUG=no-sync it acknowledges a note that is not synced."""
import json, os, sqlite3, threading
from socketserver import StreamRequestHandler, ThreadingTCPServer

total = 0
lock = threading.Lock()
db = sqlite3.connect("/data/notes.db", isolation_level=None, check_same_thread=False)
db.executescript("pragma journal_mode = wal; create table if not exists notes (text)")
db.execute("pragma synchronous = " + ("normal" if os.environ["BUG"] == "no-sync" else "full"))


def perform(verb, argument):
    global total
    if verb == "add":
        total += int(argument)
        return total
    if verb == "put":
        db.execute("insert into notes values (?)", [json.loads(argument)])
        return {"saved": True}
    return [text for (text,) in db.execute("select text from notes")]


class Counter(StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            if not line.endswith(b"\n"):
                return
            with lock:
                answer = perform(*line.decode().split(" ", 1))
            self.wfile.write(json.dumps(answer).encode() + b"\n")


ThreadingTCPServer.allow_reuse_address = ThreadingTCPServer.daemon_threads = True
ThreadingTCPServer(("", 7000), Counter).serve_forever()
