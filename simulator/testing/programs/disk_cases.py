"""The disk: power failures, troubles, and faults at system calls."""
import fcntl, itertools, mmap, random, select, shutil, struct
from bed import *


def put(path, data, flags=0, syncs=False):
    file = os.open(path, os.O_WRONLY | os.O_CREAT | flags, 0o755)
    try:
        os.write(file, data)
        if syncs:
            os.fsync(file)
    finally:
        os.close(file)


def contents(folder='data'):
    found = {}
    for entry in os.scandir(folder):
        if not entry.is_symlink():
            found[entry.name] = contents(entry.path) if entry.is_dir() else text_of(entry.path)
    return found


def data_of(node):
    return ask('read', f'/run/ballotproof/run/nodes/{node}/data')


def reset(**files):
    for entry in os.scandir('data'):
        shutil.rmtree(entry) if entry.is_dir(follow_symlinks=False) else os.unlink(entry)
    for name, text in files.items():
        put(f'data/{name}', text.encode())
    os.sync()


def after_power(keeps_names=False):
    assert ask('losePower', 'n1', keeps_names)
    return contents()


def outcomes(change, keeps_names=False, tries=11, **files):
    """The different contents that power failures leave after the change. Eleven in a row have every kind of loss."""
    found = []
    for _ in range(tries):
        reset(**files)
        change()
        left = after_power(keeps_names)
        if left not in found:
            found.append(left)
            yield left


def texts(change, old, tries=11):
    """The same for one file. `change` gets a descriptor."""

    def change_file():
        with open('data/a', 'r+b') as file:
            change(file.fileno())

    return (left['a'] for left in outcomes(change_file, tries=tries, a=old))


def occur(wanted, found):
    """It stops as soon as all have occurred."""
    for one in found:
        wanted = wanted - {one}
        if not wanted:
            return
    raise AssertionError(f'{wanted} did not occur')


def runs(text):
    """`aab` is `ab`, and a zero is `0`."""
    return ''.join(letter for letter, _ in itertools.groupby(text.replace('\0', '0')))


@simulated
def test_power_can_lose_appends_overwrites_truncations_and_names():
    def change():
        put('data/a', b'more', os.O_APPEND)
        put('data/b', b'NE')
        put('data/c', b'x', os.O_TRUNC)
        os.mkdir('data/folder')
        os.rename('data/d', 'data/folder/d')
        equal(call('renameat2', -100, b'data/a', -100, b'data/folder', 2), 0)  # RENAME_EXCHANGE
        os.unlink('data/e')
        put('data/e', b'new')

    before = {name: f'old {name}' for name in 'abcde'}
    assert before in outcomes(change, **before)


@simulated
def test_power_can_tear_an_append_or_leave_zeros():
    occur({'o', 'on', 'on0', 'o0n'}, map(runs, texts(lambda file: os.pwrite(file, b'n' * 9000, 3), 'ooo', 300)))


@simulated
def test_power_can_leave_any_version_of_a_sector():
    occur({'aa', 'bb', 'cc'}, texts(lambda file: [os.pwrite(file, new, 0) for new in [b'bb', b'cc']], 'aa', 300))


@simulated
def test_power_can_keep_a_later_page_without_an_earlier_one():
    def mapped(file, protection=mmap.PROT_WRITE):
        address = call('mmap', 0, 8192, protection, mmap.MAP_SHARED, file, 0)
        if protection != mmap.PROT_WRITE:
            equal(call('mprotect', address, 8192, mmap.PROT_WRITE), 0)
        ctypes.memset(address, ord('n'), 8192)
        call('munmap', address, 8192)

    for write in [lambda file: os.write(file, b'n' * 8192), mapped, lambda file: mapped(file, mmap.PROT_READ)]:
        occur({'o', 'on'}, map(runs, texts(write, 'o' * 8192)))


@simulated
def test_a_failed_call_changes_nothing():
    def fail(file):
        reader = os.open('data/a', os.O_RDONLY)
        errors = [
            error_of(os.open, 'data/a', os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_TRUNC),
            error_of(os.open, 'data/a', os.O_WRONLY | os.O_DIRECTORY | os.O_TRUNC),
            error_of(os.ftruncate, reader, 0),
            error_of(os.truncate, 'data/a/', 0),
            error_of(os.posix_fallocate, reader, 0, 100),
            error_of(os.rmdir, 'data/a'),
            call('pwrite64', file, 0, 100, 3),
        ]
        equal(errors, ['EEXIST', 'ENOTDIR', 'EINVAL', 'ENOTDIR', 'EBADF', 'ENOTDIR', 'EFAULT'])
        os.fsync(os.open('data', os.O_RDONLY))

    equal(list(texts(fail, 'old')), ['old'])


