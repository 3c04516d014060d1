"""A correct store that does one deed at its tenth write. Usage: wasteful_server.py PORT DEED"""
import http.server, os, sys

port, deed = sys.argv[1:]
values, kept = {}, []


class Store(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(200 if self.path in values else 404, values.get(self.path, b''))

    def do_PUT(self):
        values[self.path] = self.rfile.read(int(self.headers['Content-Length']))
        kept.append(b'x' * (200 << 20) if deed == 'memory' and len(kept) == 9 else None)
        if len(kept) == 10 and deed == 'log':
            os.write(1, b'.' * (2 << 20))
        if len(kept) == 10 and deed == 'abort':
            os.abort()
        self.answer(200, b'')

    def answer(self, status, body):
        self.wfile.write(b'HTTP/1.0 %d -\r\nContent-Length: %d\r\n\r\n%s' % (status, len(body), body))


http.server.HTTPServer(('127.0.0.1', int(port)), Store).serve_forever()
