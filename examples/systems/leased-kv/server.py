"""A key-value store with leases on the wall clock, for docs/choosing-faults.md.

n1 has the data. The others answer reads from a copy while they hold a lease on it, and n1 delays a write until all
leases on its key have ended. That is correct only if all clocks measure a lease alike.

Usage: server.py NODE HOST PORT ADDRESSES DATA_FOLDER CLOCK
CLOCK "wall": n1 names the time at which a lease ends. "monotonic": each node measures its length.
"""

import os
import sys
import threading
import time
from collections import defaultdict
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

LEASE_SECONDS = 0.05

node, host, port, addresses, folder, clock = sys.argv[1:]
now = {"wall": time.time, "monotonic": time.monotonic}[clock]
data, locks, copies = Path(folder), defaultdict(threading.Lock), {}
started = time.monotonic()
granted = defaultdict(lambda: started)  # leases from before a restart may still run


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def perform(key, value, wants_lease):
    """On n1: reads or writes the file of a key. Returns status, text and the end of the lease."""
    file, draft = data / f"value-{key}", data / f"draft-{key}"
    with locks[key]:
        if value is None:
            if wants_lease:
                granted[key] = time.monotonic()
            status, text = (200, file.read_text()) if file.exists() else (404, "")
            return status, text, now() + LEASE_SECONDS
        time.sleep(max(0, granted[key] + 1.2 * LEASE_SECONDS - time.monotonic()))
        draft.write_text(value)
        sync(draft)
        draft.replace(file)
        sync(data)
        return 200, "", 0


def pass_on(key, value, _):
    """On the others: answers from the copy, or asks n1."""
    asked = now()
    copy = copies.get(key)
    if value is None and copy and asked < copy[2]:
        return copy
    connection = HTTPConnection(addresses.split(",")[0], timeout=1)
    try:
        connection.request("GET" if value is None else "PUT", f"/kv/{key}", value, {"Lease": "wanted"})
        response = connection.getresponse()
        # The bug: the end of the lease is a time on the clock of n1.
        end = float(response.headers["Lease-End"]) if clock == "wall" else asked + LEASE_SECONDS
        answer = response.status, response.read().decode(), end
    except (OSError, HTTPException) as error:
        return 504, str(error), 0
    finally:
        connection.close()
    if value is None:
        copies[key] = answer
    return answer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(None)

    def do_PUT(self):
        self.answer(self.rfile.read(int(self.headers["Content-Length"])).decode())

    def answer(self, value):
        serve = perform if node == "n1" else pass_on
        status, text, end = serve(self.path.split("/")[-1], value, "Lease" in self.headers)
        self.send_response(status)
        self.send_header("Lease-End", str(end))
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


data.mkdir(exist_ok=True)
ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer((host, int(port)), Handler).serve_forever()
