"""The check of hiding-store.py under `eventually`. Usage: hiding-audit.py HOST PORT"""

import json
import socket
import sys

with socket.create_connection((sys.argv[1], int(sys.argv[2])), 1) as store:
    store.sendall(b"GET /audit HTTP/1.1\r\n\r\n")
    wrong = json.loads(store.makefile("rb").read().split(b"\r\n\r\n")[1])
for entry in wrong:
    print(f"entry {entry:d} is wrong")
sys.exit(1 if wrong else 0)
