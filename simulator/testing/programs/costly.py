"""Uses one thing in each second of the history, in known amounts."""
import os, socket, time
from bed import *

BEGAN = time.monotonic()
kept = []


def at(second):
    time.sleep(BEGAN + second + 0.3 - time.monotonic())


def dial(port):
    link = socket.socket()
    link.setblocking(False)
    link.connect_ex(('127.0.0.1', port))
    return link


at(1)
for _ in range(7):
    with socket.socket() as link:
        equal(error_of(link.connect, ('127.0.0.1', 20200)), 'ECONNREFUSED')

at(2)
with open('data/file', 'wb', 0) as file:
    file.write(b'x' * 5000)
say('a log is no file of the node')
# None of these is a failure.
equal(error_of(os.stat, 'missing'), 'ENOENT')
threading.Event().wait(0.1)

at(3)
ask('cut', [{'from': 'n1', 'to': 'n2'}])
kept += [dial(20200) for _ in range(3)]

at(4)
kept += [dial(CONTROLLER[1]) for _ in range(5)]
kept.append(b'x' * (16 << 20))

at(5)
kept.append(dial(20300))
time.sleep(0.4)
equal(kept[-1].getsockopt(socket.SOL_SOCKET, socket.SO_ERROR), errno.ECONNREFUSED)
at(6)
# The stop of the nodes is no part of the run.
ask('beginEnd', 'n2')
at(9)
