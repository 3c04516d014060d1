"""UDP, on one node and between nodes. Every port is one that the case itself has opened."""
import fcntl, select, struct, termios
from socket import AF_INET, AF_INET6, MSG_DONTWAIT, MSG_PEEK, MSG_TRUNC, SOCK_DGRAM, SOL_SOCKET
from bed import *

THERE = [{'from': 'n1', 'to': 'n2'}]
ECHO = ('10.0.0.2', 20200)
IP_PKTINFO = 8


def bound(host='127.0.0.1', port=0):
    own = socket.socket(AF_INET6 if ':' in host else AF_INET, SOCK_DGRAM)
    own.bind((host, port))
    return own


def pair():
    one, other = bound(), bound()
    one.connect(other.getsockname())
    return one, other


def waiting(own, seconds=0.1):
    return [own.recv(99) for _ in iter(lambda: select.select([own], [], [], seconds)[0], [])]


def test_datagrams_keep_their_limits_their_order_and_their_sender():
    server, client = bound(), socket.socket(type=SOCK_DGRAM)
    equal([error_of(client.send, b'x'), error_of(client.getpeername), error_of(client.listen)], ['EDESTADDRREQ', 'ENOTCONN', 'ENOTSUP'])
    sent = [b'one', b'', bytes(65507), b'last']
    for data in sent:
        client.sendto(data, server.getsockname())
    equal(error_of(client.sendto, bytes(65508), server.getsockname()), 'EMSGSIZE')
    equal(client.getsockname()[0], '0.0.0.0')
    equal([server.recvfrom(99999) for _ in sent], [(data, ('127.0.0.1', client.getsockname()[1])) for data in sent])
    equal(error_of(server.recv, 1, MSG_DONTWAIT), 'EAGAIN')


def test_a_datagram_can_be_measured_peeked_at_and_cut():
    client, server = pair()
    os.writev(client.fileno(), [b'abc', b'def'])
    client.send(b'next')
    equal(server.recv(2, MSG_PEEK), b'ab')
    equal(fcntl.ioctl(server, termios.FIONREAD, bytes(4)), struct.pack('i', 6))
    equal(server.recv_into(bytearray(1), 1, MSG_PEEK | MSG_TRUNC), 6)
    equal(error_of(server.recv, 9, socket.MSG_ERRQUEUE), 'EAGAIN')
    equal(server.recvmsg(4), (b'abcd', [], MSG_TRUNC, client.getsockname()))
    equal(os.read(server.fileno(), 99), b'next')


def test_each_datagram_is_an_event_and_a_wait_has_its_limit():
    (client, server), poll = pair(), select.epoll()
    poll.register(server, select.EPOLLIN | select.EPOLLET)
    for _ in range(2):
        later(0.01, client.send, b'x')
        equal([poll.poll(5), poll.poll(0)], [[(server.fileno(), select.EPOLLIN)], []])
    equal(waiting(server, 0), [b'x', b'x'])
    server.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 0, 100_000))
    with takes(0.1):
        equal(error_of(server.recv, 1), 'EAGAIN')
    later(0.01, client.shutdown, socket.SHUT_RDWR)
    equal(client.recv(1), b'')


def test_several_datagrams_take_one_call():
    def messages(buffers):
        spans = [words(ctypes.addressof(one), len(one)) for one in buffers]
        return spans, words(*(word for span in spans for word in [0, 0, ctypes.addressof(span), 1, 0, 0, 0, 0]))

    client, server = pair()
    out, back = [ctypes.create_string_buffer(data, len(data)) for data in [b'a', b'bc']], [ctypes.create_string_buffer(9) for _ in range(3)]
    sent, received = messages(out), messages(back)
    equal(call('sendmmsg', client.fileno(), sent[1], 2, 0), 2)
    time.sleep(0.05)
    equal(call('recvmmsg', server.fileno(), received[1], 3, MSG_DONTWAIT, 0), 2)
    equal([[one.value for one in back], received[1][7::8]], [[b'a', b'bc', b''], [1, 2, 0]])


def test_a_connected_socket_hears_only_its_peer_and_learns_of_a_closed_port():
    (client, server), stranger = pair(), bound()
    address = server.getsockname()
    stranger.sendto(b'stranger', client.getsockname())
    server.sendto(b'peer', client.getsockname())
    equal([waiting(client), client.getpeername()], [[b'peer'], address])
    server.close()
    stranger.sendto(b'x', address)
    for act in [lambda: client.recv(1), lambda: client.send(b'x')]:
        client.send(b'x')
        time.sleep(0.05)
        equal(error_of(act), 'ECONNREFUSED')
    equal([waiting(client), waiting(stranger)], [[], []])


