"""forwarder.py ledger PORT | front PORT LEDGER | check LEDGER: the front passes numbers on to the ledger, and repeats a request that fails."""
import socket
import sys


def ask(address, text):
    host, port = address.split(":")
    with socket.create_connection((host, int(port))) as connection:
        connection.sendall(f"{text}\r\n\r\n".encode())
        return connection.makefile().read()


def answer(words):
    if sys.argv[1] == "ledger":
        booked.extend(words[1:] if words[0] == "book" else [])
        return " ".join(["booked", *booked])
    for request in ["look", f"book {words[1][1:]}"]:
        try:
            ask(sys.argv[3], request)
        except OSError:
            ask(sys.argv[3], request)
    return "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n"


if sys.argv[1] == "check":
    booked = ask(sys.argv[2], "look").split()
    twice = [f"{number} was booked twice" for number in dict.fromkeys(booked) if booked.count(number) > 1]
    print(*twice, sep="\n")
    sys.exit(1 if twice else 0)

booked = []
server = socket.create_server(("127.0.0.1", int(sys.argv[2])))
while True:
    try:
        with server.accept()[0] as client:
            request = b""
            while not request.endswith(b"\r\n\r\n") and (part := client.recv(4096)):
                request += part
            client.sendall(answer(request.decode().split()).encode())
    except (OSError, IndexError):
        pass
