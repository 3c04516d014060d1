"""A key-value store on Fast Flexible Paxos, for trying Ballotproof. With N nodes it is safe if phase1 + classic > N and phase1 + 2 * fast > 2N.

GET /kv/KEY reads a value, PUT replaces it (with ?prev=VALUE only if it is that value), and GET /status says whether the node leads.
Every request, also a read, is a command in the log. A round is a pair of a counter and a node.

A round begins classic: nodes pass commands to the leader. If enough nodes answer, the leader opens it: from then on each node sends its
commands straight to all acceptors. If two of them take the same instance, the leader may have to recover it in a new round.
The node prints its promises, votes, choices and elections as JSON lines.
"""

import argparse
import asyncio
import json
import os
import random
import socket
import time
import uuid
from collections import Counter
from urllib.parse import parse_qs, urlsplit

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--node", required=True, help="n1, n2, ...")
parser.add_argument("--host", required=True, help="the address to listen on")
parser.add_argument("--port", type=int, required=True, help="the port for clients")
parser.add_argument("--peer-port", type=int, required=True, help="the port for other nodes")
parser.add_argument("--nodes", required=True, help="host:port of n1, n2, ..., separated by commas")
parser.add_argument("--quorums", type=json.loads, required=True, help='sizes, such as {"phase1": 3, "classic": 3, "fast": 4}; "fast" is optional')
parser.add_argument("--data", required=True, help="the folder for the journal")
args = parser.parse_args()

PHASE1, CLASSIC, FAST = args.quorums["phase1"], args.quorums["classic"], args.quorums.get("fast")
HEARTBEAT_SECONDS, RECOVERY_SECONDS, ELECTION_SECONDS, REQUEST_SECONDS = 0.1, 0.3, 0.5, 2
NOTHING = "{}"  # a command is JSON text
addresses = {f"n{number}": address for number, address in enumerate(args.nodes.split(","), 1)}
connections = {}  # node -> the stream to it, while there is one
waiting = {}  # command -> the future of its answer


def send(node, kind, **fields):
    """While a node cannot be reached its messages are lost, which Paxos allows."""
    message = {"kind": kind, "sender": args.node, **fields}
    if node == args.node:
        loop.call_soon(handle, message)
    elif node in connections:
        connections[node].write(json.dumps(message).encode() + b"\n")


def broadcast(kind, **fields):
    for node in addresses:
        send(node, kind, **fields)


def handle(message):
    getattr(replica, "on_" + message.pop("kind"))(**message)


def log(event, **fields):
    print(json.dumps({"event": event, **fields}), flush=True)


def pick(votes):
    """The value to propose in an instance, given the votes [round, value] that a phase-1 quorum has reported for it.

    Only the highest round counts. If that was a fast round, it may have several values. A chosen one has at least
    phase1 + fast - N of the votes, which is more than half of the reports.
    """
    if not votes:
        return NOTHING
    highest = max(round for round, _ in votes)
    counts = Counter(value for round, value in votes if round == highest)
    return max(counts, key=counts.get)


