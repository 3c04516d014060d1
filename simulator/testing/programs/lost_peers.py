"""What a program sees of a peer that vanishes, moves, or dies behind a cut. Each case prints one line, and the arguments name the cases.

On Linux, run it with `unshare --net`. The peer then gets a second network, at the other end of a veth pair.
"""
import select, subprocess
from bed import *

PORT = 20200
FIRST, SECOND = '10.0.0.2', '10.0.0.77'
LINKS = [{'from': 'n1', 'to': 'n2'}, {'from': 'n2', 'to': 'n1'}]


def listen():
    server, links = socket.create_server(('0.0.0.0', PORT)), []
    while True:
        links.append(server.accept()[0])
        links[-1].send(b'.')


class Simulated:
    def start(self):
        start('n2', listen)

    def kill(self):
        ask('signal', 'n2', 'SIGKILL')

    def cut(self, is_cut):
        ask('cut' if is_cut else 'restore', LINKS)

    def vanish(self):
        ask('silence', 'n2')
        self.kill()
        time.sleep(1)
        ask('endSilence', 'n2')

    def move(self):
        self.kill()
        ask('move', 'n2', SECOND)


class Linux:
    """The peer's machine is a network namespace, which a sleeping process keeps."""
    machine = server = None

    def __init__(self):
        shell('ip link add hub type bridge && ip address add 10.0.0.1/24 dev hub && ip link set hub up && ip link set lo up')
        # Without a port, the bridge would lose its carrier, and its hardware address would follow the peer's.
        shell('ip link set hub address 02:00:00:00:00:01 && ip link add idle master hub up type veth peer other && ip link set other up')
        self.plug_in(FIRST)

    def plug_in(self, address):
        self.machine = subprocess.Popen(['unshare', '--net', 'sh', '-c', 'echo; read _'], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.machine.stdout.readline()
        self.inside = f'nsenter --net=/proc/{self.machine.pid}/ns/net'
        mac = '02:00:00:00:01:' + address.split('.')[-1].zfill(2)
        shell(f'ip link add peer master hub up type veth peer eth0 address {mac} netns {self.machine.pid}')
        shell(f'{self.inside} sh -c "ip address add {address}/24 dev eth0 && ip link set eth0 up"')

    def unplug(self):
        shell('ip link delete peer')
        self.machine.communicate()

    def start(self):
        self.server = subprocess.Popen([*self.inside.split(), sys.executable, '-S', '-B', sys.argv[0], '--call', 'listen'])

    def kill(self):
        self.server.kill()
        self.server.wait()

    def cut(self, is_cut):
        shell(f'iptables {"-A" if is_cut else "-D"} INPUT -i hub -j DROP')

    def vanish(self):
        self.unplug()
        self.kill()
        self.plug_in(FIRST)

    def move(self):
        self.kill()
        self.unplug()
        self.plug_in(SECOND)
        shell('ip neighbour flush all')  # as after half a minute without traffic


def shell(script):
    subprocess.run(script, shell=True, check=True)


def greeted(address=FIRST):
    for _ in range(100):
        link = socket.socket()
        if error_of(link.connect, (address, PORT)) is None:
            link.recv(1)
            return link
        time.sleep(0.1)
    raise TimeoutError


def outcome(link, seconds):
    return 'nothing' if select.select([link], [], [], seconds)[0] == [] else error_of(link.recv, 1) or 'FIN'


def vanished(peer):
    waiting, sending, probing = greeted(), greeted(), greeted()
    probing.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    probing.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 2)
    peer.vanish()
    peer.start()
    sending.send(b'?')
    return f'sending {outcome(sending, 10)}, probing {outcome(probing, 10)}, waiting {outcome(waiting, 4)}'


def moved(peer):
    link = greeted()
    peer.move()
    peer.start()
    greeted(SECOND)
    began = time.monotonic()
    error = error_of(socket.socket().connect, (FIRST, PORT))
    return f'{outcome(link, 1)}, then {error} {"after" if time.monotonic() - began > 2 else "within"} 2 s'


def killed_behind_cut(peer, seconds):
    link = greeted()
    peer.cut(True)
    peer.kill()
    time.sleep(seconds)
    peer.cut(False)
    return outcome(link, 8)


CASES = {
    'vanished': vanished,
    'short-cut': lambda peer: killed_behind_cut(peer, 5),
    'long-cut': lambda peer: killed_behind_cut(peer, 60),
    'moved': moved,
}

if sys.argv[1] == '--call':
    listen()
peer = Simulated() if IS_SIMULATED else Linux()
for name in sys.argv[1:]:
    peer.start()
    try:
        say(f'{name}:', CASES[name](peer))
    finally:
        peer.kill()
