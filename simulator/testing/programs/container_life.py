"""What the main process of a container sees, and what a restart keeps. `life` prints the same in Docker and in the simulator."""
import fcntl, struct
from bed import *

PLACES = ['/opt', '/tmp', '/run', '/dev', '/dev/shm', '/mnt']
KEY, IPC_CREAT = 4711, 0o1000


def life():
    for place in PLACES:
        os.makedirs(place, exist_ok=True)
    for look in [ids, children, signals, leftovers, settings]:
        say(f'{look.__name__}:', *look())
    # The container ends with this process, although a thread and a child still run.
    fork(signal.pause)
    thread(signal.pause)
    thread(os._exit, 3)
    signal.pause()


def ids():
    pid = os.getpid()
    yield 'first' if pid == 1 else text_of('/proc/1/comm').strip()
    yield f'parent={os.getppid()} session={os.getsid(0)}'
    equal([os.readlink('/proc/self'), text_of('/proc/self/stat').split()[0], os.getpgrp()], [str(pid), str(pid), pid])
    equal({int(name) for name in os.listdir('/proc') if name.isdigit()}, {1, pid})
    equal(os.readlink(f'/proc/{pid}/exe'), os.path.realpath(sys.executable))
    other = thread(time.sleep, 0.1)
    os.kill(other.native_id, 0)
    signal.pthread_kill(other.ident, 0)
    assert f'Tgid:\t{pid}\n' in text_of(f'/proc/{other.native_id}/status')
    other.join()
    equal(struct.unpack('3i', socket.socketpair()[0].getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0], pid)
    yield error_of(os.kill, 999, 0)


def children():
    parent, file = os.getpid(), open('/tmp/life.lock', 'w')
    fcntl.lockf(file, fcntl.LOCK_EX)
    holder = lambda: struct.unpack('hhqqi4x', fcntl.fcntl(file, fcntl.F_GETLK, struct.pack('hhqqi4x', fcntl.F_WRLCK, 0, 0, 0, 0)))[4]
    yield status_of(fork(lambda: equal([holder(), os.getppid()], [parent, parent])))
    equal(status_of(fork(lambda: (os.setuid(70), equal(error_of(os.kill, parent, 0), 'EPERM')))), 0)
    child = fork(signal.pause)
    os.setpgid(child, child)
    os.kill(child, signal.SIGSTOP)
    equal(os.waitpid(-child, os.WUNTRACED)[0], child)
    signal.pidfd_send_signal(os.pidfd_open(child), signal.SIGCONT)
    os.killpg(child, signal.SIGTERM)
    os.waitid(os.P_PID, child, os.WEXITED | os.WNOWAIT)
    yield text_of(f'/proc/{child}/stat').split()[2]
    yield status_of(child)
    status_of(fork(lambda: fork(lambda: time.sleep(0.1))))
    yield error_of(os.wait) or 'orphan'


def signals():
    for ignored in [signal.SIGKILL, signal.SIGSTOP] + [signal.SIGTERM] * (os.getpid() == 1):
        os.kill(1, ignored)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    status_of(fork(lambda: os.kill(1, signal.SIGUSR1)))
    yield signal.sigwait([signal.SIGUSR1]).name


def leftovers():
    began = text_of('/proc/self/stat').split()[21]
    for place in PLACES:
        if os.path.exists(f'{place}/life.mark'):
            assert int(text_of(f'{place}/life.mark')) < int(began)
            yield place
        with open(f'{place}/life.mark', 'w') as file:
            file.write(began)
    if 'life.mark' in text_of('/etc/hosts'):
        yield '/etc/hosts'
    with open('/etc/hosts', 'a') as file:
        file.write('127.0.0.1 life.mark\n')
    equal(libc.shmget(KEY, 0, 0), -1)
    assert libc.shmget(KEY, 4096, IPC_CREAT | 0o600) >= 0
    yield error_of(socket.socket(socket.AF_UNIX).connect, '/tmp/life.socket')
    yield error_of(socket.socket(socket.AF_UNIX).bind, '/tmp/life.socket')
    yield socket.gethostname()


def settings():
    server = socket.create_server(('127.0.0.1', 0), backlog=100)
    links = [socket.socket() for _ in range(3)]
    for link, seconds in zip(links, [30, 30, 0.3]):
        link.settimeout(seconds)
        yield error_of(link.connect, server.getsockname()) or 'connected'
    for link in [links[0], server.accept()[0]]:
        yield [link.getsockopt(socket.IPPROTO_TCP, option) for option in [socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_SYNCNT]]
    for name in ['tcp_keepalive_time', 'tcp_retries2', 'tcp_fin_timeout']:
        yield int(text_of(f'/proc/sys/net/ipv4/{name}'))


def install(node, has_init):
    container = {'image': 'image', 'hostname': 'box', 'user': '', 'folder': '/', 'files': {'/etc/hosts': '', '/etc/resolv.conf': '', '/etc/nsswitch.conf': 'hosts: files dns\n'}, 'hasInit': has_init}
    mounts = [{'kind': 'memory', 'target': '/mnt'}, {'kind': 'volume', 'target': os.path.dirname(__file__), 'name': 'programs', 'source': 'programs'}]
    ask('install', node, {**container, 'mounts': mounts})


def two_lives():
    """n3 has an init. The source `image` is the machine."""
    for node in ['n2', 'n3']:
        install(node, node == 'n3')
        for _ in range(2):
            start(node, life)
            time.sleep(3)


def crash():
    """Process 1 first does all that a setting of its container could change."""
    if os.getpid() == 1:
        libc.sethostname(b'other', 5)
        error_of(socket.gethostbyname, 'absent.invalid')
    open('/made' if os.getpid() == 1 else '/mnt/made', 'w')
    fork(signal.pause)
    thread(ctypes.string_at, 0).join()


def ends():
    shell = lambda script: {'file': '/bin/sh', 'args': ['-c', script], 'env': {'PATH': '/usr/bin:/bin'}}
    for node in ['n2', 'n3']:
        install(node, node == 'n3')
        ask('start', node, {**shell(''), 'file': '/absent'})
        start(node, crash)
        time.sleep(1)
        for number, name in enumerate(['SIGKILL', 'SIGTERM']):
            ask('start', node, shell('trap "exit 4" TERM; (sleep 99; :) & echo $$ $!; wait'))
            time.sleep(1)
            ask('execute', node, shell('echo parent $PPID >/proc/1/fd/1; sleep 99'), number)
            time.sleep(1)
            ask('signal', node, name)
            time.sleep(1)


run(globals())
