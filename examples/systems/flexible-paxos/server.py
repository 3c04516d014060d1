"""A key-value store on Flexible Paxos, for trying Ballotproof. It is safe if phase1 + classic > the number of nodes.

GET /kv/KEY reads a value, PUT replaces it (with ?prev=VALUE only if it is that value), and GET /status says whether the node leads.
Every request, also a read, is a command in the log. A round is a pair of a counter and a node.
The node prints its promises, votes, choices and elections as JSON lines.
"""

import argparse
import json
import os
import queue
import random
import socket
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--node", required=True, help="n1, n2, ...")
parser.add_argument("--host", required=True, help="the address to listen on")
parser.add_argument("--port", type=int, required=True, help="the port for clients")
parser.add_argument("--peer-port", type=int, required=True, help="the port for other nodes")
parser.add_argument("--nodes", required=True, help="host:port of n1, n2, ..., separated by commas")
parser.add_argument("--phase1", type=int, required=True, help="promises that a new leader needs")
parser.add_argument("--classic", type=int, required=True, help="votes that choose a value")
parser.add_argument("--data", required=True, help="the folder for the journal")
args = parser.parse_args()

HEARTBEAT_SECONDS, ELECTION_SECONDS, REQUEST_SECONDS = 0.1, 0.5, 2
addresses = {f"n{number}": address for number, address in enumerate(args.nodes.split(","), 1)}
inbox = queue.SimpleQueue()  # one thread handles all messages, so the state needs no lock
outboxes = {node: inbox if node == args.node else queue.SimpleQueue() for node in addresses}
waiting = {}  # command id -> queue for the answer to the client


def send(node, kind, **fields):
    outboxes[node].put({"kind": kind, "sender": args.node, **fields})


def broadcast(kind, **fields):
    for node in addresses:
        send(node, kind, **fields)


def log(event, **fields):
    print(json.dumps({"event": event, **fields}), flush=True)


