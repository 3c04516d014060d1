"""Runs each line of its input in a new thread, and prints the result or the name of the error."""

import errno
import os
import sys
import threading

file = os.open("file", os.O_WRONLY | os.O_CREAT | os.O_APPEND)


def run(line):
    try:
        print(eval(line), flush=True)
    except OSError as error:
        print(errno.errorcode[error.errno], flush=True)


print("ready", flush=True)
for line in sys.stdin:
    threading.Thread(target=run, args=[line]).start()
