"""The machine that programs see, and its files. What a case prints has to be the same in a second run."""
import fcntl, mmap, resource, struct, tempfile
from bed import *


def randomness():
    libc.getauxval.restype = ctypes.c_void_p
    with open('/dev/urandom', 'rb', 0) as device:
        say(os.urandom(8).hex(), device.read(8).hex(), ctypes.string_at(libc.getauxval(25), 8).hex())


@simulated
def test_random_bytes_differ_by_source_node_and_start():
    for node in ['n2', 'n2', 'n3']:
        start(node, randomness)
        time.sleep(0.5)
    equal(len(set((log_of('n2') + log_of('n3')).split())), 9)


def draw_from_cpp():
    library, device = ctypes.CDLL('libstdc++.so.6'), ctypes.create_string_buffer(8192)
    token = words(0, 7, int.from_bytes(b'default', 'little'), 0)  # a short std::string, which points into itself
    token[0] = ctypes.addressof(token) + 16
    library._ZNSt13random_device7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE(device, token)
    return [library._ZNSt13random_device9_M_getvalEv(device) for _ in range(4)]


def test_the_random_device_of_cpp_gives_different_numbers():
    numbers = draw_from_cpp()
    say(numbers)
    equal(len(set(numbers)), 4)


@simulated
def test_there_is_one_processor_and_one_user():
    equal([os.cpu_count(), os.sched_getaffinity(0), libc.sched_getcpu(), text_of('/proc/cpuinfo').count('processor')], [1, {0}, 0, 1])
    equal([os.getuid(), os.getegid(), os.stat('data').st_uid], [1000] * 3)
    equal(os.sysconf('SC_PHYS_PAGES') * 4096, 4 << 30)


@simulated
def test_nothing_tells_about_the_real_machine():
    for path in ['self/stat', 'self/status', f'{os.getpid()}/statm', 'meminfo', 'loadavg', 'uptime', 'stat', 'self/limits', 'sys/kernel/random/uuid']:
        say(text_of(f'/proc/{path}'))
    say(os.uname(), os.times(), resource.getrusage(resource.RUSAGE_SELF), os.getpid(), id(object()), os.stat('data'))
    say(os.wait4(fork(lambda: sum(range(300000))), 0), time.time_ns(), time.process_time_ns())
    for path in ['/proc/self/smaps', '/proc/interrupts', '/sys/fs/cgroup', '/proc//self/../slabinfo']:
        equal([error_of(open, path), error_of(os.stat, path)], ['ENOENT'] * 2)
    equal(os.readlink('/proc/self/exe'), os.path.realpath(sys.executable))


@simulated
def test_the_time_stamp_counter_is_virtual():
    # rdtsc; shl rdx,32; or rax,rdx; ret
    # mrs x0,cntvct_el0; ret
    ticks = machine_code('0f31' '48c1e220' '4809d0' 'c3', '40e03bd5' 'c0035fd6')
    before = ticks(None)
    time.sleep(5)
    near((ticks(None) - before) / 1e9, 5)


@simulated
def test_calls_with_a_fallback_get_an_error():
    equal([call(name, 0, 0, 0, 0) for name in ['rseq', 'io_uring_setup', 'clone3']], ['ENOSYS'] * 3)
    equal(error_of(socket.socket, socket.AF_PACKET), 'EAFNOSUPPORT')


@simulated
def test_a_file_has_the_virtual_time_of_its_last_change():
    time.sleep(20)
    with open('data/stamped', 'wb', 0) as file:
        for change in [lambda: None, lambda: file.write(b'x'), lambda: file.truncate(0)]:
            change()
            time.sleep(10)
            near(os.stat('data/stamped').st_mtime, time.time() - 10)
    os.utime('data/stamped', (5, 5))
    equal(os.stat('data/stamped').st_mtime, 5)


def test_a_lock_waits_for_its_holder():
    for lock in [fcntl.flock, fcntl.lockf]:
        with tempfile.NamedTemporaryFile() as file:
            holder = fork(lambda: (lock(os.open(file.name, os.O_RDWR), fcntl.LOCK_EX), time.sleep(0.4)))
            time.sleep(0.2)
            equal(error_of(lock, file, fcntl.LOCK_EX | fcntl.LOCK_NB), 'EAGAIN')
            lock(file, fcntl.LOCK_EX)
            equal(status_of(holder), 0)
            file.write(b'x')
            file.flush()
            os.fsync(file.fileno())
            equal(status_of(fork(lambda: equal(error_of(lock, os.open(file.name, os.O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB), 'EAGAIN'))), 0)


def test_the_lock_that_closes_a_cycle_fails():
    with tempfile.TemporaryFile() as file:
        fcntl.lockf(file, fcntl.LOCK_EX, 1, 0)
        other = fork(lambda: (fcntl.lockf(file, fcntl.LOCK_EX, 1, 1), fcntl.lockf(file, fcntl.LOCK_EX, 1, 0)))
        time.sleep(0.3)
        equal(error_of(fcntl.lockf, file, fcntl.LOCK_EX, 1, 1), errno.errorcode[errno.EDEADLK])
    equal(status_of(other), 0)


def test_opening_a_named_pipe_waits_for_its_other_end():
    with tempfile.TemporaryDirectory() as folder:
        os.mkfifo(path := f'{folder}/pipe')
        read = lambda: equal(read_all(os.open(path, os.O_RDONLY)), b'x')
        write = lambda: os.write(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC), b'x')
        for first, second in [(read, write), (write, read)]:
            with takes(0.1):
                children = [fork(first), fork(lambda: (time.sleep(0.1), second()))]
                equal([status_of(child) for child in children], [0, 0])


