"""Polls, reads and writes of pipes and socket pairs."""
import functools, fcntl
import select
import termios
from bed import *

LARGE = bytes(range(251)) * 4000


def pollers():
    """Functions that wait until one descriptor is readable, and return whether it is."""

    def by_poll(descriptor, seconds):
        poller = select.poll()
        poller.register(descriptor, select.POLLIN)
        return poller.poll(seconds and seconds * 1000) != []

    def by_epoll(descriptor, seconds):
        with select.epoll() as poller:
            poller.register(descriptor, select.EPOLLIN)
            return poller.poll(seconds) != []

    return [by_poll, by_epoll, lambda descriptor, seconds: select.select([descriptor], [], [], seconds)[0] != []]


def test_a_poll_ends_with_data_a_close_or_its_time():
    for is_readable in pollers():
        source, sink = os.pipe()
        for seconds in [0, 0.2]:
            with takes(seconds):
                assert not is_readable(source, seconds)
        with takes(0.1):
            later(0.1, os.write, sink, b'x')
            assert is_readable(source, None)
        os.read(source, 1)
        with takes(0.1):
            later(0.1, os.close, sink)
            assert is_readable(source, 5)


def test_a_loop_of_polls_without_a_timeout_lets_time_pass():
    source, sink = os.pipe()
    later(0.05, os.write, sink, b'x')
    while select.select([source], [], [], 0)[0] == []:
        pass


def test_a_poll_reports_a_closed_descriptor():
    equal(error_of(select.select, [50], [], [], 5), 'EBADF')
    equal(error_of(select.select, [], [], [50], 5), 'EBADF')
    poller = select.poll()
    poller.register(50)
    equal(poller.poll(5000), [(50, select.POLLNVAL)])


@simulated
def test_select_reports_a_closed_descriptor_beyond_the_table_of_the_kernel():
    for seconds in [0, 5]:
        equal(error_of(select.select, [1000], [], [], seconds), 'EBADF')


def test_select_writes_the_time_that_is_left():
    source, sink = os.pipe()
    left = words(5, 500000)
    later(0.1, os.write, sink, b'x')
    equal((libc.select if IS_ARM else functools.partial(libc.syscall, 23))(source + 1, words(1 << source), None, None, left), 1)
    assert left[0] == 5 and left[1] < 450000, list(left)


def test_a_hang_up_is_no_exception_for_select():
    source, sink = os.pipe()
    os.close(sink)
    with takes(0.2):
        equal(select.select([], [], [source], 0.2), ([], [], []))


def test_an_edge_is_reported_once():
    source, sink = os.pipe()
    poller = select.epoll()
    poller.register(source, select.EPOLLIN | select.EPOLLET)
    for _ in range(2):
        later(0.1, os.write, sink, b'x')
        equal([poller.poll(5), poller.poll(0.1)], [[(source, select.EPOLLIN)], []])


def test_an_epoll_wait_sees_a_descriptor_that_is_added_later():
    poller = select.epoll()
    with takes(0.1):
        later(0.1, poller.register, libc.eventfd(1, 0), select.EPOLLIN)
        equal(len(poller.poll(5)), 1)


def test_one_byte_goes_to_one_of_several_readers():
    source, sink = os.pipe()
    got = []
    for _ in range(3):
        thread(lambda: got.append(os.read(source, 1)))
    for count in [1, 2, 3]:
        os.write(sink, b'x')
        time.sleep(0.1)
        equal(len(got), count)


def test_a_large_blocking_write_is_complete():
    pair = socket.socketpair()
    for source, sink in [os.pipe(), [one.detach() for one in pair]]:
        got = []
        reader = later(0.1, lambda: got.append(read_all(source)))
        equal(os.write(sink, LARGE), len(LARGE))
        equal(os.writev(sink, [b'head', LARGE, b'', b'tail']), len(LARGE) + 8)
        os.close(sink)
        reader.join()
        assert got == [LARGE + b'head' + LARGE + b'tail']


def test_a_signal_or_a_close_cuts_a_large_write_short():
    signal.signal(signal.SIGALRM, lambda *_: None)
    source, sink = os.pipe()
    signal.setitimer(signal.ITIMER_REAL, 0.1)
    written = call('write', sink, LARGE, len(LARGE))
    assert os.read(source, len(LARGE)) == LARGE[:written]
    later(0.1, os.close, source)
    assert 0 < call('write', sink, LARGE, len(LARGE)) < len(LARGE)


def test_a_call_that_must_not_block_does_not():
    one, other = socket.socketpair()
    equal(error_of(one.recv, 1, socket.MSG_DONTWAIT), 'EAGAIN')
    assert 0 < one.send(LARGE, socket.MSG_DONTWAIT) < len(LARGE)
    one.setblocking(False)
    equal(error_of(one.send, LARGE), 'EAGAIN')


def test_a_descriptor_that_did_not_block_may_block_later():
    def reopen(source, blocking):
        os.close(source)
        equal(os.dup(blocking), source)

    def by_flags(source, _):
        fcntl.fcntl(os.dup(source), fcntl.F_SETFL, 0)

    def by_ioctl(source, _):
        fcntl.ioctl(os.dup(source), termios.FIONBIO, bytes(4))

    for change in [reopen, lambda source, blocking: os.dup2(blocking, source), by_flags, by_ioctl]:
        (source, sink), (blocking, other_sink) = os.pipe2(os.O_NONBLOCK), os.pipe()
        equal(error_of(os.read, source, 1), 'EAGAIN')
        change(source, blocking)
        later(0.1, os.write, sink if change in [by_flags, by_ioctl] else other_sink, b'x')
        with takes(0.1):
            equal(os.read(source, 1), b'x')


def test_a_read_of_no_bytes_does_not_wait():
    source, _ = os.pipe()
    equal(os.read(source, 0), b'')


def test_msg_waitall_waits_for_all_bytes_or_the_end():
    one, other = socket.socketpair()
    thread(lambda: ([(other.send(b'ab'), time.sleep(0.05)) for _ in range(3)], other.close()))
    equal([one.recv(4, socket.MSG_WAITALL) for _ in range(2)], [b'abab', b'ab'])


def test_a_large_datagram_stays_whole():
    one, other = socket.socketpair(type=socket.SOCK_SEQPACKET)
    one.send(LARGE[:100000])
    equal(len(other.recv(200000)), 100000)


def test_a_large_message_carries_its_descriptors():
    one, other = socket.socketpair()
    for size in [1, 10000]:
        one.sendmsg([LARGE[:size]], [(socket.SOL_SOCKET, socket.SCM_RIGHTS, bytes(4))])
        data, extras, _, _ = other.recvmsg(size, 64)
        equal((len(data), len(extras)), (size, 1))


def test_sendfile_copies_a_file_to_a_socket():
    file, (one, other), got = os.memfd_create('file'), socket.socketpair(), []
    os.write(file, LARGE[:300000])
    reader = later(0.1, lambda: got.append(read_all(other.fileno())))
    done = 0
    while done < 300000:
        done += os.sendfile(one.fileno(), file, done, 300000 - done)
    one.close()
    reader.join()
    assert got == [LARGE[:300000]]


run(globals())
