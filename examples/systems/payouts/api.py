"""api.py PORT takes orders for payouts, and stores them for the worker."""
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2
from psycopg2.pool import ThreadedConnectionPool

pool = ThreadedConnectionPool(0, 20, os.environ["DATABASE_URL"])
pool.minconn = 2  # It keeps two connections, but needs none to start.


def execute(statement, values):
    connection = pool.getconn()
    try:
        connection.autocommit = True
        connection.cursor().execute(statement, values)
    finally:
        pool.putconn(connection)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.answer("select from payouts limit 1")

    def do_POST(self):
        self.answer("insert into payouts values (%s)", self.path.removeprefix("/payouts/"))

    def answer(self, statement, *values):
        try:
            execute(statement, values)
            self.send_response(200)
        except psycopg2.Error:
            self.send_response(500)
        self.send_header("Content-Length", 0)
        self.end_headers()


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
