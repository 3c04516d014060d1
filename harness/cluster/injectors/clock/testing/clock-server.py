"""A server for tests of wrong clocks. Usage: clock-server.py PORT BEHAVIOUR

Each connection sends one word, and gets one number. "blind" never asks libc for the time, and "stranded" keeps a wait going that
goes past the slots of the dynamic linker.
"""

import ctypes
import multiprocessing
import os
import socket
import subprocess
import sys
import threading
import time

port, behaviour = sys.argv[1:]
libc = ctypes.CDLL(None)
never = multiprocessing.Semaphore(0)  # waits with sem_timedwait, on the wall clock
ended_waits = threading.Semaphore(0)


def direct_time():
    now = (ctypes.c_long * 2)()
    libc.syscall(113 if os.uname().machine == "aarch64" else 228, 0, now)
    return now[0] + now[1] / 1e9


def stranded():
    semaphore = ctypes.create_string_buffer(32)
    while True:
        seconds, rest = divmod(time.time() + 0.1, 1)
        libc.sem_timedwait(semaphore, (ctypes.c_long * 4)(int(seconds), int(rest * 1e9)))
        ended_waits.release()


def strand():
    threading.Thread(target=stranded, daemon=True).start()
    return 0


def waited(seconds):
    began = time.monotonic()
    never.acquire(timeout=seconds)
    return time.monotonic() - began


def child():
    """A new program, without the environment and the session of its parent. It waits for a wrong clock."""
    code = f"import time\nfor _ in range(500):\n if abs(time.time() - {time.time()}) < 600: break\n time.sleep(0.01)\nprint(time.time())"
    return float(subprocess.check_output([sys.executable, "-c", code], env={}, start_new_session=True)) - direct_time()


answers = {
    "ahead": lambda: 0 if behaviour == "blind" else time.time() - direct_time(),
    "time": lambda: libc.time(None) - direct_time(),
    "child": child,
    "wait": lambda: waited(0.2),
    "long-wait": lambda: waited(1.3),
    "strand": strand,
}

if behaviour == "stranded":
    strand()
    # The agent only samples the waits. On a busy machine, the short trial after the start may have no usable sample.
    for _ in range(40):
        ended_waits.acquire()
with socket.create_server(("127.0.0.1", int(port))) as server:
    while True:
        with server.accept()[0] as client:
            word = client.recv(99).decode()
            if word:
                client.sendall(str(answers[word]()).encode())
