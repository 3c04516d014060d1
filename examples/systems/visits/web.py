"""Counts visits over one connection to the counter. With BUG=keeps-connection it never opens a second one."""
import os, socket
from http.server import BaseHTTPRequestHandler, HTTPServer

connection = None


def add(count):
    global connection
    try:
        connection = connection or socket.create_connection(("counter", 7000), timeout=1)
        connection.sendall(b"add %d\n" % count)
        answer = connection.recv(100)
        if not answer:
            raise ConnectionError("the counter has closed the connection")
        return 200, answer
    except OSError as error:
        if os.environ["BUG"] != "keeps-connection":
            connection = None
        return 503, str(error).encode()


class Web(BaseHTTPRequestHandler):
    def do_GET(self):
        status, body = add(0 if self.path == "/health" else 1)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


HTTPServer.request_queue_size = 100
HTTPServer(("", 8000), Web).serve_forever()
