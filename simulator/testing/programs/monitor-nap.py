"""Naps as Go's monitor thread does, beside threads that wait in the given ways, and prints the length of the nap in ms."""
import ctypes
import select
import sys
import threading
import time
from architecture import CALLS

waits = {
    'epoll': lambda: select.epoll().poll(),
    'futex': lambda: threading.Event().wait(),
    'late-sleep': lambda: (threading.Event().wait(0.3), time.sleep(60)),
}
for name in sys.argv[1:]:
    threading.Thread(target=waits[name], daemon=True).start()
time.sleep(0.1)
start = time.monotonic()
ctypes.CDLL(None).syscall(CALLS['nanosleep'], (ctypes.c_long * 2)(0, 20_000), None)
print(round((time.monotonic() - start) * 1000))
