"""Random calls on TCP sockets, many of which fail. The output is the same on Linux and in the simulator.

After each call the program waits for the packets that it causes, so timing and segments cannot change the output. It connects only to
loopback ports that it has bound itself.
"""
import fcntl, random, select, struct, termios, zlib
from socket import IPPROTO_TCP as TCP, SOL_SOCKET as SOL
from bed import *

rng = random.Random(int(sys.argv[1]))
ends = []
NUMBERS = [(SOL, socket.SO_KEEPALIVE), (TCP, socket.TCP_NODELAY), (TCP, socket.TCP_KEEPCNT), (TCP, socket.TCP_SYNCNT)]
TIMES = [(TCP, socket.TCP_KEEPIDLE), (TCP, socket.TCP_KEEPINTVL)]


class End:
    """A socket, with what the program has to know in order to wait for the right event."""
    count = 0

    def __init__(self):
        End.count += 1
        self.number, self.socket, self.peer, self.waiting, self.chosen = End.count, None, None, [], set()
        self.unread = self.port = 0
        self.listens = self.has_dialled = self.is_shut = self.is_closed = self.is_reset = False

    def take(self, link):
        self.socket = link
        link.setblocking(False)
        ends.append(self)
        return self

    def wait_for(self, event):
        if self.socket is not None and not self.is_closed:
            until(lambda: events(self) & event)

    def settle(self):
        if self.is_reset:
            self.wait_for(select.POLLHUP)
        elif self.peer.is_shut or self.peer.is_closed:
            self.wait_for(select.POLLRDHUP)
        if self.socket is not None and not self.is_closed:
            until(lambda: struct.unpack('i', fcntl.ioctl(self.socket, termios.FIONREAD, bytes(4)))[0] >= self.unread)


def until(is_true):
    deadline = time.monotonic() + 10
    while not is_true():
        assert time.monotonic() < deadline, 'an event does not come'
        time.sleep(0.001)


def events(end):
    poll = select.poll()
    poll.register(end.socket, select.POLLIN | select.POLLRDHUP)
    return sum(mask for _, mask in poll.poll(0))


def holder(end):
    """Another socket that has a port and no connection."""
    others = [other for other in ends if other.port != 0 and other.peer is None and other.port != end.port]
    return rng.choice(others + [other for other in others if other.listens] * 3) if others else None


def bind(end):
    """Kernels differ in what they allow once a socket has tried to connect."""
    other = holder(end) if rng.random() < 0.4 else None
    if not end.has_dialled and end.peer is None:
        end.socket.bind(('127.0.0.1', other.port if other else 0))
        end.port = end.socket.getsockname()[1]


def listen(end):
    if end.has_dialled and end.peer is None:
        return
    if end.port == 0:
        bind(end)
    end.socket.listen(100)
    end.listens = True


def connect(end):
    other = holder(end)
    # Linux takes the port away from a socket that is refused, and lets no two connections have the same ports.
    if other is None or (end.port != 0 and not end.listens) or (end.peer is not None and (end.is_reset or end.is_shut)):
        return
    end.has_dialled = not end.listens
    end.socket.setblocking(True)
    try:
        end.socket.connect(('127.0.0.1', other.port))
    finally:
        end.socket.setblocking(False)
    end.peer = End()
    end.peer.peer = end
    listener = next(one for one in ends if one.listens and one.port == other.port)
    listener.waiting.append(end.peer)
    listener.wait_for(select.POLLIN)
    return accept(listener) if rng.random() < 0.8 else None


def accept(end):
    if end.waiting:
        end.wait_for(select.POLLIN)
    link, address = end.socket.accept()
    accepted = end.waiting.pop(0).take(link)
    accepted.settle()
    return accepted.number, link.getsockname()[1] == end.port, address[0]


def send(end):
    data = rng.randbytes(rng.choice([1, 2, 100, 1448, 1449, 6000]))
    if end.peer is not None and (end.peer.unread > 20000 or end.peer.socket is None):
        return
    size = end.socket.send(data) if rng.random() < 0.5 else end.socket.sendmsg([data[:1], data[1:]])
    end.is_reset = end.peer.is_closed
    end.peer.unread += size
    end.peer.settle()
    end.settle()
    return size


def receive(end):
    size, flags = rng.choice([1, 100, 65536]), rng.choice([0, 0, socket.MSG_PEEK])
    data, address = end.socket.recvfrom(size, flags) if rng.random() < 0.3 else (end.socket.recv(size, flags), None)
    end.unread -= 0 if flags else len(data)
    return len(data), zlib.crc32(data), address


def shutdown(end):
    # Even a shutdown that fails changes a socket without a connection.
    if end.peer is not None:
        end.socket.shutdown(socket.SHUT_WR)
        end.is_shut = True
        end.peer.settle()
        if end.peer.is_shut or end.peer.is_closed:
            until(lambda: error_of(end.socket.getpeername) == 'ENOTCONN')
            if end.peer.socket is not None and not end.peer.is_closed:
                until(lambda: error_of(end.peer.socket.getpeername) == 'ENOTCONN')


def close(end):
    # The simulator does not see the close of a socket that has sent its FIN, so it sends no reset then.
    while end.is_shut and end.unread > 0:
        end.unread -= len(end.socket.recv(65536))
    resets = end.peer is not None and not end.is_shut and rng.random() < 0.2
    if resets:
        end.socket.setsockopt(SOL, socket.SO_LINGER, struct.pack('ii', 1, 0))
    while end.waiting:
        accept(end)
    end.socket.close()
    ends.remove(end)
    end.is_closed = True
    if end.peer is not None:
        end.peer.is_reset |= resets or end.unread > 0
        end.peer.settle()
        if end.peer.is_shut and end.peer.socket is not None and not end.peer.is_closed:
            until(lambda: error_of(end.peer.socket.getpeername) == 'ENOTCONN')


def set_option(end):
    option = rng.choice(NUMBERS + TIMES)
    value = rng.choice([-1, 0, 1000, 32767, 32768] if option in TIMES else [-1, 0, 1, 5, 127, 128])
    end.socket.setsockopt(*option, struct.pack('i', value)[:rng.choice([4, 4, 4, 3])])
    end.chosen.add(option)
    return option, value


def get_option(end):
    """The defaults of the other options are settings of the machine."""
    names = [socket.SO_ERROR, socket.SO_ACCEPTCONN, socket.SO_REUSEADDR, socket.SO_TYPE, socket.SO_KEEPALIVE]
    option = rng.choice([(SOL, name) for name in names] + sorted(end.chosen))
    return option, end.socket.getsockopt(*option, rng.choice([2, 4, 8])).hex()


def peer_name(end):
    return end.socket.getpeername()[0]


def look(end):
    return None if end.peer is None else events(end) & ~select.POLLERR


OF_ALL = [bind, listen, connect, accept, send, receive, shutdown, close, set_option, get_option, peer_name, look]
for step in range(1000):
    if sum(end.peer is None and not end.listens for end in ends) < 2:
        fresh = End().take(socket.socket())
        fresh.socket.setsockopt(SOL, socket.SO_REUSEADDR, rng.random() < 0.5)
    end = rng.choice(ends)
    likely = [send, receive] * 5 if end.peer else [accept] if end.listens else [listen] if end.port else [bind, listen] + [connect] * 4
    act = close if len(ends) > 10 else rng.choice(OF_ALL + likely)
    try:
        result = act(end)
    except OSError as error:
        result = errno.errorcode[error.errno]
    say(step, act.__name__, end.number, result)