def test_the_limit_of_open_files_holds_also_after_exec():
    resource.setrlimit(resource.RLIMIT_NOFILE, (20, 30))
    equal(error_of(lambda: [os.dup(0) for _ in range(20)]), 'EMFILE')
    equal([resource.getrlimit(resource.RLIMIT_NOFILE), os.system('exit $(ulimit -n)') >> 8], [(20, 30), 20])


def test_changes_outside_the_disk_advance_the_times():
    with tempfile.TemporaryDirectory() as folder, open(path := f'{folder}/a', 'wb', 0) as file:
        for changed, change in [
            (path, lambda: file.write(b'x')),
            (path, lambda: os.utime(path)),
            (path, lambda: os.utime(file.fileno())),
            (folder, lambda: open(f'{folder}/b', 'w').close()),
            (folder, lambda: os.unlink(f'{folder}/b')),
        ]:
            before = os.stat(changed).st_mtime
            time.sleep(0.05), change()
            assert os.stat(changed).st_mtime > before


def test_statx_and_the_newer_reads_agree_with_the_older_calls():
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        file.write(b'abcdef')
        status, result, part = os.stat(file.name), ctypes.create_string_buffer(256), bytearray(3)
        equal(call('statx', -100, file.name.encode(), 0, 0x7ff, result), 0)
        _, owner, mode, inode, size, seconds, nanoseconds, major, minor = struct.unpack_from('16xII4xH2xQQ64xqI12xII', result)
        equal([owner, mode, inode, size], [status.st_uid, status.st_mode, status.st_ino, 6])
        equal([seconds * 10**9 + nanoseconds, os.makedev(major, minor)], [status.st_mtime_ns, status.st_dev])
        equal([os.preadv(file.fileno(), [part], 2, os.RWF_HIPRI), part], [3, b'cde'])


def test_a_path_in_proc_has_many_spellings():
    pid = os.getpid()
    folder = os.open(f'/proc/{pid}/', os.O_RDONLY)
    for path in [f'/proc/{pid}/', f'//proc//{pid}', f'/proc/./{pid}/.', f'/proc/{pid}/task/../', '/proc/self/', '/proc/', '/proc/self/cwd/../']:
        equal([path, os.path.isdir(path)], [path, True])
    os.chdir('/proc')
    for path, at in [('meminfo', None), ('./self/..//meminfo', None), ('../meminfo', folder)]:
        equal(os.stat(path, dir_fd=at).st_size, os.stat('/proc/meminfo').st_size)
    equal(error_of(os.stat, '/proc/31999/'), 'ENOENT')


def test_proc_describes_the_processes_that_exist():
    child = fork(lambda: time.sleep(5))
    fields = text_of(f'/proc/{child}/stat').split()
    equal([len(fields), fields[0], fields[3], str(child) in os.listdir('/proc')], [52, str(child), str(os.getpid()), True])
    assert f'\nPPid:\t{os.getpid()}\n' in text_of(f'/proc/{child}/status')
    os.kill(child, signal.SIGKILL), os.waitid(os.P_PID, child, os.WEXITED | os.WNOWAIT)
    equal(text_of(f'/proc/{child}/stat').split()[2], 'Z')
    status_of(child)
    equal(error_of(open, f'/proc/{child}/stat'), 'ENOENT')


@simulated
def test_the_data_directory_is_a_mount():
    device, data = os.stat('data').st_dev, os.path.abspath('data')
    assert f' {data} ext4 ' in text_of('/proc/mounts')
    assert f' {os.major(device)}:{os.minor(device)} / {data} ' in text_of('/proc/self/mountinfo')
    assert 'cpu0' in os.listdir('/sys/devices/system/cpu')


def by_name():
    say('a long first line')
    time.sleep(1)
    os.system('echo second >/dev/stderr; echo third >/dev/stdout; echo fourth')


@simulated
def test_opening_the_output_by_name_does_not_cut_the_log():
    before = log_of('n2')
    start('n2', by_name)
    time.sleep(2)
    equal(log_of('n2'), before + 'a long first line\nsecond\nthird\nfourth\n')


run(globals())
