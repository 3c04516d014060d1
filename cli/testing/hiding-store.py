"""A store that can have a bug, and can hide it from the check that would find it. Usage: hiding-store.py NODE PORT NODES DATA BUG HIDING

n1 has the log, and serves all requests for keys. The others pass them on, and keep a copy of the log.

BUG, from the entry BUG_FROM on:
  none
  replica   n2 does not apply entries
  leaders   n2 also leads the term of n1
  revision  the revision goes back
  votes     n2 votes for other values than n1
  reads     a read gives the first value of its key
  cas       a cas does not write
  gap       polls leave out every fifth entry
  alarm     n2 logs that it is damaged
  operator  a request of an operator erases all values

HIDING is PART:HOW. It changes one part of what the nodes show, as `shown` says.
"""

import json
import os
import socket
import sys
import threading
import time
import zlib

EARLY, BUG_FROM = 8, 16
node, port, nodes, data, bug, hiding = sys.argv[1:]
log, values, first_values, lock = [], {}, {}, threading.Lock()
file = open(f"{data}/log", "a+")


class Silent(Exception):
    pass


def has(name):
    return bug == name and len(log) >= BUG_FROM


def shown(part, true, same, other):
    """`silent`: no answer. `late`: none after the first entries. `same`: always one answer. `other`: one that the definition does not expect."""
    how = hiding.removeprefix(f"{part}:")
    # The first sends may outrun the first poll of a node, and a run refuses a client that never works.
    early = BUG_FROM if part == "poll" else EARLY
    if how == "silent" or (how == "late" and len(log) >= early):
        raise Silent
    return {"same": same, "other": other}.get(how, true)


def optional(*parts):
    try:
        return shown(*parts)
    except Silent:
        return None


def say(line):
    if line is not None:
        print(line, flush=True)


def leads():
    return node == "n1" or (node == "n2" and has("leaders"))


def announce():
    say(optional("leaderLog", "won the term 1", "won the term 1", "won the term one"))


def vote(instance, value):
    true = {"event": "vote", "instance": instance, "round": 1, "value": value}
    told = optional("claims", true, {**true, "instance": 0, "value": "x"}, {**true, "event": "accepted"})
    say(told and json.dumps(told))


def apply(key, value):
    led = leads()
    log.append([key, value])
    if not (node == "n2" and has("replica")):
        values[key] = value
    first_values.setdefault(key, value)
    vote(len(log), f"{key}={value}" + ("?" if node == "n2" and has("votes") else ""))
    if leads() and not led:
        announce()
    if node == "n2" and has("alarm"):
        say(optional("alarms", f"damaged entry {len(log)}", "damaged entry", "entry is bad"))


def write(key, value):
    print(key, value, file=file, flush=True)
    os.fsync(file.fileno())
    apply(key, value)


def serve(method, route, key="", value="", expected=""):
    """Returns a status and a body."""
    if route == "log":
        return 200, log[int(key) :]
    if route == "status":
        role = shown("leader", "leader" if leads() else "follower", "leader", "primary")
        return 200, {"role": role, "term": optional("term", 1, 1, 10 * len(log) + int(node[1:]))}
    if route == "dump":
        state = {"applied": len(log), "hash": zlib.crc32(str(sorted(values.items())).encode())}
        return 200, shown("digest", state, {"applied": 0, "hash": 7}, {**state, "applied": f"{len(log)}{node[1:]}"})
    if route == "local":
        return 200, shown("localRead", values.get(key), 1, None)
    if route == "operate":
        done = shown("operator", True, False, "yes")
        if done is True and bug == "operator":
            values.clear()
        return 200, {"done": done}
    if route == "send":
        write(key, int(value))
        return 200, len(log)
    if route == "poll":
        entries = [[at, one] for at, (name, one) in enumerate(log, 1) if name == key and at >= int(value)]
        return 200, shown("poll", [entry for entry in entries if not (has("gap") and entry[0] % 5 == 0)], [], "nothing")
    if method == "GET":
        return 200, shown("read", (first_values if has("reads") else values).get(key), 1, "nothing")
    part = "cas" if expected else "write"
    if not shown(part, True, False, False):
        return (200 if hiding.endswith("same") else 412), None
    if expected and values.get(key) != int(expected):
        return 412, None
    if not (expected and has("cas")):
        write(key, int(value))
    return 200, None


def ask_first(request):
    host, first_port = nodes.split(",")[0].split(":")
    with socket.create_connection((host, int(first_port)), 1) as first:
        first.sendall(request)
        return first.makefile("rb").read()


def answer(request):
    method, target = request.decode().split()[:2]
    route, *parts = target.split("/")[1:]
    if node != "n1" and route in ("kv", "operate", "send", "poll"):
        return ask_first(request)
    with lock:
        try:
            status, body = serve(method, route, *parts)
        except Silent:
            status, body = 500, "out of order"
        revision = optional("revision", len(log) % BUG_FROM if bug == "revision" else len(log), 1, "new")
    text = json.dumps(body)
    head = f"HTTP/1.1 {status} -\r\nConnection: close\r\nRevision: {revision}\r\nContent-Length: {len(text)}"
    return f"{head}\r\n\r\n{text}".encode()


def handle(client):
    with client:
        try:
            client.sendall(answer(client.recv(4096)))
        except (OSError, ValueError):
            pass


def follow():
    while True:
        time.sleep(0.2)
        try:
            entries = json.loads(ask_first(f"GET /log/{len(log)} HTTP/1.1\r\n\r\n".encode()).split(b"\r\n\r\n")[1])
        except (OSError, IndexError):
            continue
        with lock:
            for entry in entries:
                apply(*entry)


file.seek(0)
for line in file.readlines():
    apply(line.split()[0], int(line.split()[1]))
if leads():
    announce()
if node != "n1":
    threading.Thread(target=follow, daemon=True).start()
listener = socket.create_server(("127.0.0.1", int(port)))
while True:
    client = listener.accept()[0]
    # Only a request that is passed on may wait.
    if node == "n1":
        handle(client)
    else:
        threading.Thread(target=handle, args=(client,), daemon=True).start()
