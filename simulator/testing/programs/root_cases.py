"""Each node has a machine of its own."""
from bed import *

MARK = 'ballotproof-mark-of-a-node'
PLACES = ['/tmp', '/var/tmp', '/var', '/run', '/dev/shm', os.path.expanduser('~'), os.path.dirname(os.path.abspath(__file__))]
IPC_CREAT, KEY = 0o1000, 4711


def leave_marks():
    for place in PLACES:
        with open(f'{place}/{MARK}', 'w') as file:
            file.write(place)
    libc.shmget(KEY, 4096, IPC_CREAT | 0o600)


def say_marks():
    say(*(place for place in PLACES if os.path.exists(f'{place}/{MARK}')), 'segment' if libc.shmget(KEY, 0, 0) >= 0 else 'none')


def after(node, function):
    before = log_of(node)
    start(node, function)
    time.sleep(0.5)
    return log_of(node)[len(before):].split()


@simulated
def test_files_and_shared_memory_are_private_and_last_until_the_power_fails_or_the_node_is_erased():
    after('n2', leave_marks)
    equal(after('n3', say_marks), ['none'])
    equal(after('n2', say_marks), [*PLACES, 'segment'])
    ask('losePower', 'n2', False)
    equal(after('n2', say_marks), [place for place in PLACES if place != '/dev/shm'] + ['none'])
    ask('erase', 'n2')
    equal(after('n2', say_marks), ['none'])


@simulated
def test_a_node_sees_only_its_own_directory_of_the_run():
    equal([os.listdir('..'), os.listdir('../..')], [['n1'], ['nodes']])
    equal(error_of(open, '/etc/hosts', 'a'), 'EROFS')


@simulated
def test_a_process_keeps_the_user_that_it_takes():
    equal([error_of(os.chroot, '/'), error_of(os.chroot, '/tmp')], [None, 'EPERM'])
    os.setgroups([7, 8])
    os.setresgid(5, 5, 5)
    os.setresuid(0, 0, 0)
    os.seteuid(6)
    equal([os.getresuid(), os.getgid(), os.getgroups(), os.stat('data').st_uid], [(0, 6, 0), 5, [7, 8], 6])
    os.seteuid(0)
    os.setuid(9)
    equal(error_of(os.setuid, 0), 'EPERM')
    equal(status_of(fork(lambda: equal(os.getresuid(), (9, 9, 9)))), 0)


def test_openat2_keeps_its_restrictions():
    folder, beneath = os.open('data', os.O_RDONLY), 8
    assert isinstance(call('openat2', folder, b'made', words(os.O_CREAT | os.O_WRONLY, 0o600, beneath), 24), int)
    equal(call('openat2', folder, b'../data/made', words(os.O_RDONLY, 0, beneath), 24), 'EXDEV')
    os.remove('data/made')


def test_proc_lists_the_sockets():
    server = socket.create_server(('127.0.0.1', 0))
    link = socket.create_connection(server.getsockname())
    here, there = (f'0100007F:{one.getsockname()[1]:04X}' for one in [server, link])
    rows = {tuple(row.split()[1:4]): row.split()[9] for row in text_of('/proc/net/tcp').splitlines()}
    equal(f"socket:[{rows[here, '00000000:0000', '0A']}]", os.readlink(f'/proc/self/fd/{server.fileno()}'))
    assert (there, here, '01') in rows, rows


run(globals())