@simulated
def test_a_sync_covers_only_what_was_written_before_it():
    def change(file):
        os.pwrite(file, b'b', 0)
        first = thread(os.fsync, file)
        time.sleep(0.01)
        os.pwrite(file, b'c', 0)
        first.join()

    ask('setDiskTrouble', 'n1', 'slow')
    left = set(texts(change, 'a'))
    ask('setDiskTrouble', 'n1', None)
    equal(left - {'c'}, {'b'})


@simulated
def test_a_sync_covers_only_its_range():
    def mapped(file):
        with mmap.mmap(file, 0) as memory:
            memory[4096:] = b'n'
            memory.flush(4096, 1)

    for write in [
        lambda file: os.pwrite(os.open('data/a', os.O_WRONLY | os.O_DSYNC), b'n', 4096),
        lambda file: os.pwrite(os.open('data/a', os.O_WRONLY | os.O_SYNC), b'n', 4096),
        lambda file: os.pwritev(file, [b'n'], 4096, os.RWF_DSYNC),
        mapped,
    ]:
        left = texts(lambda file: (os.pwrite(file, b'n', 0), write(file)), 'o' * 4097)
        equal({runs(text) for text in left} - {'non'}, {'on'})


@simulated
def test_some_syncs_make_nothing_durable():
    def failing(file):
        ask('arm', 'n1', [rule('sync', 'EIO')])
        equal(error_of(os.fsync, file), 'EIO')
        ask('disarm', 'n1')

    def without_waiting(file):
        with mmap.mmap(file, 0) as memory:
            equal(call('msync', ctypes.addressof(ctypes.c_char.from_buffer(memory)), 3, 1), 0)  # MS_ASYNC

    for sync in [lambda file: call('sync_file_range', file, 0, 0, 7), lambda _: call('syncfs', os.open('/dev/shm', os.O_RDONLY)), without_waiting, failing]:
        assert 'old' in texts(lambda file: (os.write(file, b'new'), sync(file)), 'old')


@simulated
def test_the_data_sync_of_an_overwrite_does_not_write_names():
    def change(data):
        os.rename('data/b', 'data/c')
        put('data/a', data, os.O_DSYNC)

    assert {'a': 'new', 'b': ''} in outcomes(lambda: change(b'new'), a='old', b='')
    equal(list(outcomes(lambda: change(b'longer'), a='old', b='')), [{'a': 'longer', 'c': ''}])


@simulated
def test_a_rename_before_the_sync_can_leave_an_empty_file():
    def replace(syncs):
        put('data/next', b'new', syncs=syncs)
        os.rename('data/next', 'data/values')

    assert {'values': ''} in outcomes(lambda: replace(False), True, values='old')
    equal(list(outcomes(lambda: replace(True), True, values='old')), [{'values': 'new'}])


@simulated
def test_names_reach_the_disk_by_themselves():
    left = list(outcomes(lambda: (put('data/a', b'new'), time.sleep(6))))
    assert {'a': ''} in left and {} not in left, left


@simulated
def test_every_way_to_sync_keeps_the_data():
    def mapped(sync):
        with open('data/a', 'w+b') as file:
            os.posix_fallocate(file.fileno(), 0, 3)
            memory = mmap.mmap(file.fileno(), 3)
            memory[:] = b'new'
            sync(memory, file)

    for write in [
        lambda: put('data/a', b'new', os.O_DSYNC),
        lambda: put('data/a', b'new', os.O_SYNC),
        lambda: (put('data/a', b'new'), os.fdatasync(os.open('data/a', os.O_RDONLY))),
        lambda: (put('data/a', b'new'), os.sync()),
        lambda: (put('data/a', b'new'), call('syncfs', os.open('data', os.O_RDONLY))),
        lambda: mapped(lambda memory, _: memory.flush()),
        lambda: mapped(lambda _, file: os.fsync(file)),
    ]:
        equal(list(outcomes(write, tries=3)), [{'a': 'new'}])


