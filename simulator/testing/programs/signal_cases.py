"""Signals, and the calls that they interrupt."""
import fcntl, select, struct
from bed import *

USR1, USR2 = signal.SIGUSR1, signal.SIGUSR2


def catch(number=USR1, restarts=False):
    caught = []
    signal.signal(number, lambda *_: caught.append(number))
    signal.siginterrupt(number, not restarts)
    return caught


def send_later(seconds=0.1, number=USR1):
    parent = os.getpid()
    return fork(lambda: (time.sleep(seconds), os.kill(parent, number)))


def slow_calls():
    """Calls that end after 0.4 s. SA_RESTART restarts them."""

    def read():
        source, sink = os.pipe()
        fork(lambda: (time.sleep(0.4), os.write(sink, b'x')))
        return call('read', source, words(0), 1)

    def futex():
        word = words(0)
        later(0.4, call, 'futex', word, 129, 1)
        return call('futex', word, 128, 0, 0)

    def flock():
        held = os.memfd_create('lock')
        fcntl.flock(held, fcntl.LOCK_EX)
        later(0.4, os.close, held)
        return call('flock', os.open(f'/proc/self/fd/{held}', os.O_RDONLY), fcntl.LOCK_EX)

    def wait4():
        return call('wait4', fork(lambda: time.sleep(0.4)), 0, 0, 0)

    return [read, wait4, futex, flock]


def test_a_handler_interrupts_slow_calls():
    caught = catch()
    for slow in slow_calls():
        send_later()
        with takes(0.1):
            equal((slow.__name__, slow()), (slow.__name__, 'EINTR'))
    equal(len(caught), 4)


def test_sa_restart_restarts_slow_calls():
    caught = catch(restarts=True)
    for slow in slow_calls():
        send_later()
        with takes(0.4):
            assert slow() != 'EINTR', slow.__name__
    equal(len(caught), 4)


def test_sleeps_and_polls_are_never_restarted():
    catch(restarts=True)
    left = timespec(0)
    for wait in [lambda: call('nanosleep', timespec(5.5), left), lambda: result_of(libc.poll(None, 0, 5000))]:
        send_later()
        with takes(0.1):
            equal(wait(), 'EINTR')
    equal(left[0], 5)


def test_ignored_and_blocked_signals_interrupt_nothing():
    caught = catch()
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1])
    signal.signal(USR2, signal.SIG_IGN)
    for number in [USR1, USR2, signal.SIGWINCH]:
        send_later(0.1, number)
    with takes(0.3):
        equal((call('nanosleep', timespec(0.3), 0), caught), (0, []))
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [USR1])
    equal(caught, [USR1])


def masked_waits(mask, seconds):
    poller = select.epoll()
    return [
        lambda: call('ppoll', 0, 0, timespec(seconds), mask, 8),
        lambda: call('pselect6', 0, 0, 0, 0, timespec(seconds), words(ctypes.addressof(mask), 8)),
        lambda: call('epoll_pwait', poller.fileno(), words(0, 0), 1, int(seconds * 1000), mask, 8),
    ]


def test_the_mask_of_a_wait_lets_a_blocked_signal_in():
    caught, none = catch(), words(0)
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1])
    for wait in [*masked_waits(none, 5), lambda: call('rt_sigsuspend', none, 8)]:
        os.kill(os.getpid(), USR1)
        with takes(0):
            equal(wait(), 'EINTR')
        send_later()
        with takes(0.1):
            equal(wait(), 'EINTR')
    equal((len(caught), signal.pthread_sigmask(signal.SIG_BLOCK, [])), (8, {USR1}))


def test_the_mask_of_a_wait_keeps_a_signal_out_until_its_end():
    caught = catch()
    for count, wait in enumerate(masked_waits(words(1 << USR1 - 1), 0.3), 1):
        send_later()
        with takes(0.3):
            equal(wait(), 0)
        equal(len(caught), count)


