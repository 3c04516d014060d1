"""TCP between nodes: names, delays, segments, partitions, timeouts, pauses and kills."""
import select
from bed import *

PORTS = {'n1': 20100, 'n2': 20200, 'n3': 20300}
THERE, BACK = [{'from': 'n1', 'to': 'n2'}], [{'from': 'n2', 'to': 'n1'}]


def echo():
    server = socket.create_server(('0.0.0.0', PORTS[socket.gethostname()]))
    while True:
        thread(error_of, echo_to, *server.accept())


def echo_to(link, address):
    link.send(f'{socket.gethostname()} {address[0]}'.encode())
    for data in iter(lambda: link.recv(999), b''):
        say('got', data.decode())
        link.send(data)


def serve(node):
    start(node, echo)
    time.sleep(0.5)
    equal(ask('openPorts', node), [PORTS[node]])


def dial(node='n2', host=None):
    link = socket.socket()
    link.connect((host or node, PORTS[node]))
    return link


def greeted(node='n2'):
    serve(node)
    link = dial(node)
    link.recv(99)
    return link


def is_silent(link, seconds=5):
    return select.select([link], [], [], seconds)[0] == []


@simulated
def test_long_requests_and_answers_of_the_controller_stay_whole():
    for count in [1, 32767, 32768, 50000]:
        path = '/proc/' + 'é' * (count - 3)
        equal(ask('pathOf', 'n1', path), path)


@simulated
def test_a_name_an_address_and_a_loopback_port_lead_to_the_node():
    serve('n2')
    equal([socket.gethostbyname(name) for name in ['n1', 'n3', 'localhost']], ['10.0.0.1', '10.0.0.3', '127.0.0.1'])
    equal([dial('n2', host).recv(99) for host in ['n2', '10.0.0.2', '127.0.0.1']], [b'n2 10.0.0.1'] * 2 + [b'n2 127.0.0.1'])
    equal([error_of(dial, 'n2', 'n3'), error_of(dial, 'n3', '127.0.0.1')], ['ECONNREFUSED'] * 2)


@simulated
def test_a_link_has_its_delay_and_keeps_the_order():
    for node, least, most in [('n2', 0.0001, 0.05), ('n3', 0.1, 0.15)]:
        link, times = greeted(node), []
        for _ in range(5):
            begin = time.monotonic()
            link.send(b'x')
            link.recv(1)
            times.append(time.monotonic() - begin)
        assert least < min(times) < most and min(times) < max(times), times
    for number in range(100):
        link.send(bytes([number]))
        time.sleep(0.0001)
    equal(link.recv(100, socket.MSG_WAITALL), bytes(range(100)))


@simulated
def test_a_partition_holds_data_and_delivers_it_after_the_last_restore():
    link, other = greeted(), greeted('n3')
    ask('cut', THERE + BACK)
    ask('cut', THERE)
    link.send(b'one')
    other.send(b'passes')
    assert is_silent(link) and not is_silent(other, 0)
    ask('restore', THERE + BACK)
    link.send(b'two')
    assert is_silent(link)
    equal(ask('passes', THERE + BACK), [False, True])
    there, back = ask('held', THERE + BACK)
    assert there > 0 and back == 0
    ask('restore', THERE)
    equal(link.recv(6, socket.MSG_WAITALL), b'onetwo')


@simulated
def test_a_cut_of_the_way_back_holds_only_the_answer():
    link = greeted()
    ask('cut', BACK)
    link.send(b'one way')
    assert is_silent(link) and log_of('n2').endswith('got one way\n')
    ask('restore', BACK)
    equal(link.recv(99), b'one way')


@simulated
def test_a_connect_through_a_cut_stays_unanswered():
    serve('n2')
    for links in [THERE, BACK]:
        ask('cut', links)
        link = socket.socket()
        link.setblocking(False)
        equal([error_of(link.connect, ('n2', PORTS['n2'])) for _ in range(2)], ['EINPROGRESS', 'EALREADY'])
        equal(select.select([link], [link], [], 10), ([], [], []))
        ask('restore', links)
        assert not is_silent(link, 10)
        equal(link.recv(2), b'n2')


@simulated
def test_a_paused_node_takes_connections_and_answers_later():
    serve('n2')
    ask('signal', 'n2', 'SIGSTOP')
    link = dial()
    assert is_silent(link) and ask('life', 'n2')['isPaused']
    ask('signal', 'n2', 'SIGCONT')
    equal(link.recv(2), b'n2')


