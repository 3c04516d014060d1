"""Two programs. `desk PORT` keeps registers and a list of open orders. `packer HOST:PORT ROUNDS` empties that list, and has no port."""
import json, socket, sys, time

if sys.argv[1] == "packer":
    for _ in range(int(sys.argv[3])):
        time.sleep(0.1)
        try:
            with socket.create_connection(tuple(sys.argv[2].split(":")), 0.5) as desk:
                desk.send(b"POST /pack HTTP/1.0\r\n\r\n")
                desk.recv(4096)
        except OSError:
            pass
    sys.exit("error: out of boxes")

state = {"open": []}


def answer(key, value=None):
    if key == "order":
        state["open"].append(value)
    elif key == "pack":
        state["open"].clear()
    elif value is not None:
        state[key] = int(value)
    return json.dumps(state.get(key)).encode()


server = socket.create_server(("127.0.0.1", int(sys.argv[2])))
while True:
    try:
        with server.accept()[0] as client:
            words = client.recv(4096).decode().split()
            if words:
                client.send(b"HTTP/1.0 200 -\r\n\r\n" + answer(*words[1].split("/")[1:]))
    except OSError:
        pass
