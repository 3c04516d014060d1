"""A store that gets all its settings from a JSON file, and serves nothing before POST /form. The first node has the data."""

import json
import os
import sys
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

config = json.load(open(sys.argv[1]))
data = os.environ["DATA"]
print("format", config["format"], "with a token of", len(config["token"]), flush=True)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(*self.perform())

    do_POST = do_GET

    def perform(self):
        if config["number"] != 1:
            first = HTTPConnection(config["nodes"].split(",")[0], timeout=2)
            first.request(self.command, self.path)
            response = first.getresponse()
            return response.status, response.read().decode()
        key, _, value = self.path[1:].partition("/")
        path = f"{data}/{key}"
        if key == "form":
            print("formed", flush=True)
        elif not os.path.exists(f"{data}/form"):
            return 503, "no cluster yet"
        if self.command == "GET":
            return (200, os.readlink(path)) if os.path.islink(path) else (500, "no such key")
        os.symlink(value or ".", f"{path}.{id(self)}")
        os.rename(f"{path}.{id(self)}", path)
        return 200, ""

    def answer(self, status, text):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("0.0.0.0" if config["nodes"].startswith("n1") else "127.0.0.1", config["port"]), Handler).serve_forever()