class Replica:
    def __init__(self):
        self.promised, self.votes = [0, ""], {}  # acceptor; instance -> [round, value]
        self.chosen, self.applied, self.data = {}, 0, {}  # learner
        self.leader, self.open_round, self.free, self.sent = None, None, 1, {}  # proposer; sent: instance -> own command
        self.round, self.seen, self.leads, self.phase = None, [0, ""], False, None  # leader; phase: asking, classic or fast
        self.promises, self.proposals, self.tallies, self.heard, self.queued = {}, {}, {}, {}, []
        self.first = self.next_instance = 1
        self.began_at = self.progress_at = 0
        self.open_journal()
        self.postpone_election()

    def open_journal(self):
        os.makedirs(args.data, exist_ok=True)
        self.journal = open(os.path.join(args.data, "journal"), "ab+")
        self.journal.seek(0)
        whole = 0
        for line in self.journal:
            if not line.endswith(b"\n") or b"\0" in line:
                break  # a crash tore the records after the last sync
            self.remember(json.loads(line))
            whole += len(line)
        self.journal.truncate(whole)
        os.fsync(self.journal.fileno())  # the node may have been killed before a sync
        for folder in (args.data, os.path.join(args.data, "..")):  # their new entries have to survive a power failure
            os.fsync(os.open(folder, os.O_RDONLY))
        self.apply()

    def remember(self, record):
        if "chosen" in record:
            self.chosen[record["instance"]] = record["chosen"]
            return
        self.promised = record["round"]
        if "value" in record:
            self.votes[record["instance"]] = [record["round"], record["value"]]

    def persist(self, **record):
        self.journal.write(json.dumps(record).encode() + b"\n")
        self.journal.flush()
        if "chosen" not in record:  # a lost choice can be learned again
            os.fdatasync(self.journal.fileno())
        self.remember(record)

    # The acceptor

    def admits(self, round):
        if round < self.promised:
            send(round[1], "reject", promised=self.promised)
            return False
        if self.round is not None and round > self.round:
            self.step_down()
        return True

    def on_phase1a(self, sender, round, first):
        if not self.admits(round):
            return
        self.postpone_election()
        self.open_round = None
        if round != self.promised:
            self.persist(round=round)
            log("promise", round=round)
        send(sender, "phase1b", round=round, votes=[[instance, *vote] for instance, vote in self.votes.items() if instance >= first])

    def on_phase2a(self, sender, round, instance, value, path):
        if not self.admits(round):
            return
        self.free = max(self.free, instance + 1)
        if self.votes.get(instance, [None])[0] != round:  # the first proposal of a round gets the vote
            self.persist(round=round, instance=instance, value=value)
            log("vote", instance=instance, round=round, kind=path, value=value)
        send(round[1], "phase2b", round=round, instance=instance, value=self.votes[instance][1], path=path)

    def on_heartbeat(self, sender, round, applied, open_from):
        if not self.admits(round):
            return
        self.postpone_election()
        if open_from is not None and self.open_round != round:
            voted = [instance for instance, vote in self.votes.items() if vote[0] == round]
            self.free = max(open_from, applied + 1, max(voted, default=0) + 1)
        self.leader, self.open_round = sender, None if open_from is None else round
        send(sender, "alive", applied=self.applied, up_to=applied)

    # The proposer

    def submit(self, command):
        if self.open_round is None:
            return send(self.leader or args.node, "propose", value=command)
        # A command is in one instance at a time. It is sent again only when another one is chosen there.
        instance = max(self.free, self.applied + 1, max(self.sent, default=0) + 1)
        self.sent[instance], self.free = command, instance + 1
        broadcast("phase2a", round=self.open_round, instance=instance, value=command, path="fast")

    # The leader

    def postpone_election(self):
        self.election_at = time.monotonic() + ELECTION_SECONDS * random.uniform(1, 2)

    def step_down(self):
        if self.leads:
            print(f"{args.node} no longer leads", flush=True)
        self.round, self.leads, self.phase, self.queued = None, False, None, []
        self.postpone_election()

    def begin_round(self):
        self.round = [max(self.seen, self.promised)[0] + 1, args.node]
        self.phase, self.promises, self.first, self.began_at = "asking", {}, self.applied + 1, time.monotonic()
        self.on_phase1a(args.node, self.round, self.first)  # on disk first, so that a restart never uses the round again
        broadcast("phase1a", round=self.round, first=self.first)

    def on_phase1b(self, sender, round, votes):
        if round != self.round or self.phase != "asking":
            return
        self.promises[sender], self.heard[sender] = votes, time.monotonic()
        if len(self.promises) < PHASE1:
            return
        reported = {}
        for votes in self.promises.values():
            for instance, *vote in votes:
                reported.setdefault(instance, []).append(vote)
        if not self.leads:
            print(f"{args.node} leads in round {round[0]}", flush=True)
        log("election", round=round, voters=sorted(self.promises))
        self.leads, self.phase, self.began_at = True, "classic", time.monotonic()
        self.proposals, self.tallies, self.next_instance = {}, {}, self.first
        picked = [pick(reported.get(instance, [])) for instance in range(self.first, max(reported, default=0) + 1)]
        commands, self.queued = picked + self.queued, []
        self.send_heartbeat()
        for value in commands:
            self.on_propose(args.node, value)

    def on_propose(self, sender, value):
        if self.phase == "fast":
            self.submit(value) if self.open_round == self.round else self.queued.append(value)
        elif self.phase == "classic":
            self.proposals[self.next_instance] = value
            broadcast("phase2a", round=self.round, instance=self.next_instance, value=value, path="classic")
            self.next_instance += 1
        elif self.leads:
            self.queued.append(value)

    def on_phase2b(self, sender, round, instance, value, path):
        if round != self.round or (instance in self.chosen and instance not in self.proposals):
            return
        if not self.tallies:
            self.progress_at = time.monotonic()
        tally = self.tallies.setdefault(instance, {})
        tally[sender] = value
        voters = sorted(node for node in tally if tally[node] == value)
        if len(voters) >= (FAST if path == "fast" else CLASSIC):
            log("choice", instance=instance, round=round, kind=path, value=value, voters=voters)
            del self.tallies[instance]
            self.proposals.pop(instance, None)
            self.on_chosen(args.node, [[instance, value]])
            broadcast("chosen", values=[[instance, value]])
        elif path == "fast" and max(Counter(tally.values()).values()) + len(addresses) - len(tally) < FAST:
            self.begin_round()  # a collision: no value can get a fast quorum

    def on_alive(self, sender, applied, up_to):
        self.heard[sender] = time.monotonic()
        if applied < up_to:
            send(sender, "chosen", values=[[one, self.chosen[one]] for one in range(applied + 1, min(up_to, applied + 500) + 1)])

    def on_reject(self, sender, promised):
        if self.round is not None and promised > self.round:
            self.seen = max(self.seen, promised)
            self.begin_round() if self.leads else self.step_down()

    def answering(self, seconds):
        return 1 + sum(time.monotonic() - at < seconds for node, at in self.heard.items() if node != args.node)

    def send_heartbeat(self):
        open_from = self.next_instance if self.phase == "fast" else None
        broadcast("heartbeat", round=self.round, applied=self.applied, open_from=open_from)

    def tick(self):
        now = time.monotonic()
        if not self.leads:
            if now > self.election_at:
                self.begin_round()
            return
        if now - self.began_at > 2 * ELECTION_SECONDS and self.phase == "asking":
            return self.step_down()
        if now - self.began_at > 2 * ELECTION_SECONDS and self.answering(2 * ELECTION_SECONDS) < CLASSIC:
            return self.step_down()
        if self.phase == "asking":
            return broadcast("phase1a", round=self.round, first=self.first)
        is_open = self.tallies or self.queued or max(self.chosen, default=0) > self.applied
        if self.phase == "fast" and is_open and now - self.progress_at > RECOVERY_SECONDS:
            return self.begin_round()  # too few votes have come, or an instance was left out
        if self.phase == "classic" and FAST and now - self.began_at > RECOVERY_SECONDS and self.answering(RECOVERY_SECONDS) >= FAST:
            self.phase, self.progress_at = "fast", now
        self.send_heartbeat()
        for instance, value in self.proposals.items():
            for node in sorted(addresses.keys() - self.tallies.get(instance, {}).keys()):
                send(node, "phase2a", round=self.round, instance=instance, value=value, path="classic")

    # The learner

    def on_chosen(self, sender, values):
        for instance, value in values:
            if instance not in self.chosen:
                self.persist(instance=instance, chosen=value)
        self.apply()

    def apply(self):
        while self.applied + 1 in self.chosen:
            self.applied += 1
            self.progress_at = time.monotonic()
            command, own = self.chosen[self.applied], self.sent.pop(self.applied, None)
            answer = self.execute(json.loads(command))
            client = waiting.pop(command, None)
            if client is not None and not client.done():
                client.set_result(answer)
            if own not in (None, command):
                self.submit(own)

    def execute(self, command):
        old = self.data.get(command.get("key"))
        if command.get("do") != "write":
            return (404, "") if old is None else (200, old)
        if command["prev"] not in (None, old or "null"):
            return 409, "another value"
        self.data[command["key"]] = command["value"]
        return 200, ""


