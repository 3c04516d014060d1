"""A small system of three roles: `db PORT DATA` stores values, `api PORT DB` passes requests on, and `worker DB` has no port. `job`, `login` and `tired` are other workers, and `site` is another api."""
import os, socket, sys, time


def ask(address, request):
    host, port = address.split(':')
    with socket.create_connection((host, int(port)), 1) as connection:
        connection.sendall(request)
        return connection.recv(4096)


def stored(request, data):
    method, path = request.decode().split()[:2]
    _, key, value = (path.split('/') + [''])[:3]
    file = f'{data}/key-{key}'
    if method == 'PUT':
        with open(f'{data}/new', 'w') as new:
            new.write(value)
            new.flush()
            os.fsync(new)
        os.rename(f'{data}/new', file)
        folder = os.open(data, os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)
    body = '{"leads":true,"term":1}' if key == 'role' else open(file).read() if os.path.exists(file) else 'null'
    return f'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}'.encode()


def serve(port, answer):
    server = socket.create_server((os.environ.get('LISTEN', '127.0.0.1'), int(port)))
    while True:
        try:
            with server.accept()[0] as connection:
                connection.settimeout(1)
                if request := connection.recv(4096):
                    connection.sendall(answer(request))
        except OSError:
            time.sleep(0.01)


def work(db, rounds='1000000'):
    """It dies if the database is away, and of a TypeError after its rounds."""
    for _ in range(int(rounds)):
        assert ask(db, b'GET /job')
        time.sleep(0.25)
    len(None)


def site(port, db):
    """It pings the database, but only /deep needs it. /private denies all requests, and /session those after a lost ping."""
    import threading
    lost = []

    def ping():
        while True:
            try:
                ask(db, b'GET /ping')
            except OSError as error:
                lost.append(error)
            time.sleep(0.5)

    def answer(request):
        status = 401 if b'/private' in request or (b'/session' in request and lost) else 200
        return ask(db, request) if b'/deep' in request else b'HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: 0\r\n\r\n' % status

    threading.Thread(target=ping, daemon=True).start()
    serve(port, answer)


role, *words = sys.argv[1:]
if role == 'db':
    serve(words[0], lambda request: stored(request, words[1]))
elif role == 'api':
    serve(words[0], lambda request: ask(words[1], request))
elif role == 'site':
    site(*words)
elif role == 'job':
    ask(words[0], b'GET /job')
elif role == 'login':
    link = socket.create_connection(words[0].split(':'))
    link.sendall(b'GET /login')
    time.sleep(3600)
elif role == 'tired':
    try:
        work(*words)
    except (OSError, AssertionError):
        time.sleep(3600)
else:
    work(*words)
