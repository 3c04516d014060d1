"""TCP on one node. Every port is one that the case itself has opened."""
import fcntl, select, struct
from bed import *

LARGE = bytes(range(251)) * 12000


def listener():
    server = socket.socket()
    server.bind(('127.0.0.1', 0))
    server.listen()
    return server


def pair():
    with listener() as server:
        client = socket.socket()
        client.connect(server.getsockname())
        return client, server.accept()[0]


def closed_address():
    with listener() as server:
        return server.getsockname()


def test_both_ends_know_both_addresses():
    server, client = listener(), socket.socket()
    equal(error_of(client.getpeername), 'ENOTCONN')
    client.connect(server.getsockname())
    accepted, address = server.accept()
    equal([address, accepted.getpeername()], [client.getsockname()] * 2)
    equal([client.getpeername(), accepted.getsockname()], [server.getsockname()] * 2)
    equal(error_of(client.connect, server.getsockname()), 'EISCONN')


def test_a_socket_tells_its_kind_and_its_options():
    server = listener()
    server.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    names = [socket.SO_DOMAIN, socket.SO_TYPE, socket.SO_PROTOCOL, socket.SO_ACCEPTCONN, socket.SO_ERROR]
    equal([server.getsockopt(socket.SOL_SOCKET, name) for name in names], [socket.AF_INET, socket.SOCK_STREAM, 6, 1, 0])
    client = socket.socket()
    client.connect(server.getsockname())
    equal([one.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY) for one in [server, server.accept()[0], client]], [1, 1, 0])


def test_connections_are_accepted_in_order():
    server, clients = listener(), [socket.socket() for _ in range(5)]
    for client in clients:
        client.connect(server.getsockname())
        client.send(str(client.getsockname()).encode())
    for client in clients:
        accepted, address = server.accept()
        equal((address, accepted.recv(99).decode()), (client.getsockname(), str(address)))


def test_small_and_large_writes_that_do_not_block_keep_their_order_and_end_with_a_shutdown():
    client, accepted = pair()
    client.setblocking(False)
    parts = [LARGE[:size] for size in [1, 2, 3, 20000, 4, 5]]
    for part in parts:
        equal(client.send(part), len(part))
    time.sleep(0.1)
    equal(os.writev(client.fileno(), [b'a', b'', b'b']), 2)
    client.shutdown(socket.SHUT_WR)
    equal(error_of(client.send, b'late'), 'EPIPE')
    assert read_all(accepted.fileno()) == b''.join(parts) + b'ab'


def test_a_port_is_in_use_until_its_listener_closes():
    server = listener()
    address = server.getsockname()
    equal(error_of(socket.socket().bind, address), 'EADDRINUSE')
    server.close()
    again = socket.socket()
    again.bind(address)
    again.listen()


def test_a_port_can_be_bound_on_two_addresses_or_shared():
    first, second, third = listener(), socket.socket(), socket.socket()
    port = first.getsockname()[1]
    second.bind(('127.0.0.2', port))
    equal([error_of(third.bind, ('127.0.0.2', port)), error_of(third.connect, ('127.0.0.2', port))], ['EADDRINUSE', 'ECONNREFUSED'])
    shared = socket.create_server(('127.0.0.1', 0), reuse_port=True)
    servers = [shared, socket.create_server(shared.getsockname(), reuse_port=True)]
    clients = [socket.socket() for _ in range(30)]
    for client in clients:
        client.connect(shared.getsockname())
    equal(select.select(servers, [], [], 5)[0], servers)


@simulated
def test_the_address_of_another_node_cannot_be_bound():
    one = socket.socket()
    equal([error_of(one.bind, ('10.0.0.2', 0)), one.getsockname(), error_of(one.bind, ('10.0.0.1', 0))], ['EADDRNOTAVAIL', ('0.0.0.0', 0), None])


def test_a_closed_port_refuses():
    address = closed_address()
    equal(error_of(socket.socket().connect, address), 'ECONNREFUSED')
    client = socket.socket()
    client.setblocking(False)
    equal(error_of(client.connect, address), 'EINPROGRESS')
    equal(select.select([], [client], [], 5)[1], [client])
    equal([client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) for _ in range(2)], [errno.ECONNREFUSED, 0])


def test_a_socket_can_try_again_after_a_refusal():
    address, client, server = closed_address(), socket.socket(), socket.socket()
    equal([error_of(client.connect, address) for _ in range(2)], ['ECONNREFUSED'] * 2)
    server.bind(address)
    server.listen()
    client.connect(address)
    client.send(b'x')
    equal(server.accept()[0].recv(9), b'x')


