"""An HTTP server that does something that cannot be simulated. Usage: refused_server.py PORT DEED MOMENT OUTSIDE_PORT

MOMENT is `start`, `exit` (it exits right after the deed), or `middle` (at the 20th request).
"""
import ctypes, itertools, socket, sys

port, deed, moment, outside = sys.argv[1:5]


def spin():
    while True:
        pass


def call():
    ctypes.CDLL(None).syscall(68, 0, 0)  # msgget


def dial():
    socket.socket().connect_ex(('127.0.0.1', int(outside)))


if moment != 'middle':
    globals()[deed]()
if moment == 'exit':
    sys.exit(1)
server = socket.create_server(('127.0.0.1', int(port)))
for count in itertools.count(1):
    with server.accept()[0] as link:
        link.recv(9999)
        if moment == 'middle' and count == 20:
            globals()[deed]()
        link.send(b'HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n')
