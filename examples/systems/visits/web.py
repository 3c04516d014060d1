"""Counts visits over one connection to the counter. With BUG=keeps-connection it never opens a second one.

Visitors can leave notes, which the counter stores too.
"""
import json, os, socket
from http.server import BaseHTTPRequestHandler, HTTPServer

connection = None


def ask(line):
    global connection
    try:
        connection = connection or socket.create_connection(("counter", 7000), timeout=1)
        connection.sendall(line.encode() + b"\n")
        answer = connection.makefile("rb").readline()
        if not answer.endswith(b"\n"):
            raise ConnectionError("the counter has closed the connection")
        return 200, answer
    except OSError as error:
        if os.environ["BUG"] != "keeps-connection":
            connection = None
        return 503, str(error).encode()


class Web(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(*ask({"/health": "add 0", "/notes": "list notes"}.get(self.path, "add 1")))

    def do_POST(self):
        note = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        self.answer(*ask("put " + json.dumps(note)))

    def answer(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


HTTPServer.request_queue_size = 100
HTTPServer(("", 8000), Web).serve_forever()
