"""A hub sends news to an api, which serves only while it gets them. Each bug needs certain faults.

news.py hub PORT NEWS_PORT
news.py api PORT HUB HUB_NEWS BUG

deaf: it waits for news without keepalive.
cached: it looks the name of the hub up only once.
hasty: it raises an alarm if the hub takes connections but sends no news.
patient: it has keepalive, with the times of the kernel. That is correct if `sysctls` shorten them.
talkative: it asks for late news, and forgets that keepalive does nothing while sent data waits.
loyal: it never opens a second connection.
pid: it takes the process in an old pid file for another server, even if that is itself.

With the variable FOLDERS, both note the time in each of those, and the api has registers there: GET /kv/KEY and PUT /kv/KEY/VALUE.
"""
import atexit, os, select, signal, socket, sys, threading, time

signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
heard_at = -99
folders = os.environ.get('FOLDERS', '').replace('HOST', socket.gethostname()).split()
files = threading.Lock()


def begin(act, *arguments):
    threading.Thread(target=act, args=arguments, daemon=True).start()


def serve(port, talk):
    def talk_safely(link):
        with link:
            try:
                talk(link)
            except OSError:
                pass

    server = socket.create_server(('0.0.0.0', int(port)))
    while True:
        try:
            begin(talk_safely, server.accept()[0])
        except OSError:
            time.sleep(0.1)


def save(key, value):
    with files:
        for folder in folders:
            os.makedirs(folder, exist_ok=True)
            with open(f'{folder}/new', 'wb', buffering=0) as file:
                file.write(value)
                os.fsync(file)
            os.rename(f'{folder}/new', f'{folder}/{key}')


def load(key):
    """It finds nothing if any folder has lost the key."""
    try:
        return [open(f'{folder}/{key}', 'rb').read() for folder in folders][-1]
    except FileNotFoundError:
        return None


def note_time():
    while folders:
        try:
            load('time')
            save('time', b'%d' % time.time())
        except OSError:
            pass
        time.sleep(0.25)


def claim(path):
    if os.path.exists(path) and os.path.exists(f'/proc/{open(path).read()}/stat'):
        sys.exit('another server is running')
    with open(path, 'w') as file:
        file.write(str(os.getpid()))
    atexit.register(os.remove, path)


def send_news(link):
    while True:
        link.send(b'.')
        time.sleep(0.25)


def look_up(address):
    host, port = address.split(':')
    return socket.getaddrinfo(host.encode(), int(port), socket.AF_INET)[0][4]


def dial(address):
    link = socket.socket()
    link.settimeout(0.5)
    link.connect(address)
    return link


def next_news(link, bug):
    if bug == 'talkative' and not select.select([link], [], [], 0.5)[0]:
        link.send(b'?')
    return link.recv(99)


def hear_news(address, bug):
    global heard_at
    known = None
    while bug != 'loyal' or heard_at < 0:
        try:
            known = known if bug == 'cached' and known else look_up(address)
            with dial(known) as link:
                link.settimeout(None)
                link.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, bug != 'deaf')
                for option in [] if bug == 'patient' else [socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL]:
                    link.setsockopt(socket.IPPROTO_TCP, option, 1)
                if bug not in ['patient', 'loyal']:
                    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, 1)
                while next_news(link, bug):
                    heard_at = time.monotonic()
        except OSError:
            pass
        time.sleep(0.2)


def has_news():
    return time.monotonic() - heard_at < 0.7


def compare_ports(hub):
    misses = 0
    while misses < 4:
        time.sleep(0.2)
        try:
            with dial(look_up(hub)) as link:
                misses = misses + 1 if link.recv(1) and heard_at > 0 and not has_news() else 0
        except OSError:
            misses = 0
    print('PANIC: the hub is up, but has no news', flush=True)


def answer(link):
    method, _, rest = link.recv(9999).decode().partition(' ')
    words = rest.split(' ')[0].split('/')[2:]
    status, body = 200 if has_news() else 500, b''
    if status == 200 and method == 'PUT':
        save(words[0], words[1].encode())
    elif status == 200 and words:
        body = load(words[0]) or b''
        status = 200 if body else 404
    link.send(b'HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s' % (status, len(body), body))


begin(note_time)
if sys.argv[1] == 'hub':
    begin(serve, sys.argv[3], send_news)
    serve(sys.argv[2], lambda link: link.send(b'.'))
else:
    _, _, port, hub, news, bug = sys.argv
    if bug == 'pid':
        claim('/api.pid')
    begin(hear_news, news, bug)
    if bug == 'hasty':
        begin(compare_ports, hub)
    serve(port, answer)
