"""An HTTP server that does something that cannot be simulated. Usage: refused_server.py PORT DEED MOMENT OUTSIDE_PORT FOLDER

MOMENT is `start`, `exit` (it exits right after the deed), `middle` (at the 20th request), `thread` (then, in a second thread) or `sigterm`.
"""
import ctypes, itertools, os, signal, socket, sys, threading
from architecture import choose, machine_code

port, deed, moment, outside, _folder = sys.argv[1:]


def mark():
    open('/run/ballotproof/run/nodes/n1/marked', 'w').close()  # only the directory of the node is real


def spin():
    mark()
    for _ in itertools.count():
        pass


def repeat(act, *arguments):
    while True:
        act(*arguments)


def count_ticks():
    machine_code('0f31' 'ebfc', '40e03bd5' 'ffffff17')(None)  # rdtsc or mrs x0,cntvct_el0, for ever


def look():
    repeat(os.path.exists, 'nothing')


def bounce():
    there, back = os.pipe(), os.pipe()
    threading.Thread(target=repeat, args=[lambda: os.write(back[1], os.read(there[0], 1))]).start()
    repeat(lambda: (os.write(there[1], b'x'), os.read(back[0], 1)))


def call():
    ctypes.CDLL(None).syscall(choose(153, 58))  # vhangup


def make_ring():
    ctypes.CDLL(None).syscall(425, 1, ctypes.create_string_buffer(120))


def read_hidden():
    os.path.exists('/proc/interrupts')


def dial():
    socket.socket().connect_ex(('127.0.0.1', int(outside)))


act = globals()[deed]
if moment in ['start', 'exit']:
    act()
if moment == 'exit':
    sys.exit(1)
if moment == 'sigterm':
    signal.signal(signal.SIGTERM, lambda *_: (act(), sys.exit(0)))
server = socket.create_server(('127.0.0.1', int(port)))
for count in itertools.count(1):
    with server.accept()[0] as link:
        link.recv(9999)
        if moment == 'middle' and count == 20:
            act()
        if moment == 'thread' and count == 20:
            threading.Thread(target=act).start()
        link.send(b'HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n')
