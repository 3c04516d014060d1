"""A service with its values in replicas. It writes to all that answer, and reads the latest version. A new replica copies the others."""
import json, socket, sys

role, port, others, state, bug = sys.argv[1:]
values, version = {}, 0


def ask_all(line):
    for other in others.split(","):
        host, number = other.split(":")
        try:
            with socket.create_connection((host, int(number)), 1) as peer:
                peer.sendall(f"{line} HTTP/1.1\r\n\r\n".encode())
                yield json.loads(peer.makefile().read().split("\n\n")[1])
        except (OSError, IndexError):
            pass


def replica(method, key, value):
    if method == "PUT":
        values[key] = json.loads(value)
    return json.dumps(values)


def service(method, key, value):
    global version
    if method == "PUT":
        version += 1
        list(ask_all(f"PUT {key}?[{version},{value}]"))
        return ""
    return str(max(copy.get(key, [0, ""]) for copy in ask_all("GET /"))[1])


if state == "joins" and bug != "no-copy":
    for copy in ask_all("GET /"):
        values.update({key: max(value, values.get(key, value)) for key, value in copy.items()})
listener = socket.create_server(("127.0.0.1", int(port)))
while True:
    with listener.accept()[0] as client:
        try:
            method, target = (client.recv(4096).decode().split() or ["GET", "/"])[:2]
            key, _, value = target.partition("?")
            body = (service if role == "api" else replica)(method, key, value)
            client.sendall(f"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        except OSError:
            pass
