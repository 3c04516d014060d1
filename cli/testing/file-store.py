"""A store that replaces its one file at each write. Usage: file-store.py PORT FOLDER BUG

With the bug `ignores-count` it takes any write for a whole one. With `saves-at-stop` it keeps its values in memory until SIGTERM.
"""
import json, os, signal, socket, sys, time

port, folder, bug = sys.argv[1:]
os.chdir(folder)


def load():
    try:
        with open("values") as file:
            return json.load(file)
    except (FileNotFoundError, ValueError):
        return {}


def save(values):
    rest = json.dumps(values).encode().rjust(10_000)
    with open("next", "wb", buffering=0) as file:
        while rest:
            count = os.writev(file.fileno(), [rest[:1], rest[1:]])
            rest = b"" if bug == "ignores-count" else rest[count:]
        os.fsync(file.fileno())
    os.rename("next", "values")


def answer(method, key, value=""):
    values = load() if kept is None else kept
    if method == "PUT":
        values[key] = value
        try:
            kept is None and save(values)
        except OSError:
            return 500, ""
    return (200, values[key]) if key in values else (404, "")


kept = load() if bug == "saves-at-stop" else None
if kept is not None:
    signal.signal(signal.SIGTERM, lambda *_: (time.sleep(0.5), save(kept), os._exit(0)))
server = socket.create_server(("127.0.0.1", int(port)))
while True:
    with server.accept()[0] as client:
        words = client.recv(4096).decode().split()
        if words:
            client.send(("HTTP/1.0 %d -\r\n\r\n%s" % answer(words[0], *words[1].split("/")[1:])).encode())
