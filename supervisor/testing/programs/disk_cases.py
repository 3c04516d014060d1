"""The disk: power failures, troubles, and faults at system calls."""
import mmap, random, shutil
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


def reset(**files):
    for entry in os.scandir('data'):
        shutil.rmtree(entry) if entry.is_dir(follow_symlinks=False) else os.unlink(entry)
    for name, text in files.items():
        put(f'data/{name}', text.encode())
    os.sync()


def after_power(keeps_names=False):
    assert ask('losePower', 'n1', keeps_names)
    return contents()


@simulated
def test_power_loses_appends_overwrites_truncations_and_names():
    reset(a='old', b='old', c='old', d='old', e='old')
    before = contents()
    put('data/a', b'more', os.O_APPEND)
    put('data/b', b'NE')
    put('data/c', b'x', os.O_TRUNC)
    os.mkdir('data/folder')
    os.rename('data/d', 'data/folder/d')
    os.unlink('data/e')
    put('data/e', b'new')
    equal(after_power(), before)


@simulated
def test_a_rename_before_the_sync_can_leave_an_empty_file():
    for syncs, left in [(False, ''), (True, 'new')]:
        reset(values='old')
        put('data/next', b'new', syncs=syncs)
        os.rename('data/next', 'data/values')
        equal(after_power(keeps_names=True), {'values': left})


@simulated
def test_names_reach_the_disk_by_themselves():
    reset()
    put('data/a', b'new')
    time.sleep(60)
    equal(after_power(), {'a': ''})


@simulated
def test_every_way_to_sync_keeps_the_data():
    def mapped():
        with open('data/a', 'w+b') as file:
            os.posix_fallocate(file.fileno(), 0, 3)
            memory = mmap.mmap(file.fileno(), 3)
            memory[:] = b'new'
            memory.flush()

    for write in [
        lambda: put('data/a', b'new', os.O_DSYNC),
        lambda: put('data/a', b'new', os.O_SYNC),
        lambda: (put('data/a', b'new'), os.fdatasync(os.open('data/a', os.O_RDONLY))),
        lambda: (put('data/a', b'new'), os.sync()),
        mapped,
    ]:
        reset()
        write()
        equal(after_power(), {'a': 'new'})


@simulated
def test_links_lead_to_the_same_disk():
    reset(a='old', b='old')
    os.mkdir('data/real')
    os.symlink(os.path.abspath('data/real'), 'data/inner')
    os.symlink('data', 'outer')
    os.symlink('b', 'data/alias')
    put('data/real/c', b'old', syncs=True)
    before = contents()
    os.rename('data/a', 'data/moved')
    os.unlink('outer/moved')
    os.unlink('data/inner/c')
    put('data/b', b'more', os.O_APPEND)
    put('data/alias', b'', os.O_TRUNC)
    equal(after_power(), before)


@simulated
def test_the_records_of_the_supervisor_do_not_show():
    reset(a='old')
    equal([error_of(os.mkdir, 'data/a'), os.stat('data/a').st_nlink], ['EEXIST', 1])
    put('data/script', b'#!/bin/sh\nexit 4\n')
    equal(status_of(os.posix_spawn('data/script', ['script'], {})), 4)


class File:
    def __init__(self):
        self.now, self.synced, self.cut = bytearray(), b'', None


class Model:
    """Any sync writes all names and truncations, and the contents of one file."""

    def __init__(self):
        self.names, self.synced_names = {}, {}

    def commit(self):
        self.synced_names = dict(self.names)
        for file in self.names.values():
            file.synced, file.cut = file.synced[: file.cut], None

    def lose_power(self):
        self.names = dict(self.synced_names)
        for file in self.names.values():
            file.now, file.cut = bytearray(file.synced), None


def change_both(model, rng):
    name, other = rng.choices('abc', k=2)
    path, file = f'data/{name}', model.names.get(name)
    action = rng.choice(['write'] * 4 + ['append', 'truncate', 'sync', 'sync', 'rename', 'link', 'unlink']) if file else 'create'
    at, data = rng.choice([0, 4095, 4096, rng.randrange(13000)]), rng.choice('uvwxyz').encode() * rng.randrange(1, 6000)
    if action == 'create':
        put(path, b'')
        model.names[name] = File()
    elif action in ['write', 'append']:
        descriptor = os.open(path, os.O_WRONLY | (os.O_APPEND if action == 'append' else 0))
        os.pwrite(descriptor, data, at) if rng.random() < 0.5 else (os.lseek(descriptor, at, 0), os.writev(descriptor, [data[:9], data[9:]]))
        os.close(descriptor)
        at = len(file.now) if action == 'append' else at
        file.now = file.now.ljust(at, b'\0')
        file.now[at : at + len(data)] = data
    elif action == 'truncate':
        os.truncate(path, at) if at > 0 else put(path, b'', os.O_TRUNC)
        file.now, file.cut = file.now[:at].ljust(at, b'\0'), at if file.cut is None else min(at, file.cut)
    elif action == 'sync':
        put(path, b'', syncs=True)
        file.synced, file.cut = bytes(file.now), None
        model.commit()
    elif action == 'rename':
        os.rename(path, f'data/{other}')
        if model.names.get(other) is not file:
            model.names[other] = model.names.pop(name)
    elif action == 'link':
        error_of(os.link, path, f'data/{other}')
        model.names.setdefault(other, file)
    else:
        os.unlink(path)
        del model.names[name]
    return action, name, other, at, len(data)


@simulated
def test_random_changes_and_power_failures_agree_with_a_model():
    reset()
    model, rng = Model(), random.Random(os.urandom(8))
    for _ in range(150):
        steps = [change_both(model, rng) for _ in range(rng.randrange(16))]
        keeps_names = rng.random() < 0.3
        if keeps_names:
            model.commit()
        model.lose_power()
        assert after_power(keeps_names) == {name: file.now.decode() for name, file in model.names.items()}, (steps, keeps_names)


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
    equal([contents(), after_power(keeps_names=True)], [{'a.wal': 'x', 'b': 'y'}, {'a.wal': '', 'b': ''}])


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
        ('write', 'halt-after', True, {'next': ''}),
        ('sync', 'halt-before', False, {}),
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
        equal((kind, outcome, contents('../n2/data')), (kind, outcome, left))


run(globals())
