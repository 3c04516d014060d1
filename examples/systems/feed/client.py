"""A client of the feed for the workload watch. A thread reads the stream, and each watch takes what has arrived."""

import json
import queue
import sys
import threading
from urllib.request import urlopen

url = f"http://{sys.argv[1]}:{sys.argv[2]}/"
events, reached = None, None


def subscribe(after):
    response, arrived = urlopen(f"{url}{after}"), queue.Queue()

    def read():
        try:
            for line in response:
                arrived.put(json.loads(line))
        finally:
            arrived.put(None)

    threading.Thread(target=read, daemon=True).start()
    return arrived


def watch(request):
    global events, reached
    if request["after"] != reached:
        events, reached = subscribe(request["after"]), request["after"]
    changes = [events.get() for _ in range(events.qsize())]
    if None in changes:
        reached = None
        raise OSError("the stream ended")
    if changes:
        reached = changes[-1][0]
    return changes


def publish(value):
    return int(urlopen(url, str(value).encode(), timeout=5).read())


for line in sys.stdin:
    operation = json.loads(line)
    try:
        result = {"type": "ok", "value": {"watch": watch, "publish": publish}[operation["f"]](operation["value"])}
    except Exception as error:
        is_refused = isinstance(getattr(error, "reason", None), ConnectionRefusedError)
        result = {"type": "fail" if is_refused else "info", "error": repr(error)}
    print(json.dumps(result), flush=True)
