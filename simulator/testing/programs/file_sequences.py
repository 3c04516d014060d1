"""Random calls on the files in `data`, many of which fail. The output is the same on Linux and in the simulator."""
import mmap, random, shutil, stat, zlib
from bed import *

rng = random.Random(int(sys.argv[1]))
files = []


def name():
    return 'data/' + rng.choice(['a', 'a', 'a', 'b', 'b', 'c', 'd', 'd/a'])


def file():
    return rng.choice(files) if files and rng.random() < 0.95 else 999


def place():
    return rng.choice([0, 0, 1, 511, 4096, 8192, rng.randrange(13000), rng.randrange(13000), -1])


def data():
    return rng.choice('uvwxyz').encode() * rng.choice([0, 1, 30, 4096, rng.randrange(9000)])


def flags():
    chances = {os.O_CREAT: 0.7, os.O_EXCL: 0.2, os.O_TRUNC: 0.2, os.O_APPEND: 0.2, os.O_DSYNC: 0.1, os.O_SYNC: 0.1, os.O_NOFOLLOW: 0.1}
    chosen = rng.choice([os.O_RDONLY, os.O_WRONLY, os.O_RDWR, os.O_RDWR])
    for flag, chance in chances.items():
        chosen |= flag if rng.random() < chance else 0
    return chosen


def open_file(path, how):
    files.append(os.open(path, how, 0o644))
    if len(files) > 5:
        os.close(files.pop(0))


def is_regular(descriptor):
    """File systems differ in what they allow on a folder."""
    return descriptor == 999 or stat.S_ISREG(os.fstat(descriptor).st_mode)


def seek(descriptor, at):
    return is_regular(descriptor) and os.lseek(descriptor, at, os.SEEK_SET)


def send(target, source, at):
    return is_regular(source) and target != source and os.sendfile(target, source, abs(at), 100)


def status(target):
    found = os.fstat(target) if isinstance(target, int) else os.lstat(target)
    return stat.S_IFMT(found.st_mode), stat.S_ISREG(found.st_mode) and (found.st_size, found.st_nlink)


def write_mapped(descriptor, at, content):
    if is_regular(descriptor):
        with mmap.mmap(descriptor, 0) as memory:
            memory[at : at + len(content)] = content[: len(memory[at : at + len(content)])]
            memory.flush()


def contents(folder):
    def content(entry):
        if entry.is_symlink():
            return os.readlink(entry)
        return contents(entry) if entry.is_dir() else zlib.crc32(text_of(entry).encode())

    return sorted((entry.name, content(entry)) for entry in os.scandir(folder))


def fallocate(descriptor, mode, at, length):
    return call('fallocate', descriptor, mode, at, length)


def sync_file_range(descriptor, at, how):
    return call('sync_file_range', descriptor, at, 0, how)


def sync_other(path, how):
    descriptor = os.open(path, how)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def rename_with(old, new, how):
    return call('renameat2', -100, old.encode(), -100, new.encode(), how)


def link(old, new):
    os.link(old, new, follow_symlinks=False)


CALLS = [
    *[(open_file, name, flags)] * 5,
    (os.write, file, data),
    (os.pwrite, file, data, place),
    (os.writev, file, lambda: [data(), data()]),
    (os.read, file, lambda: 5000),
    (os.pread, file, lambda: 5000, place),
    (seek, file, place),
    (os.ftruncate, file, place),
    (os.truncate, name, place),
    (write_mapped, file, lambda: abs(place()), data),
    (send, file, file, place),
    (os.pwritev, file, lambda: [data(), data()], place, lambda: rng.choice([0, os.RWF_DSYNC, os.RWF_SYNC, os.RWF_APPEND])),
    (fallocate, file, lambda: rng.choice([0, 0, 1, 3]), place, place),
    (sync_file_range, file, place, lambda: rng.choice([2, 7, 8])),
    (sync_other, lambda: rng.choice(['data', 'data/a', '/dev/null']), lambda: rng.choice([os.O_RDONLY, os.O_PATH])),
    (rename_with, name, name, lambda: rng.choice([1, 2, 3])),
    (os.fsync, file),
    (os.fdatasync, file),
    (os.rename, name, name),
    (link, name, name),
    (os.symlink, lambda: rng.choice('abd'), name),
    (os.unlink, name),
    (os.mkdir, lambda: 'data/d'),
    (os.rmdir, name),
    (status, file),
    (status, name),
]


def outcome(act, arguments):
    try:
        result = act(*arguments)
    except OSError as error:
        result = errno.errorcode[error.errno]
    except ValueError as error:
        result = error
    return 'EEXIST' if result == 'ENOTEMPTY' else brief(result)  # Linux allows both


def brief(value):
    if isinstance(value, list):
        return [brief(one) for one in value]
    return f'{len(value)} bytes {zlib.crc32(value):x}' if isinstance(value, bytes) else value


for _ in range(40):
    for _ in range(80):
        act, *draws = rng.choice(CALLS)
        arguments = [draw() for draw in draws]
        shown = [f'file {files.index(one)}' if draw is file and one in files else brief(one) for draw, one in zip(draws, arguments)]
        say(act.__name__, shown, outcome(act, arguments))
    say(contents('data'))
    while files:
        os.close(files.pop())
    for entry in os.scandir('data'):
        shutil.rmtree(entry) if entry.is_dir(follow_symlinks=False) else os.unlink(entry)