@simulated
def test_a_kill_closes_connections_and_frees_the_port():
    idle, busy = greeted(), dial()
    busy.recv(99)
    ask('signal', 'n2', 'SIGSTOP')
    busy.send(b'unread')
    time.sleep(0.1)
    ask('signal', 'n2', 'SIGKILL')
    equal([idle.recv(1), error_of(busy.recv, 1), error_of(dial), ask('openPorts', 'n2')], [b'', 'ECONNRESET', 'ECONNREFUSED', []])
    greeted()


@simulated
def test_a_kill_behind_a_cut_is_seen_only_after_it():
    link = greeted()
    ask('cut', THERE + BACK)
    ask('signal', 'n2', 'SIGKILL')
    assert is_silent(link)
    ask('restore', THERE + BACK)
    equal(link.recv(1), b'')


@simulated
def test_a_cut_link_takes_only_a_few_megabytes():
    link, sent = greeted(), 0
    ask('cut', THERE)
    while sent < 30e6 and select.select([], [link], [], 10)[1]:
        sent += link.send(bytes(1 << 20), socket.MSG_DONTWAIT)
    ask('signal', 'n2', 'SIGKILL')
    ask('restore', THERE)
    assert sent < 8e6, sent


def with_options(link, **options):
    for name, value in options.items():
        link.setsockopt(socket.SOL_SOCKET if name.startswith('SO_') else socket.IPPROTO_TCP, getattr(socket, name), value)
    return link


@simulated
def test_writes_are_split_and_joined():
    server, sizes = socket.create_server(('0.0.0.0', PORTS['n1'])), set()
    start('n3', write_to_n1)
    for _ in range(30):
        with server.accept()[0] as link:
            sizes.add(len(link.recv(9999)))
            read_all(link.fileno())
    assert {3, 7, 1448, 3000} <= sizes and not {1, 2, 4, 5, 6} & sizes, sizes


def write_to_n1():
    for parts in [[b'one', b'more']] * 15 + [[bytes(3000)]] * 15:
        with dial('n1') as link:
            time.sleep(0.2)
            for part in parts:
                link.send(part)


@simulated
def test_data_without_an_acknowledgement_times_out():
    serve('n2')
    for links, wait in [(THERE, lambda: link.recv(1)), (BACK, lambda: link.sendall(bytes(10 << 20)))]:
        link = with_options(dial(), TCP_USER_TIMEOUT=2000)
        link.recv(99)
        ask('signal', 'n2', 'SIGSTOP')
        ask('cut', links)
        with takes(2.2):
            link.send(b'lost')
            equal(error_of(wait), 'ETIMEDOUT')
        equal([link.recv(1), error_of(link.send, b'x')], [b'', 'EPIPE'])
        ask('restore', links)
        ask('signal', 'n2', 'SIGCONT')


@simulated
def test_short_cuts_and_a_paused_peer_cause_no_timeout():
    link = with_options(greeted(), TCP_USER_TIMEOUT=2000, SO_KEEPALIVE=1, TCP_KEEPIDLE=1, TCP_KEEPINTVL=1)
    ask('signal', 'n2', 'SIGSTOP')
    for links in [THERE, BACK] * 2:
        ask('cut', links)
        link.send(b'x')
        time.sleep(1)
        ask('restore', links)
        time.sleep(0.5)
    time.sleep(30)
    ask('signal', 'n2', 'SIGCONT')
    equal(link.recv(4, socket.MSG_WAITALL), b'xxxx')


@simulated
def test_keepalive_probes_and_a_connect_time_out():
    link = with_options(greeted(), SO_KEEPALIVE=1, TCP_KEEPIDLE=3, TCP_KEEPINTVL=2, TCP_KEEPCNT=4)
    with takes(3 + 2 * 4):
        ask('cut', THERE)
        equal(error_of(link.recv, 1), 'ETIMEDOUT')
    link = with_options(socket.socket(), TCP_SYNCNT=2)
    with takes(1 + 2 + 4):
        equal(error_of(link.connect, ('n2', PORTS['n2'])), 'ETIMEDOUT')
    ask('restore', THERE)
    link.connect(('n2', PORTS['n2']))


@simulated
def test_a_node_that_lost_power_may_be_silent_and_then_resets():
    outcomes = set()
    while len(outcomes) < 2:
        link, probing = greeted(), with_options(dial(), SO_KEEPALIVE=1, TCP_KEEPIDLE=20)
        probing.recv(99)
        ask('unplug', 'n2')
        ask('signal', 'n2', 'SIGKILL')
        silent = is_silent(link)
        outcomes.add(silent)
        if not silent:
            equal(link.recv(1), b'')
            continue
        link.send(b'anybody there?')
        assert is_silent(link)
        serve('n2')
        equal([error_of(link.recv, 1), error_of(probing.recv, 1)], ['ECONNRESET'] * 2)
        ask('signal', 'n2', 'SIGKILL')


run(globals())
