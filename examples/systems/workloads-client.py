"""A client of my-kv for several workloads. Each operation names its workload."""

import json
import sys
from http.client import HTTPConnection
from urllib.parse import quote

address, port = sys.argv[1], int(sys.argv[2])
OPENING_BALANCE = 10  # of every account, before its first transfer


class NoEffect(Exception):
    """The operation certainly changed nothing."""


def request(method, path, body=None):
    connection = HTTPConnection(address, port, timeout=5)
    try:
        connection.connect()
    except OSError as error:
        raise NoEffect(error)  # nothing was sent
    connection.request(method, f"/kv/{path}", body)
    response = connection.getresponse()
    text = response.read().decode()
    if response.status == 409:
        raise NoEffect(text)
    if response.status not in (200, 404):
        raise OSError(text)
    return text


def encoded(value):
    return json.dumps(value, separators=(",", ":"))


def read(key):
    return json.loads(request("GET", key) or "null")


def cas(key, old, new):
    request("PUT", f"{key}?prev={quote(encoded(old))}", encoded(new))
    return new


def increment(key, _):
    old = read(key)
    return cas(key, old, (old or 0) + 1)


def balances(bank, accounts):
    return {account: (bank or {}).get(account, OPENING_BALANCE) for account in accounts}


def transfer(key, value):
    """All accounts of a bank are one value, so that one cas changes both balances."""
    old = read(key)
    payer, payee, amount = value["from"], value["to"], value["amount"]
    before = balances(old, [payer, payee])
    if before[payer] < amount:
        raise NoEffect("not enough money")
    cas(key, old, {**(old or {}), payer: before[payer] - amount, payee: before[payee] + amount})


operations = {
    "register": {
        "read": lambda key, _: read(key),
        "write": lambda key, value: request("PUT", key, encoded(value)),
        "cas": lambda key, value: cas(key, *value),
    },
    "set": {
        "add": lambda _, value: request("POST", "set", f"{value},"),
        "read": lambda *_: [int(element) for element in request("GET", "set").split(",")[:-1]],
    },
    "bank": {"transfer": transfer, "read": lambda key, accounts: balances(read(key), accounts)},
    "counter": {"add": increment, "read": lambda key, _: read(key) or 0},
    "unique-ids": {"generate": increment},
    "monotonic": {"increment": increment, "read": lambda key, _: read(key) or 0},
}

for line in sys.stdin:
    operation = json.loads(line)
    perform = operations[operation["workload"]][operation["f"]]
    try:
        result = {"type": "ok", "value": perform(operation.get("key"), operation["value"])}
    except Exception as error:
        result = {"type": "fail" if isinstance(error, NoEffect) else "info", "error": repr(error)}
    print(json.dumps(result), flush=True)
