"""Programs that crash, or take memory or room in their log: `ending_runs.py --call NAME ARGUMENT`."""
import mmap, subprocess
from bed import *

MB = 1 << 20


def children():
    """Only the third and the last child are servers that crash. Each has another signal."""
    def die(number, seconds=0):
        return lambda: (time.sleep(seconds), os.kill(os.getpid(), number))

    status_of(fork(die(signal.SIGILL)))
    status_of(fork(die(signal.SIGTERM, 1)))
    status_of(fork(die(signal.SIGBUS, 1)))
    slow = fork(lambda: time.sleep(9))
    time.sleep(1), os.kill(slow, signal.SIGABRT), status_of(slow)
    ask('execute', 'n1', {'file': '/bin/sh', 'args': ['-c', 'sh -c "sleep 1; kill -FPE \\$\\$"; :'], 'env': {}}, 0)
    time.sleep(2)
    status_of(fork(lambda: ctypes.string_at(0)))


def take(way):
    """Takes 160 MB."""
    if way == 'slowly':
        kept = [(b'x' * MB, time.sleep(0.01), say(count)) for count in range(160)]
    if way == 'briefly':
        len(b'x' * (160 * MB))
    if way == 'shared':
        kept = mmap.mmap(-1, 160 * MB)
        kept[::4096] = bytes(160 * 256)
    if way == 'file':
        with open('/dev/shm/file', 'wb') as file:
            os.posix_fallocate(file.fileno(), 0, 160 * MB)
    if way == 'children':
        for _ in range(4):
            fork(lambda: (b'x' * (40 * MB), time.sleep(9)))
    time.sleep(1)


def spare():
    """Stays below 100 MB, although it reserves, shares, maps and frees more. Says what it is told."""
    reserved, kept = mmap.mmap(-1, 1 << 30, mmap.MAP_PRIVATE), b'x' * (40 * MB)
    for pid in [fork(lambda: time.sleep(1)) for _ in range(4)]:
        status_of(pid)
    with open('data/file', 'w+b') as file:
        file.truncate(120 * MB)
        mapped = mmap.mmap(file.fileno(), 0, prot=mmap.PROT_READ)
        len(mapped[::4096])
    for _ in range(8):
        len(b'x' * (35 * MB)), time.sleep(0.1)
    os.remove('data/file')
    told = [os.sysconf('SC_PHYS_PAGES') * 4096, int(text_of('/proc/meminfo').split()[1]) * 1024, int(text_of('/sys/fs/cgroup/memory.max'))]
    say(*[count // MB for count in told])


def chatter(word):
    """Prints one line of 24 MB, and keeps the number of megabytes that its output has in memory."""
    for _ in range(24):
        os.write(1, (word.encode() + b'.' * 99_989) * 10), time.sleep(0.01)
    with open('data/held', 'w') as file:
        file.write(str(os.fstat(1).st_blocks * 512 // MB))


def each(*commands):
    for command in commands:
        ended = subprocess.run(command.split(), capture_output=True, text=True)
        say(json.dumps([ended.returncode, ended.stderr]))


run(globals())
