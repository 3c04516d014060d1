"""Prints what a program sees of a disk that fills, and of a write-back that fails. The output is the same in the simulator and on ext4.

On Linux it needs root and a mount namespace of its own, in which it mounts a small disk on `data`.
"""
import fcntl, struct, subprocess
from bed import *

BLOCK = 4096


class Simulated:
    def fill(self, free_blocks):
        ask('setDiskTrouble', 'n1', 'full')

    def break_under(self, file):
        ask('arm', 'n1', [{'call': 'sync', 'outcome': 'EIO', 'nth': 1, 'delayMs': 0, 'files': None}])

    def heal(self):
        ask('setDiskTrouble', 'n1', None)
        ask('disarm', 'n1')


class Ext4:
    """Its image lies in a small tmpfs. A block cannot be written if it is a hole there, and the tmpfs is full."""

    def __init__(self):
        script = """mkdir memory; mount -t tmpfs -o size=3m none memory; head -c 2M /dev/zero >memory/image
            mkfs.ext4 -q -b 4096 -m 0 -O ^has_journal -E nodiscard,lazy_itable_init=0 memory/image; fallocate -l 2M memory/image
            mount -o loop memory/image data"""
        subprocess.run(['sh', '-ec', script], check=True)

    def stuff(self, path):
        self.ballast = path
        with open(path, 'wb', buffering=0) as file:
            while error_of(file.write, bytes(BLOCK)) is None:
                pass

    def fill(self, free_blocks):
        self.stuff('data/ballast')
        os.sync()
        os.truncate(self.ballast, os.stat(self.ballast).st_size - free_blocks * BLOCK)

    def break_under(self, file):
        [block] = struct.unpack('i', fcntl.ioctl(file, 1, struct.pack('i', 0)))  # FIBMAP
        subprocess.run(['fallocate', '-p', '-o', str(block * BLOCK), '-l', str(BLOCK), 'memory/image'], check=True)
        self.stuff('memory/ballast')

    def heal(self):
        os.unlink(self.ballast)
        os.sync()


def outcome(act, *arguments):
    try:
        return act(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def large_write(name, write):
    text = bytes(at % 251 for at in range(100 * BLOCK + 7))
    file = os.open(f'data/{name}', os.O_RDWR | os.O_CREAT)
    disk.fill(free_blocks=80)  # ext4 may take up to 64 blocks at once
    taken = write(file, text, 0)
    say(name, 'takes whole blocks:', 0 < taken < len(text) and taken % BLOCK == 0, 'moves:', os.lseek(file, 0, os.SEEK_CUR) == taken)
    say(name, 'leaves the beginning:', os.pread(file, len(text), 0) == text[:taken], 'then:', outcome(write, file, text[taken:], taken))
    disk.heal()


def appends():
    file = os.open('data/log', os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    os.write(file, b'x' * 3000)
    disk.fill(free_blocks=0)
    say('appends:', *(outcome(os.write, file, b'x' * 700) for _ in range(3)))
    disk.heal()


def failed_write_back():
    opened = lambda flags=os.O_RDWR: os.open('data/page', flags)
    writer = opened(os.O_RDWR | os.O_CREAT)
    os.write(writer, b'a' * BLOCK)
    os.fsync(writer)
    reader, data_only, synchronous, inherited, original = opened(os.O_RDONLY), opened(), opened(os.O_RDWR | os.O_DSYNC), opened(), opened()
    other_file = os.open('data/log', os.O_RDONLY)
    # The loop device picks EIO or ENOSPC.
    fails = lambda act, *arguments: error_of(act, *arguments) is not None
    twice = lambda *call: [fails(*call), fails(*call)]
    go, ready = os.pipe(), os.pipe()

    def child():
        own = opened()
        os.write(ready[1], b'.')
        os.read(go[0], 1)
        say('a child, with its own and an inherited one:', twice(os.fsync, own), fails(os.fsync, inherited))

    pid = fork(child)
    os.read(ready[0], 1)
    disk.break_under(writer)
    os.pwrite(writer, b'b' * BLOCK, 0)
    say('the reader:', fails(os.fsync, reader))
    disk.heal()
    say('the reader again:', fails(os.fsync, reader))
    say('one that is opened later, and another file:', fails(os.fsync, opened()), fails(os.fsync, other_file))
    say('the writer:', twice(os.fsync, writer))
    say('fdatasync:', twice(os.fdatasync, data_only))
    say('a duplicate, and then its original:', fails(os.fsync, os.dup(original)), fails(os.fsync, original))
    os.write(go[1], b'.')
    equal(status_of(pid), 0)
    say('the parent of that child:', fails(os.fsync, inherited))
    say('a write with O_DSYNC:', twice(os.pwrite, synchronous, b'c', 0))


disk = Simulated() if IS_SIMULATED else Ext4()
large_write('write', lambda file, text, _: os.write(file, text))
large_write('pwrite', os.pwrite)
large_write('writev', lambda file, text, _: os.writev(file, [text[:10], text[10:]]))
large_write('pwritev', lambda file, text, at: os.pwritev(file, [text[:10], text[10:]], at, os.RWF_DSYNC))
appends()
failed_write_back()