def test_sigtimedwait_takes_a_signal_or_times_out():
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1, signal.SIGCHLD])
    with takes(0.2):
        equal(signal.sigtimedwait([USR1], 0.2), None)
    send_later()
    with takes(0.1):
        equal(signal.sigtimedwait([USR1], 5).si_signo, USR1)
        equal(signal.sigtimedwait([signal.SIGCHLD], 5).si_signo, signal.SIGCHLD)


def test_the_thread_that_does_not_block_a_signal_gets_it():
    catch()
    results = []
    sleeper = thread(lambda: results.append(call('nanosleep', timespec(5), 0)))
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1])
    send_later()
    sleeper.join()
    equal(results, ['EINTR'])


def test_one_signal_interrupts_one_thread():
    catch()
    results = []
    sleep = lambda: results.append(call('nanosleep', timespec(0.4), 0))
    threads = [thread(sleep) for _ in range(3)]
    later(0.1, signal.pthread_kill, threads[1].ident, USR1)
    send_later(0.2)
    sleep()
    for one in threads:
        one.join()
    equal(results, ['EINTR', 'EINTR', 0, 0])


def test_two_signals_reach_the_two_threads_that_wait_for_them():
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1, USR2])
    threads = [thread(signal.sigwait, [number]) for number in [USR1, USR2]]
    parent = os.getpid()
    fork(lambda: (time.sleep(0.1), os.kill(parent, signal.SIGSTOP), [os.kill(parent, one) for one in [USR1, USR2, signal.SIGCONT]]))
    with takes(0.1):
        for one in threads:
            one.join()


def test_a_fatal_signal_ends_a_process_with_many_threads():
    def crowd():
        source, _ = os.pipe()
        for wait in [lambda: time.sleep(10), lambda: os.read(source, 1), threading.Event().wait] * 4:
            thread(wait)
        time.sleep(10)

    for number in [signal.SIGTERM, signal.SIGKILL, signal.SIGQUIT]:
        child = fork(crowd)
        time.sleep(0.2)
        with takes(0):
            os.kill(child, number)
            equal(status_of(child), -number)


def test_sigstop_holds_a_process_until_sigcont():
    source, sink = os.pipe()
    child = fork(lambda: (time.sleep(0.2), os.write(sink, b'x')))
    time.sleep(0.1)
    os.kill(child, signal.SIGSTOP)
    equal(select.select([source], [], [], 0.4)[0], [])
    with takes(0):
        os.kill(child, signal.SIGCONT)
        equal((os.read(source, 1), status_of(child)), (b'x', 0))


def test_a_stopped_process_dies_of_sigkill_but_keeps_sigterm_for_later():
    first, second = (fork(lambda: (signal.signal(signal.SIGTERM, lambda *_: os._exit(7)), os.kill(os.getpid(), signal.SIGSTOP), time.sleep(5))) for _ in range(2))
    time.sleep(0.2)
    os.kill(first, signal.SIGKILL)
    os.kill(second, signal.SIGTERM)
    time.sleep(0.2)
    equal((status_of(first), os.waitpid(second, os.WNOHANG)), (-signal.SIGKILL, (0, 0)))
    os.kill(second, signal.SIGCONT)
    equal(status_of(second), 7)


def test_writing_to_a_closed_pipe_raises_sigpipe():
    source, sink = os.pipe()
    os.close(source)
    for size in [1, 1 << 20]:
        equal(error_of(os.write, sink, bytes(size)), 'EPIPE')
        equal(status_of(fork(lambda: (signal.signal(signal.SIGPIPE, signal.SIG_DFL), os.write(sink, bytes(size))))), -signal.SIGPIPE)


def signal_file(number, flags=0):
    signal.pthread_sigmask(signal.SIG_BLOCK, [number])
    return call('signalfd4', -1, words(1 << number - 1), 8, flags)


def signal_in(file):
    """The number, the sender and the status of the next signal."""
    return struct.unpack_from('i8xi24xi', os.read(file, 128))


