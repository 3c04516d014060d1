"""Runs the `test_` functions of a program, each in a process of its own, and prints `ok NAME` for each that passes.

The cases also pass on the real kernel, unless they are marked `@simulated`: `python3 signal_cases.py`. Arguments name the functions to run.
"""
import ctypes, errno, json, os, signal, socket, sys, threading, time
from architecture import CALLS, IS_ARM, choose, machine_code

IS_SIMULATED = os.uname().nodename == 'n1' and os.getcwd().startswith('/run/ballotproof/')
CONTROLLER = ('127.0.0.1', 19000)
libc = ctypes.CDLL(None, use_errno=True)
libc.syscall.restype = ctypes.c_long


def run(functions):
    if sys.argv[1:2] == ['--call']:
        return functions[sys.argv[2]](*sys.argv[3:])
    for name, case in list(functions.items()):
        if not name.startswith('test_') or (sys.argv[1:] and name not in sys.argv):
            continue
        if hasattr(case, 'is_simulated') and not IS_SIMULATED:
            continue
        say('case', name[5:])
        pid = fork(lambda: (os.setpgid(0, 0), case()))
        signal.signal(signal.SIGALRM, lambda *_: os.killpg(pid, signal.SIGKILL))
        signal.alarm(700 if IS_SIMULATED else 20)
        status = status_of(pid)
        signal.alarm(0)
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        say(f'ok {name[5:]}' if status == 0 else f'failed with status {status}')
        for node in ['n2', 'n3'] if hasattr(case, 'is_simulated') else []:
            ask('signal', node, 'SIGKILL')


def simulated(case):
    """Marks a case that needs virtual time, several nodes or faults."""
    case.is_simulated = True
    return case


def say(*words):
    os.write(1, (' '.join(map(str, words)) + '\n').encode())


def ask(*request):
    """Calls a method of `Control` in protocol.ts. The way there and back takes up to 0.15 s."""
    with socket.socket() as link:
        link.connect(CONTROLLER)
        link.sendall(json.dumps(request).encode() + b'\n')
        return json.loads(read_all(link.fileno()))


def start(node, function, *arguments):
    """Starts a function of this program as the main process of another node."""
    args = ['-S', sys.argv[0], '--call', function.__name__, *arguments]
    ask('start', node, {'file': sys.executable, 'args': args, 'env': dict(os.environ)})


def log_of(node):
    ask('saveLog', node)
    return ask('read', f'/run/ballotproof/run/nodes/{node}/node.log')


def text_of(path):
    with open(path) as file:
        return file.read()


def read_all(descriptor):
    return b''.join(iter(lambda: os.read(descriptor, 1 << 16), b''))


def fork(act):
    pid = os.fork()
    if pid != 0:
        return pid
    try:
        act()
        os._exit(0)
    except BaseException:
        sys.excepthook(*sys.exc_info())
        os._exit(1)


def status_of(pid):
    """The exit code of a child, or its negated signal."""
    status = os.waitpid(pid, 0)[1]
    return -os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)


def thread(act, *arguments):
    started = threading.Thread(target=act, args=arguments, daemon=True)
    started.start()
    return started


def later(seconds, act, *arguments):
    return thread(lambda: (time.sleep(seconds), act(*arguments)))


threading.excepthook = lambda failure: (sys.excepthook(*failure[:3]), os._exit(1))


def call(name, *arguments):
    """A system call without Python's retries. A failure is the name of its error."""
    return result_of(libc.syscall(CALLS[name], *(ctypes.c_long(one) if isinstance(one, int) else one for one in arguments)))


def result_of(value):
    return errno.errorcode[ctypes.get_errno()] if value == -1 else value


def error_of(act, *arguments):
    try:
        act(*arguments)
    except OSError as error:
        return errno.errorcode.get(error.errno, str(error))


def words(*values):
    return (ctypes.c_long * len(values))(*values)


def timespec(*seconds):
    return words(*(part for one in seconds for part in divmod(round(one * 1e9), 10**9)))


def equal(actual, expected):
    assert actual == expected, f'{actual!r:.500} is not {expected!r:.500}'


def near(actual, expected, margin=0.2):
    assert abs(actual - expected) <= margin, f'{actual} is not near {expected}'


class takes:
    """Checks the time of a block on the monotonic clock. The real kernel may take any time longer."""

    def __init__(self, seconds, margin=0.05):
        self.seconds, self.margin = seconds, margin

    def __enter__(self):
        self.start = time.monotonic()

    def __exit__(self, failure, *_):
        took = time.monotonic() - self.start
        if failure is None:
            near(took if IS_SIMULATED else min(took, self.seconds), self.seconds, self.margin)