def test_a_connect_without_blocking_completes():
    server, client = listener(), socket.socket()
    client.setblocking(False)
    equal(error_of(client.connect, server.getsockname()), 'EINPROGRESS')
    equal(select.select([client], [client], [], 5)[:2], ([], [client]))
    equal([error_of(client.connect, server.getsockname()) for _ in range(2)], [None, 'EISCONN'])
    equal(error_of(client.recv, 1), 'EAGAIN')


def test_a_half_close_leaves_the_other_direction_open():
    client, server = pair()
    client.send(b'question')
    client.shutdown(socket.SHUT_WR)
    equal(read_all(server.fileno()), b'question')
    server.send(b'answer')
    server.close()
    equal(read_all(client.fileno()), b'answer')


def test_a_close_with_unread_data_resets():
    client, server = pair()
    client.send(b'unread')
    time.sleep(0.1)
    server.close()
    equal([error_of(client.recv, 1), client.recv(1), error_of(client.send, b'x')], ['ECONNRESET', b'', 'EPIPE'])


def test_a_close_without_lingering_resets():
    client, server = pair()
    server.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
    server.close()
    equal(error_of(client.recv, 1), 'ECONNRESET')


def test_the_second_write_to_a_closed_connection_fails():
    client, server = pair()
    server.send(b'bye')
    server.close()
    time.sleep(0.1)
    equal(client.send(b'x'), 1)
    time.sleep(0.1)
    equal([read_all(client.fileno()), error_of(client.send, b'x')], [b'bye', 'EPIPE'])


def test_the_close_of_a_listener_resets_those_who_wait():
    server, client = listener(), socket.socket()
    client.connect(server.getsockname())
    server.close()
    equal(error_of(client.recv, 1), 'ECONNRESET')


def test_a_shutdown_ends_the_wait_of_another_thread():
    server = listener()
    later(0.1, server.shutdown, socket.SHUT_RDWR)
    equal(error_of(server.accept), 'EINVAL')
    client, _ = pair()
    later(0.1, client.shutdown, socket.SHUT_RDWR)
    equal(client.recv(1), b'')


def test_the_time_limits_of_a_socket_end_its_waits():
    server, (client, _) = listener(), pair()
    for one in [server, client]:
        for name in [socket.SO_RCVTIMEO, socket.SO_SNDTIMEO]:
            one.setsockopt(socket.SOL_SOCKET, name, struct.pack('ll', 0, 200000))
    for wait in [server.accept, lambda: client.recv(1)]:
        with takes(0.2):
            equal(error_of(wait), 'EAGAIN')
    equal(error_of(client.sendall, LARGE * 10), 'EAGAIN')


def test_all_that_was_written_before_a_close_arrives():
    client, server = pair()
    thread(lambda: (client.sendall(LARGE), client.close()))
    time.sleep(0.3)
    assert read_all(server.fileno()) == LARGE


def fill(one):
    sent = 0
    while select.select([], [one], [], 0.3)[1]:
        sent += one.send(LARGE, socket.MSG_DONTWAIT)
        assert sent < 30e6, 'there is no back pressure'
    return sent


def test_a_writer_waits_for_a_slow_reader():
    client, server = pair()
    sent = fill(client)
    client.close()
    equal(len(read_all(server.fileno())), sent)


def test_a_reset_overtakes_data_for_which_there_is_no_room():
    client, server = pair()
    fill(client)
    fill(server)
    server.close()
    time.sleep(0.1)
    error = error_of(client.sendall, LARGE)
    assert error in ['ECONNRESET', 'EPIPE'], error


def test_a_connection_lasts_while_a_child_has_it():
    client, server = pair()
    fork(lambda: (time.sleep(0.2), server.send(b'late')))
    server.close()
    equal(read_all(client.fileno()), b'late')


@simulated
def test_a_used_socket_closes_in_each_way_that_its_descriptor_can_go():
    def by_exec(_):
        os.execv('/bin/sleep', ['sleep', '9'])

    def use_and_lose(address, lose):
        client = socket.socket()
        client.connect(address)
        client.send(b'x')
        lose(client.fileno())
        time.sleep(9)

    ways = [os.close, lambda own: os.dup2(0, own), lambda own: os.closerange(own, own + 9), by_exec, os._exit]
    for lose in [*ways, lambda _: os.kill(os.getpid(), signal.SIGKILL)]:
        with listener() as server:
            child = fork(lambda: use_and_lose(server.getsockname(), lose))
            served = server.accept()[0]
            served.settimeout(5)
            equal([served.recv(1), served.recv(1)], [b'x', b''])
            os.kill(child, signal.SIGKILL)
            status_of(child)