async def perform(method, target, body):
    url = urlsplit(target)
    if url.path == "/status":
        return 200, json.dumps({"leads": replica.leads})
    fields = {"do": "write", "value": body, "prev": parse_qs(url.query).get("prev", [None])[0]} if method == "PUT" else {"do": "read"}
    command = json.dumps({"id": uuid.uuid4().hex[:12], "key": url.path.removeprefix("/kv/"), **fields})
    waiting[command] = loop.create_future()
    replica.submit(command)
    try:
        return await asyncio.wait_for(waiting[command], REQUEST_SECONDS)
    except asyncio.TimeoutError:
        waiting.pop(command, None)
        return 504, "not chosen in time"


async def serve_client(reader, writer):
    try:
        while True:
            request, *headers = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
            length = next((int(line.split(":")[1]) for line in headers if line.lower().startswith("content-length:")), 0)
            status, text = await perform(*request.split()[:2], (await reader.readexactly(length)).decode())
            writer.write(f"HTTP/1.1 {status} -\r\nContent-Length: {len(text.encode())}\r\n\r\n{text}".encode())
    except (OSError, asyncio.IncompleteReadError):
        writer.close()


async def serve_peer(reader, writer):
    try:
        while True:
            handle(json.loads(await reader.readuntil(b"\n")))
    except (OSError, asyncio.IncompleteReadError):
        writer.close()  # the sender connects again


async def stay_connected(node):
    host, port = addresses[node].rsplit(":", 1)
    while True:
        try:
            reader, writer = await asyncio.wait_for(asyncio.open_connection(host, int(port), family=socket.AF_INET), 0.5)
            if hasattr(socket, "TCP_USER_TIMEOUT"):  # gives up a connection whose packets are dropped
                writer.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 1000)
            connections[node] = writer
            await reader.read()
        except (OSError, asyncio.TimeoutError):
            pass
        if node in connections:
            connections.pop(node).close()
        await asyncio.sleep(HEARTBEAT_SECONDS)


async def tick():
    while True:
        await asyncio.sleep(HEARTBEAT_SECONDS)
        replica.tick()


async def main():
    await asyncio.start_server(serve_peer, args.host, args.peer_port, limit=2**26)
    await asyncio.start_server(serve_client, args.host, args.port)
    print(f"{args.node} listens on {args.port}, with phase1={PHASE1}, classic={CLASSIC} and fast={FAST}", flush=True)
    await asyncio.gather(tick(), *(stay_connected(node) for node in addresses if node != args.node))


loop = asyncio.new_event_loop()
replica = Replica()
loop.run_until_complete(main())