@simulated
def test_a_large_mapped_file_with_holes_keeps_its_synced_pages():
    reset()
    places = [*range(0, 400_000, 3000), 2**32 - 1]
    with open('data/a', 'w+b') as file:
        file.truncate(2**32)
        memory = mmap.mmap(file.fileno(), 0)

    def left():
        for value in b'on':
            memory.flush()
            for at in places:
                memory[at] = value
        ask('losePower', 'n1', False)
        return bytes(memory[at] for at in places)

    found = {runs(left().decode()) for _ in range(12)}
    assert 'o' in found and '0' not in ''.join(found), found


def write_mapped_in_child():
    with open('data/a', 'r+b') as file:
        memory = mmap.mmap(file.fileno(), 0)
    fork(lambda: (time.sleep(0.2), memory.write(b'new')))


@simulated
def test_a_mapping_outlives_the_process_that_made_it():
    def left():
        start('n2', reset_one)
        time.sleep(0.5)
        start('n2', write_mapped_in_child)
        time.sleep(1)
        equal(data_of('n2'), {'a': 'new'})
        ask('losePower', 'n2', False)
        return data_of('n2')

    assert any(left() == {'a': 'old'} for _ in range(12))


def reset_one():
    reset(a='old')


@simulated
def test_links_lead_to_the_same_disk():
    def change():
        os.mkdir('data/real')
        os.symlink(os.path.abspath('data/real'), 'data/inner')
        os.symlink('b', 'data/alias')
        os.symlink('new', 'data/dangling')
        put('data/real/c', b'old', syncs=True)
        os.rename('data/a', 'data/moved')
        os.unlink('outer/moved')
        os.unlink('data/inner/c')
        put('data/b', b'more', os.O_APPEND)
        put('data/alias', b'', os.O_TRUNC)
        put('data/dangling', b'')

    os.symlink('data', 'outer')
    assert {'a': 'old', 'b': 'old', 'real': {'c': 'old'}} in outcomes(change, a='old', b='old')


@simulated
def test_the_records_of_the_supervisor_do_not_show():
    reset(a='old')
    equal([error_of(os.mkdir, 'data/a'), os.stat('data/a').st_nlink], ['EEXIST', 1])
    put('data/script', b'#!/bin/sh\nexit 4\n')
    equal(status_of(os.posix_spawn('data/script', ['script'], {})), 4)


@simulated
def test_a_new_name_changes_the_time_of_its_folder():
    for change in [lambda: put('data/fresh', b''), lambda: os.unlink('data/fresh')]:
        before = os.stat('data').st_mtime
        time.sleep(1)
        change()
        assert os.stat('data').st_mtime > before


@simulated
def test_a_direct_write_must_be_aligned():
    file = os.open('data/direct', os.O_WRONLY | os.O_CREAT)
    if error_of(fcntl.fcntl, file, fcntl.F_SETFL, os.O_DIRECT) is None:  # before Linux 6.6, a file in memory refuses the flag
        equal([error_of(os.pwrite, file, mmap.mmap(-1, 512), at) for at in [1, 512]], ['EINVAL', None])


def change_at_random(rng):
    path, other = (f'data/{name}' for name in rng.choices('abc', k=2))
    at, data = rng.choice([0, 4095, 4096, rng.randrange(13000)]), rng.choice('uvwxyz').encode() * rng.randrange(1, 6000)
    if not os.path.exists(path):
        return put(path, b'')
    with open(path, 'r+b', buffering=0) as file:
        rng.choice(
            [
                lambda: os.pwrite(file.fileno(), data, at),
                lambda: (file.seek(at), os.writev(file.fileno(), [data[:9], data[9:]])),
                lambda: put(path, data, os.O_APPEND),
                lambda: os.truncate(path, at) if at > 0 else put(path, b'', os.O_TRUNC),
                lambda: call('fallocate', file.fileno(), rng.choice([0, 3]), at, len(data)),
                lambda: os.rename(path, other),
                lambda: error_of(os.link, path, other),
                lambda: os.unlink(path),
            ]
        )()


