"""A hub sends news to an api, which serves only while it gets them. Each bug needs one fault of the network.

news.py hub PORT NEWS_PORT
news.py api PORT HUB HUB_NEWS BUG

deaf: it waits for news without keepalive.
cached: it looks the name of the hub up only once.
hasty: it raises an alarm if the hub takes connections but sends no news.
"""
import signal, socket, sys, threading, time

signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
heard_at = -99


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
        begin(talk_safely, server.accept()[0])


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


def hear_news(address, bug):
    global heard_at
    known = None
    while True:
        try:
            known = known if bug == 'cached' and known else look_up(address)
            with dial(known) as link:
                link.settimeout(None)
                link.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, bug != 'deaf')
                for option in [socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL]:
                    link.setsockopt(socket.IPPROTO_TCP, option, 1)
                while link.recv(99):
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
    link.recv(9999)
    link.send(b'HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: 0\r\n\r\n' % (200 if has_news() else 500))


if sys.argv[1] == 'hub':
    begin(serve, sys.argv[3], send_news)
    serve(sys.argv[2], lambda link: link.send(b'.'))
else:
    _, _, port, hub, news, bug = sys.argv
    begin(hear_news, news, bug)
    if bug == 'hasty':
        begin(compare_ports, hub)
    serve(port, answer)
