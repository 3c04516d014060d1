"""Threads and futexes."""
import mmap
import select
from bed import *

WAIT, WAKE, REQUEUE, WAIT_BITSET, WAKE_BITSET, PRIVATE = 0, 1, 4, 9, 10, 128


def waiters(word, count, operation=WAIT, bits=0):
    """Returns the list to which the threads add their results."""
    results = []
    for _ in range(count):
        thread(lambda: results.append(call('futex', word, operation | PRIVATE, 0, 0, 0, bits)))
    time.sleep(0.1)
    return results


def settled(results):
    time.sleep(0.1)
    return results


def test_a_wait_needs_the_expected_value_and_can_time_out():
    equal(call('futex', words(1), WAIT | PRIVATE, 0, 0), 'EAGAIN')
    word = words(0)
    with takes(0.2):
        equal(call('futex', word, WAIT | PRIVATE, 0, timespec(0.2)), 'ETIMEDOUT')
    equal(call('futex', word, WAKE | PRIVATE, 1), 0)


def test_a_wake_releases_as_many_as_it_names():
    word = words(0)
    results = waiters(word, 3)
    equal(call('futex', word, WAKE | PRIVATE, 2), 2)
    equal(settled(results), [0, 0])
    equal(call('futex', word, WAKE | PRIVATE, 2**31 - 1), 1)
    equal(settled(results), [0, 0, 0])


def test_a_wake_with_bits_releases_only_waiters_that_share_one():
    word = words(0)
    low, high = waiters(word, 2, WAIT_BITSET, 1), waiters(word, 1, WAIT_BITSET, 6)
    equal(call('futex', word, WAKE_BITSET | PRIVATE, 9, 0, 0, 2), 1)
    equal((settled(low), high), ([], [0]))
    equal(call('futex', word, WAKE | PRIVATE, 9), 2)


def test_a_requeue_moves_waiters():
    first, second = words(0), words(0)
    results = waiters(first, 4)
    equal(call('futex', first, REQUEUE | PRIVATE, 1, 2, second, 7), 'EAGAIN')
    equal(call('futex', first, REQUEUE | PRIVATE, 1, 2, second, 0), 3)
    equal(settled(results), [0])
    equal([call('futex', word, WAKE | PRIVATE, 9) for word in [first, second]], [1, 2])


def test_processes_share_a_futex_in_shared_memory():
    word = ctypes.byref(ctypes.c_int.from_buffer(mmap.mmap(-1, 4096), 64))
    killed, woken = (fork(lambda: equal(call('futex', word, WAIT, 0, 0), 0)) for _ in range(2))
    time.sleep(0.2)
    os.kill(killed, signal.SIGKILL)
    status_of(killed)
    equal(call('futex', word, WAKE, 9), 1)
    equal(status_of(woken), 0)


def test_a_fork_does_not_share_a_futex_in_private_memory():
    word = words(0)
    child = fork(lambda: equal(call('futex', word, WAIT, 0, timespec(0.3)), 'ETIMEDOUT'))
    time.sleep(0.1)
    equal(call('futex', word, WAKE, 9), 0)
    equal(status_of(child), 0)


def test_a_lock_excludes_other_threads():
    lock, total = threading.Lock(), [0]

    def add():
        for _ in range(20):
            with lock:
                seen = total[0]
                os.sched_yield()
                total[0] = seen + 1

    for one in [thread(add) for _ in range(4)]:
        one.join()
    equal(total, [80])


def test_a_join_waits_for_the_end_of_the_thread():
    handle, result = words(0), words(0)
    body = ctypes.CFUNCTYPE(ctypes.c_long, ctypes.c_void_p)(lambda _: time.sleep(0.2) or 7)
    with takes(0.2):
        libc.pthread_create(handle, None, body, None)
        equal(libc.pthread_join(ctypes.c_long(handle[0]), result), 0)
    equal(result[0], 7)


