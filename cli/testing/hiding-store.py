"""A store that can have a bug, and can hide it from the check that would find it. Usage: hiding-store.py NODE PORT NODES DATA BUGS HIDING

n1 has the log, and serves all requests for keys. The others pass them on, and keep a copy of the log.

BUGS, with commas between them. Most begin with the entry BUG_FROM:
  none
  replica   n2 does not apply entries
  leaders   n2 also leads the term of n1
  revision  the revision goes back
  votes     n2 votes for other values than n1
  reads     a read gives the first value of its key
  cas       a cas does not write
  gap       polls and reads of leases leave out every fifth entry
  alarm     n2 logs that it is damaged
  operator  a request of an operator erases all values

These concern only one part, or the operations of store_operations.py:
  wrong-term, wrong-leaderLog, wrong-digest, wrong-localRead
               that part of n2 contradicts n1
  audit        the audit lists a wrong entry
  assertion    an assertion of n2 fails
  repeats      a request that is sent twice takes effect twice
  torn         a transaction makes only its first change
  refuses-F    after a request of an operator, the operation F is refused for ever
  waits        n1 takes no write while n3 does not follow it
  excusable    no bug, if the definition excuses it: an alarm, a failed assertion, and duplicates in logs

HIDING is PART:HOW. It changes one part of what the nodes show, as `shown` says.
"""

import json
import os
import socket
import sys
import threading
import time
import zlib
from urllib.parse import unquote

sys.dont_write_bytecode = True
from store_operations import Declined, perform

node, port, nodes, data, bugs, hiding = sys.argv[1:]
bugs = bugs.split(",")
EARLY, BUG_FROM = 8, 16
# The trial of a log and the first sends outrun the first poll of a node, and a run refuses a client that never works.
if hiding == "poll:late":
    EARLY = BUG_FROM = 32
log, values, first_values, lock = [], {}, {}, threading.Lock()
answers, followed_at, operated = {}, {}, threading.Event()
file = open(f"{data}/log", "a+")


class Silent(Exception):
    pass


def has(name):
    return name in bugs and len(log) >= BUG_FROM


def is_wrong(part):
    return node == "n2" and has(f"wrong-{part}")


def shown(part, true, same, other):
    """`silent`: no answer. `late`: none after the first entries. `same`: always one answer. `other`: one that the definition does not expect."""
    how = hiding.removeprefix(f"{part}:")
    if how == "silent" or (how == "late" and len(log) >= EARLY):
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


def check(message, condition):
    record = {"assert_type": "always", "must_hit": True, "hit": True, "condition": condition, "message": message}
    with open(f"{os.environ['ANTITHESIS_OUTPUT_DIR']}/sdk.jsonl", "a") as output:
        print(json.dumps({"antithesis_assert": record}), file=output)


def apply(key, value):
    led = leads()
    log.append([key, value])
    if key == "*":
        values.clear()
    elif not (node == "n2" and has("replica")):
        values[key] = value
    first_values.setdefault(key, value)
    vote(len(log), f"{key}={value}" + ("?" if node == "n2" and has("votes") else ""))
    if (leads() and not led) or (is_wrong("leaderLog") and len(log) == BUG_FROM):
        announce()
    if node == "n2" and has("alarm"):
        say(optional("alarms", f"damaged entry {len(log)}", "damaged entry", "entry is bad"))
    if "excusable" in bugs and len(log) == BUG_FROM:
        say("damaged entry in a cache")
        check("the cache is warm", False)
        check("the entries are in order", not (node == "n2" and has("assertion")))


def write(key, value):
    print(json.dumps([key, value]), file=file, flush=True)
    os.fsync(file.fileno())
    apply(key, value)


def operate(workload, f, key, value, request_id):
    """Returns a status and a body."""
    if operated.is_set() and f"refuses-{f}" in bugs:
        return 503, "out of order"
    if request_id in answers and not has("repeats"):
        return answers[request_id]
    first, value = len(log), json.loads(unquote(value))

    def change(*entry):
        if has("waits") and time.monotonic() - followed_at.get("n3", 0) > 0.3:
            raise Silent
        if not (has("torn") and len(log) > first):
            write(*entry)

    try:
        result = perform(workload, f, key, value, values, change)
        if f == "send" and "excusable" in bugs and value % 7 == 0:
            perform(workload, f, key, value, values, change)
        if workload == "http-leases" and f == "read":
            held = [one for one in result["held"] if one[0] % 5 or not has("gap")]
            result = {"held": shown("held", held, [], "nothing")}
        if workload == "http-leases" and result == {"isGone": True}:
            return 404, None
        answers[request_id] = 200, [one for one in result if one[0] % 5] if f == "poll" and has("gap") else result
    except Declined:
        answers[request_id] = 412, None
    return answers[request_id]


def serve(method, route, key="", value="", expected="", *more):
    """Returns a status and a body."""
    if route == "op":
        return operate(key, value, expected, *more)
    if route == "log":
        followed_at[value] = time.monotonic()
        return 200, log[int(key) :]
    if route == "status":
        role = shown("leader", "leader" if leads() or is_wrong("term") else "follower", "leader", "primary")
        return 200, {"role": role, "term": optional("term", 1, 1, 10 * len(log) + int(node[1:]))}
    if route == "dump":
        state = {"applied": len(log), "hash": zlib.crc32(str(sorted(values.items())).encode(), is_wrong("digest"))}
        return 200, shown("digest", state, {"applied": 0, "hash": 7}, {**state, "applied": f"{len(log)}{node[1:]}"})
    if route == "local":
        own = list(enumerate(values.get(key, []), 1)) if key.startswith("log") else values.get(key)
        if isinstance(own, dict) and "compacted" in own:
            own = perform("ranges", "read", key, {"read": [0, 10**8]}, values, None)
        return 200, shown("localRead", -1 if is_wrong("localRead") else own, 1, None)
    if route == "operate":
        done = shown("operator", True, False, "yes")
        operated.set()
        if done is True and "operator" in bugs:
            write("*", None)
        return 200, {"done": done}
    if route == "audit":
        return 200, shown("audit", [BUG_FROM] if has("audit") else [], [], None)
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
    if node != "n1" and route in ("kv", "op", "operate", "send", "poll"):
        return ask_first(request)
    with lock:
        try:
            status, body = serve(method, route, *parts)
        except Silent:
            status, body = 500, "out of order"
        revision = optional("revision", len(log) % BUG_FROM if "revision" in bugs else len(log), 1, "new")
        # Polls may lag.
        if parts[:2] == ["lagging-log", "poll"]:
            revision //= 2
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
            entries = json.loads(ask_first(f"GET /log/{len(log)}/{node} HTTP/1.1\r\n\r\n".encode()).split(b"\r\n\r\n")[1])
        except (OSError, IndexError):
            continue
        with lock:
            for entry in entries:
                apply(*entry)


file.seek(0)
for line in file.readlines():
    apply(*json.loads(line))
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
