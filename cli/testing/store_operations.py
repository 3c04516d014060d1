"""The operations of all workloads, for hiding-store.py. They read the values of the store, and give each change to `write`."""


class Declined(Exception):
    """The operation has no effect, as on any correct store."""


def transact(micros, values, write):
    done = []
    for f, key, value in micros:
        if f != "r":
            write(key, value if f == "w" else [*values.get(key, []), value])
        done.append([f, key, values.get(key) if f == "r" else value])
    return done


def on_bank(f, value, balances, change):
    if f == "read":
        return {account: balances.get(account, 10) for account in value}
    source, target, amount = value["from"], value["to"], value["amount"]
    if balances.get(source, 10) < amount:
        raise Declined
    change({**balances, source: balances.get(source, 10) - amount, target: balances.get(target, 10) + amount})


def on_lock(f, value, lock, change):
    """Each attempt is counted, so that a lock changes as often as other objects."""
    lock = {**lock, "attempts": lock["attempts"] + 1}
    is_declined = lock["held"] if f == "acquire" else f == "write" and value < lock["token"]
    if f != "write" and not is_declined:
        lock.update(held=f == "acquire", token=lock["token"] + (f == "acquire"))
    change(lock)
    if is_declined:
        raise Declined
    return lock["token"]


def on_list(f, value, items, change):
    """Sets, queues, watches and logs. Revisions and offsets begin at 1."""
    if f in ("add", "enqueue", "publish", "send"):
        change([*items, value])
        return len(items) + 1
    if f == "dequeue":
        change(items[1:])
        return items[0] if items else None
    if f == "drain":
        change([])
    if f in ("read", "drain"):
        return items
    first = value["after"] + 1 if f == "watch" else value["from"]
    return [[at, item] for at, item in enumerate(items, 1) if at >= first]


def perform(workload, f, key, value, values, write):
    if f == "txn":
        return transact(value, values, write)
    if f.startswith("commit"):
        key += ".commit"

    def change(new):
        write(key, new)
        return new

    if workload == "bank":
        return on_bank(f, value, values.get(key, {}), change)
    if workload.endswith("lock"):
        return on_lock(f, value, values.get(key, {"held": False, "token": 0, "attempts": 0}), change)
    if workload in ("counter", "unique-ids", "monotonic"):
        return values.get(key, 0) if f == "read" else change(values.get(key, 0) + (value or 1))
    if workload != "register" and not f.startswith("commit"):
        return on_list(f, value, values.get(key, []), change)
    if f == "cas" and values.get(key) != value[0]:
        raise Declined
    return values.get(key) if f in ("read", "committed") else change(value[1] if f == "cas" else value)
