"""Semaphores, message queues and locks that processes share."""
import contextlib, mmap, struct
from bed import *

REMOVE, NOWAIT, UNDO = 0, 0o4000, 0x1000


@contextlib.contextmanager
def semaphore():
    made = call('semget', 0, 1, 0o600)
    try:
        yield made
    finally:
        call('semctl', made, 0, REMOVE)


def change(made, by, flags=0, timeout=0):
    return call('semtimedop', made, struct.pack('Hhh', 0, by, flags), 1, timeout)


def soon(act, *arguments):
    return fork(lambda: (time.sleep(0.1), act(*arguments)))


def test_semop_waits_for_a_change_a_timeout_a_signal_or_the_removal():
    signal.signal(signal.SIGUSR1, lambda *_: None)
    with semaphore() as made:
        equal(change(made, -1, NOWAIT), 'EAGAIN')
        with takes(0.2):
            soon(call, 'semctl', made, 0, 16, 1)  # SETVAL, which is not enough
            equal(change(made, -2, 0, timespec(0.2)), 'EAGAIN')
        ends = [(change, made, 1), (os.kill, os.getpid(), signal.SIGUSR1), (call, 'semctl', made, 0, REMOVE)]
        for end, result in zip(ends, [0, 'EINTR', 'EIDRM']):
            with takes(0.1, 0.005):
                soon(*end)
                equal(change(made, -2), result)


def test_the_end_of_a_process_undoes_its_semop():
    with semaphore() as made:
        source, sink = os.pipe()
        with takes(0.2):
            fork(lambda: (change(made, 1, UNDO), os.write(sink, b'x'), time.sleep(0.2)))
            os.read(source, 1)
            equal(change(made, 0), 0)
        status = words(*[0] * 13)
        call('semctl', made, 0, 2, status)
        near(status[6], time.time(), 20)


def test_a_message_queue_waits_for_its_type_and_for_room():
    queue, message = call('msgget', 0, 0o600), words(*[0] * 1025)
    try:
        with takes(0.2):
            soon(lambda: (call('msgsnd', queue, words(1, 11), 8, 0), time.sleep(0.1), call('msgsnd', queue, words(2, 22), 8, 0)))
            equal([call('msgrcv', queue, message, 8, 2, 0), message[1]], [8, 22])
        while call('msgsnd', queue, message, 8192, NOWAIT) == 0:
            pass
        with takes(0.1):
            soon(call, 'msgrcv', queue, message, 8192, 2, 0)
            equal(call('msgsnd', queue, message, 8192, 0), 0)
    finally:
        call('msgctl', queue, REMOVE, 0)


def test_a_posix_queue_waits_for_a_message_or_a_time():
    name, message = f'case-{os.getpid()}'.encode(), words(0)
    queue = call('mq_open', name, os.O_CREAT | os.O_RDWR, 0o600, words(0, 1, 8, *[0] * 5))
    call('mq_unlink', name)
    with takes(0.2):
        equal(call('mq_timedreceive', queue, message, 8, 0, timespec(time.time() + 0.1)), 'ETIMEDOUT')
        soon(call, 'mq_timedsend', queue, words(5), 8, 0, 0)
        equal([call('mq_timedreceive', queue, message, 8, 0, 0), message[0]], [8, 5])


def shared():
    return ctypes.byref(ctypes.c_char.from_buffer(mmap.mmap(-1, 4096)))


def test_posix_semaphores_work_in_each_kind_of_shared_memory():
    libc.shmat.restype = libc.sem_open.restype = ctypes.c_void_p
    segment, name = call('shmget', 0, 4096, 0o600), f'/case-{os.getpid()}'.encode()
    places = [shared(), ctypes.c_void_p(libc.shmat(segment, None, 0)), ctypes.c_void_p(libc.sem_open(name, os.O_CREAT, 0o600, 0))]
    call('shmctl', segment, REMOVE, 0), libc.sem_unlink(name)
    for place in places:
        libc.sem_init(place, 1, 0)
        with takes(0.1, 0.005):
            soon(libc.sem_post, place)
            equal(libc.sem_wait(place), 0)


def test_a_robust_lock_passes_on_when_its_owner_dies():
    lock, attributes, (source, sink) = shared(), words(0), os.pipe()
    libc.pthread_mutexattr_setpshared(attributes, 1), libc.pthread_mutexattr_setrobust(attributes, 1)
    libc.pthread_mutex_init(lock, attributes)
    with takes(0.2):
        fork(lambda: (libc.pthread_mutex_lock(lock), os.write(sink, b'x'), time.sleep(0.2)))
        os.read(source, 1)
        equal(libc.pthread_mutex_lock(lock), errno.EOWNERDEAD)


def test_a_lock_with_priority_inheritance_passes_from_thread_to_thread():
    lock, attributes = words(*[0] * 5), words(0)
    libc.pthread_mutexattr_setprotocol(attributes, 1)
    equal(libc.pthread_mutex_init(lock, attributes), 0)
    hold = lambda: (equal(libc.pthread_mutex_lock(lock), 0), time.sleep(0.1), equal(libc.pthread_mutex_unlock(lock), 0))
    with takes(0.3):
        for holder in [thread(hold) for _ in range(3)]:
            holder.join()


def test_a_futex_can_change_a_second_word_and_wake_its_waiter():
    first, second = words(0), words(0)
    later(0.1, call, 'futex', first, 128 + 5, 1, 1, second, 1 << 28 | 3 << 12)  # add 3, and wake if it was 0
    with takes(0.1):
        call('futex', second, 128, 0, timespec(5))
    equal(second[0], 3)


run(globals())
