import json
import sys
from http.client import HTTPConnection

address, port = sys.argv[1], int(sys.argv[2])


# CHANGE: one operation in the protocol of your system. Answer "fail" only if it certainly had no effect.
def perform(f, key, value):
    connection = HTTPConnection(address, port, timeout=5)
    try:
        connection.connect()
    except OSError as error:
        return {"type": "fail", "error": str(error)}  # nothing was sent
    path = f"/kv/{key}"
    if f == "read":
        connection.request("GET", path)
    elif f == "write":
        connection.request("PUT", path, str(value))
    else:
        connection.request("PUT", f"{path}?prev={value[0]}", str(value[1]))
    response = connection.getresponse()
    text = response.read().decode()
    if f == "read" and response.status == 404:
        return {"type": "ok", "value": None}
    if response.status == 200:
        return {"type": "ok", "value": int(text) if f == "read" else value}
    return {"type": "fail" if response.status == 409 else "info", "error": text}


for line in sys.stdin:
    operation = json.loads(line)
    try:
        result = perform(operation["f"], operation.get("key"), operation["value"])
    except Exception as error:
        result = {"type": "info", "error": repr(error)}
    print(json.dumps(result), flush=True)
