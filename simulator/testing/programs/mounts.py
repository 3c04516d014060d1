"""Programs for tests of links and volumes: `mounts.py --call NAME ARGUMENT`. The source `image` is the machine."""
from bed import *


def install(node, *mounts):
    ask('install', node, {'image': 'image', 'hostname': node, 'user': '', 'folder': '/', 'mounts': mounts, 'files': {}})


def shell(node, script):
    ask('start', node, {'file': '/bin/sh', 'args': ['-c', script], 'env': {'PATH': '/usr/bin:/bin'}})
    time.sleep(1)


def serve_in_container():
    install('n2', {'kind': 'volume', 'target': '/mnt', 'name': 'programs', 'source': 'programs'})
    shell('n2', 'mkdir /mnt/made && BIND=yes exec /mnt/lines')


def through_links(real, *sources):
    """n2 mounts the sources on its disk, and n3 as volumes. n1 is a process, and makes its own links."""
    for node, kind in [('n2', 'disk'), ('n3', 'volume')]:
        install(node, *({'kind': kind, 'name': name, 'source': name, 'target': f'/mnt/source-{name}'} for name in sources))
        shell(node, 'for one in /mnt/source-*; do echo new >$one/file && cat $one/file; echo new >$one/out/file; done 2>/dev/null')
    for name, target in enumerate([real, f'/proc/1/root{real}', f'/proc/1/task/1/root{real}']):
        os.symlink(target, f'data/{name}')
        error_of(os.mkdir, f'data/{name}/folder')
    os.symlink('/proc/1/fd/1', 'data/log')
    os.symlink('/proc/sys/kernel/hostname', 'data/setting')
    os.write(os.open('data/log', os.O_WRONLY | os.O_APPEND), b'logged\n')
    say(os.access('data/setting', os.W_OK))


def volume_in_memory_folder():
    install('n2', {'kind': 'memory', 'target': '/mnt'}, {'kind': 'disk', 'name': '0', 'target': '/mnt/state'})
    shell('n2', 'touch /mnt/lost /mnt/state/kept')
    shell('n2', 'echo /mnt/* /mnt/state/*')


def shared_disk():
    """The job n3 formats a folder on the disk of n2."""
    for node in ['n2', 'n3']:
        install(node, {'kind': 'disk', 'node': 'n2', 'name': 'shared', 'target': '/etc/default', 'isEmpty': True})
    shell('n3', 'echo 1 >/etc/default/formatted')
    say(ask('isDiskUsed', 'n2'))
    shell('n2', 'echo 1 >/etc/default/unsynced')
    say(ask('isDiskUsed', 'n2'))
    ask('losePower', 'n2', False)
    shell('n2', 'ls /etc/default')


def serve(state):
    """Reads its state and its old pid file, and writes the state and a log after it has accepted a connection."""
    for path in [state, '/tmp/pid']:
        error_of(text_of, path)
    open('/tmp/pid', 'w').write('1')
    server = socket.create_server(('127.0.0.1', 0))
    with socket.create_connection(server.getsockname()), server.accept()[0]:
        for path in ['/tmp/log', state]:
            open(path, 'a+').write('line')


def state_elsewhere():
    for _ in range(2):
        start('n2', serve, 'data/state')
        start('n3', serve, '/var/tmp/state')
        time.sleep(2)


run(globals())
