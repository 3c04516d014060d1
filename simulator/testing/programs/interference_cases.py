"""Held and reset connections, and stalled syncs and calls."""
import select
from bed import *

N2 = ('n2', 20200)


def note_all():
    """Logs what arrives on any connection."""
    server = socket.create_server(('0.0.0.0', N2[1]))
    while True:
        thread(note, server.accept()[0])


def note(link):
    say('end', error_of(lambda: [say(data.decode()) for data in iter(lambda: link.recv(99), b'')]))


def send_and_wait(word):
    link = socket.create_connection(N2)
    time.sleep(1)
    link.send(word.encode())
    time.sleep(99)


def serve():
    """Returns a function for the lines that n2 has logged since."""
    start('n2', note_all)
    time.sleep(0.5)
    size = len(log_of('n2'))
    return lambda: (time.sleep(0.1), log_of('n2')[size:].splitlines())[1]


def trouble(variant, sender='n1'):
    return ask('beginInterference', {'kind': 'connection', 'variant': variant, 'links': {'n2': [sender]}, 'seed': 1})


def stall(variant, seed=1):
    return ask('beginInterference', {'kind': 'stall', 'variant': variant, 'nodes': ['n1'], 'seed': seed})


def heal(fault):
    assert ask('interferenceEffect', fault)['left'] > 0
    ask('endInterference', fault)
    equal(ask('interferenceEffect', fault)['left'], 0)


@simulated
def test_a_held_link_delivers_at_once_what_a_closed_connection_has_sent():
    lines = serve()
    link, fault = socket.create_connection(N2), trouble('hold')
    equal(ask('interferenceEffect', fault)['hits'], 0)
    link.send(b'old')
    link.close()
    equal(error_of(socket.create_connection, N2, 7), 'timed out')
    equal([lines(), ask('passes', [{'from': 'n1', 'to': 'n2'}])], [[], [True]])
    equal(ask('interferenceEffect', fault)['first'], 'from n1 to n2')
    heal(fault)
    equal(lines(), ['old', 'end None'])


@simulated
def test_held_data_outlives_a_power_failure_of_its_sender():
    for _ in range(4):  # only in some of them the connection vanishes
        lines, fault = serve(), trouble('hold-one', 'n3')
        for word in ['old', 'new']:
            start('n3', send_and_wait, word)
            time.sleep(1.5)
            ask('unplug', 'n3')
            ask('signal', 'n3', 'SIGKILL')
        start('n3', note_all)
        time.sleep(4)
        heal(fault)
        equal([line for line in lines() if not line.startswith('end')], ['new', 'old'])
        for node in ['n2', 'n3']:
            ask('signal', node, 'SIGKILL')


@simulated
def test_a_new_connection_overtakes_one_that_only_its_sender_has_lost():
    lines, fault = serve(), trouble('overtake')
    old = socket.create_connection(N2)
    old.send(b'old')
    equal(error_of(old.recv, 1), 'ECONNRESET')
    new = socket.create_connection(N2)
    new.send(b'new')
    equal(lines(), ['new'])
    heal(fault)
    equal(lines(), ['new', 'old', 'end ECONNRESET'])


@simulated
def test_a_reset_reaches_both_ends_and_ceases_with_the_heal():
    lines, fault = serve(), trouble('reset')
    link = socket.create_connection(N2)
    link.send(b'x')
    equal([error_of(link.recv, 1), lines()[-1], ask('interferenceEffect', fault)['hits']], ['ECONNRESET', 'end ECONNRESET', 1])
    heal(fault)
    link = socket.create_connection(N2)
    for _ in range(100):
        link.send(b'x')
        equal(select.select([link], [], [], 0.01)[0], [])


@simulated
def test_a_sync_stalls_until_the_heal_while_other_threads_go_on():
    file, fault = os.open('data/stalled', os.O_CREAT | os.O_WRONLY), stall('sync')
    syncing = thread(os.fsync, file)
    time.sleep(30)
    equal([syncing.is_alive(), ask('interferenceEffect', fault)['first']], [True, 'on n1 in fsync'])
    heal(fault)
    with takes(0):
        syncing.join()
        os.fsync(file)


@simulated
def test_calls_stall_briefly_and_keep_their_results():
    def longest_round():
        times = []
        for _ in range(300):
            begin = time.monotonic()
            equal([os.write(there, b'ab'), os.read(here, 9)], [2, b'ab'])
            times.append(time.monotonic() - begin)
        return max(times)

    (here, there), fault = os.pipe(), stall('calls')
    assert 0.001 < longest_round() < 0.2
    heal(fault)
    assert longest_round() < 0.001


run(globals())