@simulated
def test_power_leaves_earlier_names_and_earlier_sectors():
    """The rules in full are tested without a kernel, in page-cache.property.test.ts."""
    reset()
    rng = random.Random(os.urandom(8))
    state = lambda: {entry.name: (entry.inode(), text_of(entry)) for entry in os.scandir('data')}
    names = lambda files: {name: inode for name, (inode, _) in files.items()}
    total_losses = 0
    for _ in range(60):
        states = [state(), *((change_at_random(rng), state())[1] for _ in range(rng.randrange(4, 12)))]
        after_power()
        left = state()
        assert names(left) in map(names, states)
        for inode, text in left.values():
            versions = [old.ljust(len(text), '\0')[: len(text)] for files in states for same, old in files.values() if same == inode]
            assert all(text[at : at + 512] in [old[at : at + 512] for old in versions] for at in range(0, len(text), 512))
        total_losses += left == states[0]
    assert 18 <= total_losses <= 42, total_losses


@simulated
def test_a_full_disk_has_room_only_in_written_and_reserved_blocks():
    reset()
    file = os.open('data/a', os.O_WRONLY | os.O_CREAT)
    os.ftruncate(file, 4096)
    equal([call('fallocate', file, mode, at, 4096) for mode, at in [(0, 4096), (1, 8192), (1, 16384)]], [0] * 3)
    ask('setDiskTrouble', 'n1', 'full')
    results = [call('pwrite64', file, b'x' * 100, 100, at) for at in [0, 4096, 8192, 12278, 12288]]
    results += [call('fallocate', file, 1, at, 100) for at in [16384, 20480]]
    os.ftruncate(file, 0)
    results.append(error_of(os.pwrite, file, b'x', 4096))
    ask('setDiskTrouble', 'n1', None)
    equal(results, ['ENOSPC', 100, 100, 10, 'ENOSPC', 0, 'ENOSPC', 'ENOSPC'])


@simulated
def test_a_disk_can_be_full_slow_or_broken():
    reset(a='old')
    file = os.open('data/a', os.O_WRONLY)
    attempts = lambda: [error_of(os.pwrite, file, b'x', 0), error_of(os.pwrite, file, b'x', 3), error_of(os.fsync, file)]
    for trouble, errors in [('full', [None, 'ENOSPC', None]), ('broken', ['EIO'] * 3)]:
        ask('setDiskTrouble', 'n1', trouble)
        equal([attempts(), error_of(put, 'beside', b'x')], [errors, None])
    for trouble, least, most in [('slow', 0.05, 5), (None, 0.00001, 0.02)]:
        ask('setDiskTrouble', 'n1', trouble)
        begin = time.monotonic()
        equal(attempts(), [None] * 3)
        assert least < time.monotonic() - begin < most


def rule(kind, outcome, nth=1, delay_ms=0, files=None):
    return {'call': kind, 'outcome': outcome, 'nth': nth, 'delayMs': delay_ms, 'files': files}


@simulated
def test_a_rule_fails_the_calls_of_its_files_from_the_nth_on():
    reset()
    ask('arm', 'n1', [rule('write', 'ENOSPC', 2, files='*.wal'), rule('sync', 'EIO')])
    equal([error_of(put, f'data/{name}', b'x', os.O_APPEND) for name in ['a.wal', 'b', 'a.wal', 'a.wal']], [None, None, 'ENOSPC', 'ENOSPC'])
    equal(error_of(put, 'data/b', b'y', 0, True), 'EIO')
    ask('disarm', 'n1')
    equal([(hits['count'], hits['first']['path']) for hits in ask('hits', 'n1')], [(2, 'data/a.wal'), (1, 'data/b')])
    equal(contents(), {'a.wal': 'x', 'b': 'y'})


@simulated
def test_a_delay_holds_one_thread_until_its_end_or_the_disarm():
    reset()
    ask('arm', 'n1', [rule('write', 'run', delay_ms=3000)])
    with takes(3):
        writer = thread(put, 'data/a', b'x')
        time.sleep(1)
        equal(contents(), {'a': ''})
        writer.join()
    with takes(1, 0.2):
        later(1, ask, 'disarm', 'n1')
        put('data/a', b'y')
    equal(contents(), {'a': 'y'})


@simulated
def test_a_copy_inside_the_kernel_can_be_lost():
    def copy(file):
        put('data/source', b'new')
        equal(os.copy_file_range(os.open('data/source', os.O_RDONLY), file, 1 << 40), 3)

    occur({'old', 'new'}, texts(copy, 'old', tries=40))