class Replica:
    def __init__(self):
        self.promised, self.votes = [0, ""], {}  # acceptor; instance -> [round, value]
        self.chosen, self.applied, self.data, self.leader = {}, 0, {}, None  # learner
        self.round, self.seen, self.promises, self.leads = None, [0, ""], {}, False  # proposer
        self.proposals, self.voters, self.heard = {}, {}, {}
        self.first = self.next_instance = 1
        self.open_journal()
        self.postpone_election()

    def open_journal(self):
        os.makedirs(args.data, exist_ok=True)
        self.journal = open(os.path.join(args.data, "journal"), "ab+")
        self.journal.seek(0)
        whole = 0
        for line in self.journal:
            if not line.endswith(b"\n"):
                break  # a crash tore the last record
            self.remember(json.loads(line))
            whole += len(line)
        self.journal.truncate(whole)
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

    def admits(self, sender, round):
        if round < self.promised:
            send(sender, "reject", promised=self.promised)
            return False
        if self.round is not None and round > self.round:
            self.step_down()
        self.postpone_election()
        return True

    def on_phase1a(self, sender, round, first):
        if not self.admits(sender, round):
            return
        if round != self.promised:
            self.persist(round=round)
            log("promise", round=round)
        send(sender, "phase1b", round=round, votes=[[instance, *vote] for instance, vote in self.votes.items() if instance >= first])

    def on_phase2a(self, sender, round, instance, value):
        if not self.admits(sender, round):
            return
        if self.votes.get(instance) != [round, value]:
            self.persist(round=round, instance=instance, value=value)
        log("vote", instance=instance, round=round, value=value)
        send(sender, "phase2b", round=round, instance=instance)

    def on_heartbeat(self, sender, round, applied):
        if self.admits(sender, round):
            self.leader = sender
            send(sender, "alive", applied=self.applied, up_to=applied)

    # The proposer

    def postpone_election(self):
        self.election_at = time.monotonic() + ELECTION_SECONDS * random.uniform(1, 2)

    def step_down(self):
        if self.leads:
            print(f"{args.node} no longer leads", flush=True)
        self.round, self.leads = None, False
        self.postpone_election()

    def begin_round(self):
        self.step_down()
        self.round, self.promises, self.first = [max(self.seen, self.promised)[0] + 1, args.node], {}, self.applied + 1
        self.on_phase1a(args.node, self.round, self.first)  # on disk first, so that a restart never uses the round again
        broadcast("phase1a", round=self.round, first=self.first)

    def on_phase1b(self, sender, round, votes):
        if round != self.round or self.leads:
            return
        self.promises[sender] = votes
        if len(self.promises) < args.phase1:
            return
        reported = sorted((vote for votes in self.promises.values() for vote in votes), key=lambda vote: vote[1])
        latest = {instance: value for instance, _, value in reported}  # the vote of the highest round wins
        print(f"{args.node} leads in round {round[0]}", flush=True)
        log("election", round=round, voters=sorted(self.promises))
        self.leads, self.proposals, self.voters, self.next_instance = True, {}, {}, self.first
        self.heard = dict.fromkeys(addresses, time.monotonic())
        for instance in range(self.first, max(latest, default=0) + 1):
            self.on_propose(args.node, latest.get(instance, {"do": "nothing"}))

    def on_propose(self, sender, value):
        if not self.leads:
            return
        self.proposals[self.next_instance], self.voters[self.next_instance] = value, set()
        broadcast("phase2a", round=self.round, instance=self.next_instance, value=value)
        self.next_instance += 1

    def on_phase2b(self, sender, round, instance):
        if round != self.round or instance not in self.proposals:
            return
        self.voters[instance].add(sender)
        if len(self.voters[instance]) >= args.classic:
            value, voters = self.proposals.pop(instance), sorted(self.voters.pop(instance))
            log("choice", instance=instance, round=round, value=value, voters=voters)
            broadcast("chosen", values=[[instance, value]])

    def on_alive(self, sender, applied, up_to):
        self.heard[sender] = time.monotonic()
        if applied < up_to:
            send(sender, "chosen", values=[[one, self.chosen[one]] for one in range(applied + 1, min(up_to, applied + 500) + 1)])

    def on_reject(self, sender, promised):
        if self.round is not None and promised > self.round:
            self.seen = max(self.seen, promised)
            self.begin_round() if self.leads else self.step_down()

    def on_tick(self, sender):
        now = time.monotonic()
        if not self.leads:
            if now > self.election_at:
                self.begin_round()
        elif 1 + sum(now - at < 2 * ELECTION_SECONDS for node, at in self.heard.items() if node != args.node) < args.classic:
            self.step_down()
        else:
            broadcast("heartbeat", round=self.round, applied=self.applied)
            for instance, value in self.proposals.items():
                for node in sorted(addresses.keys() - self.voters[instance]):
                    send(node, "phase2a", round=self.round, instance=instance, value=value)

    # The learner

    def on_chosen(self, sender, values):
        for instance, value in values:
            if instance not in self.chosen:
                self.persist(instance=instance, chosen=value)
        self.apply()

    def apply(self):
        while self.applied + 1 in self.chosen:
            self.applied += 1
            command = self.chosen[self.applied]
            answer = self.execute(command)
            client = waiting.pop(command.get("id"), None)
            if client is not None:
                client.put(answer)

    def execute(self, command):
        old = self.data.get(command.get("key"))
        if command["do"] != "write":
            return (404, "") if old is None else (200, old)
        if command["prev"] not in (None, old or "null"):
            return 409, "another value"
        self.data[command["key"]] = command["value"]
        return 200, ""


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        if self.path == "/status":
            return self.answer(200, json.dumps({"leads": replica.leads}))
        self.submit(do="read")

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.submit(do="write", value=value, prev=parse_qs(urlsplit(self.path).query).get("prev", [None])[0])

    def submit(self, **fields):
        command = {"id": uuid.uuid4().hex[:12], "key": urlsplit(self.path).path.removeprefix("/kv/"), **fields}
        answers = waiting[command["id"]] = queue.SimpleQueue()
        send(replica.leader or args.node, "propose", value=command)
        try:
            self.answer(*answers.get(timeout=REQUEST_SECONDS))
        except queue.Empty:
            waiting.pop(command["id"], None)
            self.answer(504, "not chosen in time")

    def answer(self, status, text):
        try:
            self.send_response(status)
            self.send_header("Content-Length", str(len(text.encode())))
            self.end_headers()
            self.wfile.write(text.encode())
        except OSError:
            self.close_connection = True  # the client gave up

    def log_message(self, *_):
        pass


def deliver(node):
    """Sends messages to one node. While it cannot be reached they are lost, which Paxos allows."""
    host, port = addresses[node].rsplit(":", 1)
    while True:
        try:
            with socket.create_connection((host, int(port)), timeout=0.5) as connection:
                connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                if hasattr(socket, "TCP_USER_TIMEOUT"):  # gives up a connection whose packets are dropped
                    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 1000)
                while True:
                    connection.sendall(json.dumps(outboxes[node].get()).encode() + b"\n")
        except OSError:
            time.sleep(HEARTBEAT_SECONDS)
            while not outboxes[node].empty():
                outboxes[node].get()


def receive(connection):
    try:
        with connection, connection.makefile("rb") as lines:
            for line in lines:
                if line.endswith(b"\n"):
                    inbox.put(json.loads(line))
    except OSError:
        pass  # the sender connects again


def accept(listener):
    while True:
        start(receive, listener.accept()[0])


def tick():
    while True:
        time.sleep(HEARTBEAT_SECONDS)
        send(args.node, "tick")


def start(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


replica = Replica()
start(accept, socket.create_server((args.host, args.peer_port)))
for other in sorted(addresses.keys() - {args.node}):
    start(deliver, other)
start(tick)
ThreadingHTTPServer.request_queue_size = 128
start(ThreadingHTTPServer((args.host, args.port), Handler).serve_forever)
print(f"{args.node} listens on {args.port}, with phase1={args.phase1} and classic={args.classic}", flush=True)
while True:
    message = dict(inbox.get())
    getattr(replica, "on_" + message.pop("kind"))(**message)