def test_udp_has_ports_of_its_own():
    with socket.create_server(('127.0.0.1', 0)) as listener:
        address = listener.getsockname()
        with bound(*address):
            equal(error_of(bound, *address), 'EADDRINUSE')
        bound(*address)


def test_a_full_socket_drops_datagrams():
    client, server = pair()
    server.setsockopt(SOL_SOCKET, socket.SO_RCVBUF, 8192)
    equal(server.getsockopt(SOL_SOCKET, socket.SO_RCVBUF), 16384)
    for number in range(400):
        client.send(b'%d' % number)
    time.sleep(0.05)
    got = waiting(server)
    assert 5 < len(got) < 50 and got == [b'%d' % number for number in range(len(got))], got


def test_a_server_can_answer_from_the_address_that_was_asked():
    server, client = bound('0.0.0.0'), bound()
    server.setsockopt(socket.IPPROTO_IP, IP_PKTINFO, 1)
    asked = ('127.0.0.2', server.getsockname()[1])
    client.sendto(b'x', asked)
    equal(server.recvmsg(9, 0, MSG_PEEK)[2], socket.MSG_CTRUNC)
    _, control, _, sender = server.recvmsg(9, 99)
    equal(control, [(socket.IPPROTO_IP, IP_PKTINFO, struct.pack('i', 1) + socket.inet_aton(asked[0]) * 2)])
    server.sendmsg([b'y'], control, 0, sender)
    equal(client.recvfrom(9), (b'y', asked))


def test_a_socket_of_ipv6_hears_both_versions():
    server = bound('::')
    for own, seen in [('::1', '::1'), ('127.0.0.1', '::ffff:127.0.0.1')]:
        client = bound(own)
        client.sendto(b'x', (own, server.getsockname()[1]))
        sender = server.recvfrom(9)[1]
        server.sendto(b'y', sender)
        equal([sender[0], client.recv(9)], [seen, b'y'])


def test_a_socket_outlasts_a_thousand_others():
    client, server = pair()
    for _ in range(1100):
        socket.socket(type=SOCK_DGRAM).close()
    client.send(b'x')
    equal(server.recv(1), b'x')


def echo():
    server = bound('0.0.0.0', ECHO[1])
    while True:
        server.sendto(*server.recvfrom(99))


def to_echo():
    start('n2', echo)
    time.sleep(0.5)
    client = socket.socket(type=SOCK_DGRAM)
    client.connect(ECHO)
    return client


def echoed(client, count=40):
    for number in range(count):
        client.send(bytes([number]))
    return [data[0] for data in waiting(client, 1)]


@simulated
def test_a_partition_drops_datagrams_and_counts_them():
    client = to_echo()
    equal([client.getsockname()[0], echoed(client)], ['10.0.0.1', list(range(40))])
    ask('cut', THERE)
    equal([echoed(client), ask('held', THERE)], [[], [40]])
    ask('restore', THERE)
    client.connect(('127.0.0.1', ECHO[1]))
    equal(echoed(client, 1), [0])


@simulated
def test_a_bad_link_loses_repeats_and_reorders_datagrams():
    client, sent = to_echo(), list(range(40))
    for fault, trouble in enumerate(['lost', 'repeated', 'reordered']):
        ask('beginTrouble', fault, THERE, {trouble: 0.3})
        got = echoed(client)
        [counts] = ask('troubleCounts', fault)
        ask('endTrouble', fault)
        assert counts['sent'] == 40 and counts['suffered'] > 0 and got != sent, counts
        equal(len(got), 40 + {'lost': -1, 'repeated': 1, 'reordered': 0}[trouble] * counts['suffered'])


@simulated
def test_an_unknown_name_fails_at_once():
    with takes(0):
        equal(error_of(socket.getaddrinfo, 'unknown.invalid', 80), '[Errno -2] Name or service not known')


@simulated
def test_the_name_server_knows_the_hosts():
    client, question = bound(), b'\2N2\0\0\1\0\1'
    client.sendto(struct.pack('>6H', 7, 0x100, 1, 0, 0, 0) + question, ('127.0.0.1', 53))
    answer = client.recv(512)
    equal([answer[:20], answer[-4:]], [struct.pack('>6H', 7, 0x8180, 1, 1, 0, 0) + question, socket.inet_aton(ECHO[0])])


run(globals())