class Aio:
    """A context of the kernel's asynchronous I/O. Each request signals `done`."""

    READ, WRITE, SYNC, WRITE_SPANS = 0, 1, 2, 8

    def __init__(self):
        self.context, self.done = words(0), os.eventfd(0)
        equal(call('io_setup', 8, self.context), 0)

    def submit(self, opcode, file, buffer=None, size=0, offset=0, flags=0):
        address = 0 if buffer is None else ctypes.addressof(buffer)
        self.kept = buffer, ctypes.create_string_buffer(struct.pack('QIIHhIQQqQII', 77, 0, flags, opcode, 0, file, address, size, offset, 0, 1, self.done))
        return call('io_submit', self.context[0], 1, words(ctypes.addressof(self.kept[1])))

    def result(self, seconds=10):
        event = words(0, 0, 0, 0)
        if call('io_getevents', self.context[0], 1, 1, event, timespec(seconds)) == 1:
            equal([event[0], event[1], os.eventfd_read(self.done)], [77, ctypes.addressof(self.kept[1]), 1])
            return errno.errorcode[-event[2]] if event[2] < 0 else event[2]

    def write(self, file, data, flags=0):
        equal(self.submit(Aio.WRITE, file, ctypes.create_string_buffer(data), len(data), 0, flags), 1)
        return self.result()


def test_asynchronous_requests_read_write_and_signal_their_eventfd():
    aio, file, text = Aio(), os.memfd_create('aio'), ctypes.create_string_buffer(b'abcdef')
    with takes(0.1):
        equal(aio.result(0.1), None)
    equal(aio.submit(Aio.WRITE_SPANS, file, words(ctypes.addressof(text) + 4, 2, ctypes.addressof(text), 1), 2, 1), 1)
    equal([select.select([aio.done], [], [], 5)[0], aio.result()], [[aio.done], 3])
    equal([aio.submit(Aio.READ, file, text, 6), aio.result(), text.raw], [1, 4, b'\0efaef\0'])
    equal([aio.submit(Aio.SYNC, 999), call('io_destroy', aio.context[0]), aio.submit(Aio.SYNC, file)], ['EBADF', 0, 'EINVAL'])


@simulated
def test_an_asynchronous_write_is_durable_only_with_a_sync():
    aio = Aio()
    assert 'old' in texts(lambda file: aio.write(file, b'new'), 'old')
    equal(set(texts(lambda file: aio.write(file, b'new', os.RWF_DSYNC | os.RWF_NOWAIT), 'old')), {'new'})
    equal(set(texts(lambda file: (aio.write(file, b'new'), aio.submit(Aio.SYNC, file), aio.result()), 'old')), {'new'})


@simulated
def test_faults_hit_an_asynchronous_write_and_not_its_thread():
    reset(a='old')
    aio, file = Aio(), os.open('data/a', os.O_RDWR | os.O_DSYNC)
    for trouble, result in [('full', 4096), ('broken', 'EIO')]:
        ask('setDiskTrouble', 'n1', trouble)
        equal(aio.write(file, bytes(8192)), result)
    os.ftruncate(file, 3)
    ask('setDiskTrouble', 'n1', None)
    ask('arm', 'n1', [rule('sync', 'EIO', delay_ms=3000)])
    with takes(3):
        with takes(0):
            aio.submit(Aio.WRITE, file, words(0), 8)
        equal(aio.result(), 'EIO')
    with takes(1, 0.2):
        later(1, ask, 'disarm', 'n1')
        equal(aio.write(file, b'new'), 3)
    equal([ask('hits', 'n1')[0]['first']['path'], contents()], ['data/a', {'a': 'new'}])


def store():
    reset()
    later(2, put, 'data/other thread', b'')
    time.sleep(1)
    put('data/next', b'new', syncs=True)
    os.rename('data/next', 'data/values')
    put('data/went on', b'')


@simulated
def test_a_node_halts_just_before_or_after_a_call():
    for kind, outcome, keeps_names, left in [
        ('write', 'halt-before', True, {'next': ''}),
        ('sync', 'halt-after', False, {'next': 'new'}),
        ('rename', 'halt-before', True, {'next': 'new'}),
        ('rename', 'halt-after', True, {'values': 'new'}),
    ]:
        start('n2', store)
        time.sleep(0.5)
        ask('arm', 'n2', [rule(kind, outcome)])
        time.sleep(2.5)
        ask('disarm', 'n2')
        time.sleep(0.5)
        equal(ask('hits', 'n2')[0]['count'], 1)
        ask('signal', 'n2', 'SIGKILL')
        ask('losePower', 'n2', keeps_names)
        equal((kind, outcome, data_of('n2')), (kind, outcome, left))


run(globals())
