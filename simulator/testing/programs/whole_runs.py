"""Programs for tests that look at a run from outside: `whole_runs.py --call NAME ARGUMENT`."""
from bed import *


def race(word):
    """Prints the order of four threads and random bytes, and sends `word` over TCP."""
    order = []

    def step(name):
        for _ in range(10):
            order.append(name)
            call('futex', words(0), 129, 1)  # a futex call that wakes nobody

    for one in [thread(step, name) for name in 'abcd']:
        one.join()
    say(''.join(order), os.urandom(8).hex())
    server = socket.create_server(('127.0.0.1', 0))
    socket.create_connection(server.getsockname()).send(word.encode())
    server.accept()[0].recv(99)


def save(lines, word):
    """Logs lines with their times to its output and to its disk, and then saves `word` and the time."""
    with open('data/app.log', 'wb', buffering=0) as log, open('data/state', 'wb', buffering=0) as state:
        for _ in range(int(lines)):
            say(time.time(), 'hello')
            log.write(time.strftime('%H:%M:%S hello\n').encode())
        state.write(f'{word} {time.time_ns()}'.encode())


def dated():
    """Prints the seconds between two lines of its log, which somebody has looked at in between."""
    os.write(1, b'early\n')
    time.sleep(5)
    ask('saveLog', 'n1')
    os.write(1, b'late\n')
    marks = ask('saveTimedLog', 'n1')
    say([(size, round((at_ms - marks[0][1]) / 1000)) for size, at_ms in marks])


def leak(secret):
    """Writes the secret in two parts, and again without a line end. The main process then dies of a signal."""
    os.write(1, f'first {secret[:4]}'.encode())
    time.sleep(1)
    ask('saveLog', 'n1')
    os.write(2, f'{secret[4:]}\nlast {secret}'.encode())
    os.abort()


def flood():
    """Offers a connection 100 MB a minute, which nobody reads. Says the minutes."""
    server = socket.create_server(('127.0.0.1', 0))
    link, megabyte = socket.create_connection(server.getsockname()), bytes(1 << 20)
    for minute in range(1, 100):
        for _ in range(100):
            error_of(link.send, megabyte, socket.MSG_DONTWAIT)
            time.sleep(0.6)
        with open('data/minute', 'w') as file:
            file.write(str(minute))


def count_with_stalls(program):
    """Runs counter.c on n2: without a fault, then with stalls in its code, also stripped and with its lock. Says where they began."""
    for seed, (file, *args) in enumerate([[program], [program], [f'{program}-stripped'], [program, 'locked']]):
        fault = ask('beginInterference', {'kind': 'stall', 'variant': 'code', 'nodes': ['n2'] if seed else [], 'seed': seed})
        ask('start', 'n2', {'file': file, 'args': args, 'env': {}})
        time.sleep(20)
        say(ask('interferenceEffect', fault)['first'])
        ask('endInterference', fault)
    fault = ask('beginInterference', {'kind': 'stall', 'variant': 'code', 'nodes': ['n2'], 'seed': 0})
    ask('start', 'n2', {'file': program, 'args': ['locked'], 'env': {}})
    time.sleep(0.3)
    ask('endInterference', fault)  # a breakpoint that stays would kill the program
    time.sleep(20)


def count_in_library(program, library):
    """Runs loader.c on n2. The stalls end after it has unloaded the library, and before it looks at that memory."""
    fault = ask('beginInterference', {'kind': 'stall', 'variant': 'code', 'nodes': ['n2'], 'seed': 0})
    ask('start', 'n2', {'file': program, 'args': [library], 'env': {}})
    time.sleep(20)
    ask('endInterference', fault)
    time.sleep(30)


def multiply_datagrams():
    """Each thread answers a datagram with eight more."""
    def answer():
        link = socket.socket(type=socket.SOCK_DGRAM)
        link.bind(('127.0.0.1', 0))
        address = link.getsockname()
        while True:
            for _ in range(8):
                link.sendto(b'x', address)
            link.recv(9)

    for one in [thread(answer) for _ in range(3)]:
        one.join()


def serve(program):
    os.execve(program, [program], {'BIND': 'yes'})


def list_descriptors():
    say(*(descriptor for descriptor in range(1024) if error_of(os.fstat, descriptor) is None))


def write_files(*paths):
    for path in paths:
        with open(path, 'w') as file:
            file.write('text')
    say('written')


def dial_unix(path):
    socket.socket(socket.AF_UNIX).connect(path)


def join_group():
    socket.socket(type=socket.SOCK_DGRAM).setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, bytes(8))


def container():
    """Listens on the same ports and the same abstract name as the other container, and says who answers where."""
    private = socket.socket(socket.AF_UNIX)
    private.bind('\0same')
    for server in [socket.create_server(('127.0.0.1', 80)), socket.create_server(('0.0.0.0', 81))]:
        thread(greet, server)
    time.sleep(1)
    say(*[greeting(host, port) for host in ['127.0.0.1', 'n2'] for port in [80, 81]])
    time.sleep(9)


def greet(server):
    while True:
        link, (peer, _) = server.accept()
        link.send(f'{socket.gethostname()}<{peer}'.encode())


def greeting(*address):
    link = socket.socket()
    return error_of(link.connect, address) or link.recv(99).decode()


def containers():
    for node in ['n2', 'n3']:
        start(node, container)
    time.sleep(2)
    say(greeting('127.0.0.1', 81), greeting('172.28.0.5', 81), greeting('n3', 81))


run(globals())
