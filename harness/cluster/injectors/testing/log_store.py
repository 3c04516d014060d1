"""A register store with checksummed records in a preallocated file. Usage: log_store.py PORT DATA FLAW

It reads the file through a mapping, and also writes a diary that it never reads. With the flaw `strict`, it does not start if the last record
is incomplete.
"""

import mmap
import os
import socket
import sys
import zlib

port, flaw = int(sys.argv[1]), sys.argv[3]
os.chdir(sys.argv[2])
RECORD, UNUSED = 100, b"\xff"
records, diary = os.open("records", os.O_RDWR | os.O_CREAT), open("diary", "a")
if os.fstat(records).st_size == 0:
    os.write(records, UNUSED * 2**20)


def record(key, value):
    text = f"{key} {value} ".encode()
    return (text + b"%d" % zlib.crc32(text)).ljust(RECORD)


data, end = {}, 0
with mmap.mmap(records, 0, prot=mmap.PROT_READ) as view:
    while not (stored := view[end : end + RECORD]).endswith(UNUSED):
        key, value, *_ = stored.decode().split() + ["", ""]
        if stored != record(key, value):
            sys.exit(f"error: bad record at {end}")
        data[key], end = value, end + RECORD
if flaw == "strict" and stored != UNUSED * RECORD:
    sys.exit("error: incomplete record")


def put(key, value):
    global end
    print(f"{key} is now {value}. " * 60, file=diary, flush=True)
    end += os.pwrite(records, record(key, value), end)
    os.fsync(records)
    data[key] = value


listener = socket.create_server(("127.0.0.1", port))
while True:
    with listener.accept()[0] as client, client.makefile("rb") as request:
        words = request.readline().decode().split()
        while request.readline().strip():
            pass
        if len(words) < 3:
            continue
        key, _, value = words[1].partition("?")
        if words[0] == "PUT":
            put(key, value)
        text = data.get(key, "")
        client.sendall(f"HTTP/1.1 {200 if text else 404} -\r\nConnection: close\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode())