def test_the_process_outlives_its_main_thread():
    with takes(0.2):
        equal(status_of(fork(lambda: (later(0.2, os._exit, 5), call('exit', 0)))), 5)
        equal(status_of(fork(lambda: (later(0.01, call, 'exit', 0), call('exit', 0)))), 0)


def test_a_signal_ends_a_process_without_a_main_thread():
    child = fork(lambda: (thread(time.sleep, 10), call('exit', 0)))
    time.sleep(0.2)
    with takes(0):
        os.kill(child, signal.SIGTERM)
        equal(status_of(child), -signal.SIGTERM)


def test_any_thread_can_end_all():
    def crowd():
        for _ in range(5):
            thread(time.sleep, 10)
        later(0.1, os._exit, 3)
        time.sleep(10)

    with takes(0.1):
        equal(status_of(fork(crowd)), 3)


@simulated
def test_a_long_busy_wait_is_preempted():
    source, byte = os.pipe2(os.O_NONBLOCK)[0], words(0)
    for look in [time.monotonic, os.sched_yield, lambda: libc.read(source, byte, 1)]:
        ended = []
        later(1.5, ended.append, True)
        with takes(1.5):
            while not ended:
                look()


@simulated
def test_a_loop_of_polls_waits_for_its_descriptor():
    (source, sink), rounds = os.pipe(), 0
    later(2, os.write, sink, b'x')
    began = time.monotonic()
    while not select.select([source], [], [], 0)[0]:
        rounds += 1
    near(time.monotonic() - began, 2, 0.002)
    near(rounds, 1500, 100)


def test_a_thread_that_spins_on_a_word_lets_the_others_run():
    # It counts its rounds while it holds a lock: inc [rdi+8]; lock add qword [rdi+16],3; pause; dec [rdi+8]; cmp [rdi],0; je 0; ret
    # On arm64: mov w1,1; str w1,[x0,8]; add x2,x0,16; mov x3,3; stadd x3,[x2]; yield; str wzr,[x0,8]; ldr w3,[x0]; cbz w3,0; ret
    arm64 = '21008052' '010800b9' '02400091' '630080d2' '5f0023f8' '3f2003d5' '1f0800b9' '030040b9' '03ffff34' 'c0035fd6'
    spin, shared = machine_code('ff4708' 'f04883471003' 'f390' 'ff4f08' '833f00' '74ed' 'c3', arm64), words(0, 0, 0)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTRAP])

    def release():
        while shared[1] != 0:
            time.sleep(0.001)
        shared[0] = 1

    later(0.05, release)
    spin(shared)
    say(time.monotonic_ns(), shared[2])  # a second run has to print the same
    equal(signal.pthread_sigmask(signal.SIG_BLOCK, []), {signal.SIGTRAP})


@simulated
def test_a_loop_that_reads_its_counter_is_not_preempted():
    # On x86-64 the registers are the same in each round. On arm64 a loop can read its counter only through a register.
    rounds = choose(600_000_000, 100_000_000)
    for x86_64, arm64, start in [
        # sub qword [rdi],1; jz a; xor eax,eax; jmp 0; ret
        # ldr x1,[x0]; sub x1,x1,1; str x1,[x0]; cbz x1,18; mov x1,0; b 0; ret
        ('48832f01' '7404' '31c0' 'ebf6' 'c3', '010040f9' '210400d1' '010000f9' '610000b4' '010080d2' 'fbffff17' 'c0035fd6', rounds),
        # inc qword [rdi]; cmp qword [rdi],600000000; je 10; xor eax,eax; jmp 0; ret
        # mov x1,1; stadd x1,[x0]; ldp x1,x2,[x0]; cmp x1,x2; b.ne 0; ret
        ('48ff07' '48813f0046c323' '7404' '31c0' 'ebf0' 'c3', '210080d2' '1f0021f8' '010840a9' '3f0002eb' '81ffff54' 'c0035fd6', 0),
    ]:
        count, counter = machine_code(x86_64, arm64), words(start, rounds)
        with takes(0, 0.0005):
            count(counter)
        equal(counter[0], rounds - start)


run(globals())
