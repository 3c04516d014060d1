"""A store that appends each write to one file, in a page of its own. Usage: slot-store.py PORT FOLDER BUG"""
import contextlib, os, socket, sys, time

port, folder, bug = sys.argv[1:]
os.chdir(folder)
SLOT = 4096


def save(record, at):
    os.pwrite(slots, record.ljust(SLOT), at)
    if bug == "none-syncs-reader-first":  # it ignores this result, because the writer gets the error too
        with contextlib.suppress(OSError):
            os.fdatasync(second)
        time.sleep(0.2)
    while True:
        try:
            return os.fdatasync(slots)
        except OSError:
            if not bug.startswith("repeats-sync"):
                os._exit(1)
            time.sleep(0.05)


def answer(method, key, value=b""):
    if method == b"PUT":
        offsets[key] = os.fstat(slots).st_size
        save(key + b" " + value, offsets[key])
    try:
        return (200, os.pread(slots, SLOT, offsets[key]).split()[1]) if key in offsets else (404, b"")
    except OSError:
        return (404 if bug == "hides-error" and method == b"GET" else 500, b"")


rounds = 1
while bug == "times-itself":
    began = time.perf_counter()
    max(range(rounds := rounds * 3))
    if time.perf_counter() - began > 1e-5:
        break

is_new = not os.path.exists("slots")
slots = os.open("slots", os.O_RDWR | os.O_CREAT)
second = os.open("slots", os.O_RDWR if bug.endswith("beside-writer") else os.O_RDONLY)
if os.fstat(slots).st_size == 0:
    if not is_new and bug == "needs-header":
        sys.exit("no header")
    if not is_new and bug == "awaits-header":
        time.sleep(3600)
    print("formatting", flush=True)
    save(b"header", 0)
if bug == "never-starts":
    sys.exit("wrong option")
if bug != "skips-folder":
    os.fsync(os.open(".", os.O_RDONLY))
offsets = {}
for at in range(0, os.fstat(slots).st_size, SLOT):
    record = os.pread(slots, SLOT, at)
    if bug == "refuses-torn" and (len(record) < SLOT or 0 in record):
        sys.exit("torn record")
    if record[0] == 0:
        break
    offsets[record.split()[0]] = at
save(record, at)  # its sync may have failed

server = socket.create_server(("127.0.0.1", int(port)))
while True:
    with server.accept()[0] as client:
        words = client.recv(SLOT).split()
        if words:
            client.send(b"HTTP/1.0 %d -\r\n\r\n%s" % answer(words[0], *words[1].split(b"/")[1:]))