def test_a_connection_outlasts_a_thousand_others_and_keeps_its_port():
    client, server = pair()
    for _ in range(1100):
        with socket.socket() as other:
            other.bind(('127.0.0.1', 0))
            assert other.getsockname() != client.getsockname()
    equal(client.getpeername(), server.getsockname())


@simulated
def test_programs_can_use_their_own_unix_sockets():
    server, client = socket.socket(socket.AF_UNIX), socket.socket(socket.AF_UNIX)
    equal(error_of(client.connect, 'data/socket'), 'ENOENT')
    server.bind('data/socket')
    server.listen()
    later(0.1, lambda: (client.connect('data/socket'), client.send(b'x')))
    equal(server.accept()[0].recv(1), b'x')
    os.unlink('data/socket')


def test_a_listener_of_ipv6_takes_ipv4_unless_it_is_told_not_to():
    for is_dual in [True, False]:
        server = socket.create_server(('::', 0), family=socket.AF_INET6, dualstack_ipv6=is_dual)
        port = server.getsockname()[1]
        client = socket.create_connection(('::1', port))
        equal(server.accept()[1], client.getsockname())
        equal(error_of(socket.create_server, ('0.0.0.0', port)), 'EADDRINUSE' if is_dual else None)
        for host in ['127.0.0.1', '::ffff:127.0.0.1']:
            equal(error_of(socket.create_connection, (host, port)), None if is_dual else 'ECONNREFUSED')
            assert not is_dual or server.accept()[1][0] == '::ffff:127.0.0.1'


def test_a_full_backlog_delays_a_connect():
    server = socket.create_server(('127.0.0.1', 0), backlog=1)
    waiting = [socket.create_connection(server.getsockname()) for _ in range(2)]
    later(0.1, server.accept)
    with takes(1):
        waiting.append(socket.create_connection(server.getsockname()))


def test_a_small_buffer_makes_a_write_short():
    client, _server = pair()
    client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4096)
    assert client.send(bytes(150_000), socket.MSG_DONTWAIT) < 150_000


def test_the_queue_of_errors_has_no_data():
    client, server = pair()
    client.send(b'x')
    select.select([server], [], [])
    equal([error_of(server.recv, 1, socket.MSG_ERRQUEUE), server.recv(1)], ['EAGAIN', b'x'])


def test_splice_moves_data_between_sockets_and_into_a_file():
    (client, server), (source, sink) = pair(), os.pipe()
    later(0.05, client.send, b'abcdef')
    equal([os.splice(server.fileno(), sink, 99), os.splice(source, server.fileno(), 2), client.recv(9)], [6, 2, b'ab'])
    file = os.open('data' if IS_SIMULATED else '/tmp', os.O_TMPFILE | os.O_RDWR)
    equal([os.splice(source, file, 99), os.pread(file, 9, 0)], [4, b'cdef'])
    equal(error_of(lambda: os.splice(source, file, 1, flags=os.SPLICE_F_NONBLOCK)), 'EAGAIN')
    equal([os.sendfile(server.fileno(), file, 1, 9), client.recv(9)], [3, b'def'])


def test_a_unix_socket_has_a_time_limit_too():
    one, _other = socket.socketpair()
    one.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 0, 100_000))
    with takes(0.1):
        equal(error_of(one.recv, 1), 'EAGAIN')


def test_a_unix_socket_tells_the_user_of_its_peer():
    one, _other = socket.socketpair()
    equal(struct.unpack('3i', one.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12)), (os.getpid(), os.geteuid(), os.getegid()))


@simulated
def test_a_node_has_an_interface_with_its_address():
    equal([socket.if_nameindex(), socket.if_nametoindex('eth0'), socket.if_indextoname(1)], [[(1, 'lo'), (2, 'eth0')], 2, 'lo'])
    equal(fcntl.ioctl(socket.socket(), 0x8915, struct.pack('40s', b'eth0'))[20:24], socket.inet_aton('10.0.0.1'))
    entry, found = ctypes.c_long(), []
    libc.getifaddrs(ctypes.byref(entry))
    while entry.value != 0:
        entry.value, name, _, address = struct.unpack('4q', ctypes.string_at(entry.value, 32))
        if ctypes.string_at(address, 1)[0] == socket.AF_INET:
            found.append((ctypes.string_at(name), socket.inet_ntoa(ctypes.string_at(address + 4, 4))))
    equal(found, [(b'lo', '127.0.0.1'), (b'eth0', '10.0.0.1')])


run(globals())