def test_a_signalfd_ends_each_kind_of_wait_at_once():
    file, poller = signal_file(signal.SIGURG), select.epoll()
    poller.register(file, select.EPOLLIN)
    for wait in [lambda: poller.poll(5), lambda: select.select([file], [], [], 5)[0], lambda: True] * 2:
        sender = send_later(0.1, signal.SIGURG)
        with takes(0.1, 0.005):
            assert wait()
            equal(signal_in(file), (signal.SIGURG, sender, 0))
        equal(poller.poll(0), [])


def test_a_signalfd_shows_earlier_signals_and_takes_a_new_mask():
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1, USR2, signal.SIGCHLD])
    os.kill(os.getpid(), USR1), signal.raise_signal(USR2)
    file = signal_file(USR1, os.O_NONBLOCK)
    for number in [USR1, USR2]:
        equal([select.select([file], [], [], 0)[0], signal_in(file)[0], error_of(signal_in, file)], [[file], number, 'EAGAIN'])
        equal(call('signalfd4', file, words(1 << USR2 - 1 | 1 << signal.SIGCHLD - 1), 8, 0), file)
    moved = os.dup(file)
    os.close(file)
    child = fork(lambda: os._exit(3))
    equal([select.select([moved], [], [], 5)[0], signal_in(moved)], [[moved], (signal.SIGCHLD, child, 3)])


def test_a_timer_sends_its_signal_and_counts_overruns():
    signal.pthread_sigmask(signal.SIG_BLOCK, [USR1])
    timer, left = words(0), timespec(0, 0)
    for how, target in [(0, 0), (4, threading.get_native_id())]:
        equal(call('timer_create', time.CLOCK_MONOTONIC, words(7, USR1 | how << 32, target, *[0] * 5), timer), 0)
        with takes(0.1):
            call('timer_settime', timer[0], 0, timespec(0.1, 0.1), 0)
            equal(signal.sigtimedwait([USR1], 5).si_code, -2)
        time.sleep(0.35)
        signal.sigwait([USR1])
        assert call('timer_getoverrun', timer[0]) >= 2
        equal([call('timer_gettime', timer[0], left), left[1], call('timer_delete', timer[0]), call('timer_delete', timer[0])], [0, 10**8, 0, 'EINVAL'])
        equal(signal.sigtimedwait([USR1], 0.2), None)


def test_a_pidfd_takes_a_signal_and_shows_the_end():
    child = fork(lambda: time.sleep(5))
    file = os.pidfd_open(child)
    later(0.1, signal.pidfd_send_signal, file, signal.SIGTERM)
    with takes(0.1):
        equal(select.select([file], [], [], 5)[0], [file])
    equal([os.waitid(os.P_PIDFD, file, os.WEXITED).si_status, error_of(signal.pidfd_send_signal, file, 0)], [signal.SIGTERM, 'ESRCH'])


def test_a_pause_is_reported_ends_an_epoll_wait_and_runs_the_handler():
    def wait():
        poller = select.epoll()
        equal(call('epoll_pwait', poller.fileno(), words(0, 0), 1, 5000, 0, 8), 'EINTR')
        caught = catch(signal.SIGCONT)
        equal([call('nanosleep', timespec(5), 0), caught], ['EINTR', [signal.SIGCONT]])
        time.sleep(0.2)

    child = fork(wait)
    for _ in range(2):
        later(0.3, os.kill, child, signal.SIGSTOP)
        equal(os.WSTOPSIG(os.waitpid(child, os.WUNTRACED)[1]), signal.SIGSTOP)
        os.kill(child, signal.SIGCONT)
        equal(os.waitid(os.P_PID, child, os.WCONTINUED).si_code, os.CLD_CONTINUED)
    equal(status_of(child), 0)


def test_a_child_can_ask_for_a_signal_at_the_end_of_its_parent():
    for number in [signal.SIGTERM, signal.SIGKILL]:
        source, sink = os.pipe()
        fork(lambda: (fork(lambda: (libc.prctl(1, number), time.sleep(15))), time.sleep(0.3)))
        os.close(sink)
        with takes(0.3):
            equal(select.select([source], [], [], 10)[0], [source])


run(globals())
