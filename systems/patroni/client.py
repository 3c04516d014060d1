"""The client of the workload `set`. Usage: client.py OWN_SERVER OTHER_SERVERS

It speaks the simple query protocol of PostgreSQL itself, so it needs no driver and starts fast.
"""
import json
import socket
import struct
import sys

PROTOCOL_3 = 3 << 16
READ_ONLY_TRANSACTION = "25006"
CONNECT_SECONDS = 2

# A server may show rows that its standby does not have yet. A transaction that also writes has to wait until they are as safe as any commit.
READ = "insert into reads default values; select id from elements"


class ServerError(Exception):
    def __init__(self, body: bytes) -> None:
        fields = {field[:1]: field[1:] for field in body.decode(errors="replace").split("\0")}
        super().__init__(fields.get("M"))
        self.code = fields.get("C")


class Connection:
    def __init__(self, server: str) -> None:
        host, port = server.rsplit(":", 1)
        self.socket = socket.create_connection((host.encode(), int(port)), CONNECT_SECONDS)
        self.input = self.socket.makefile("rb")
        self.exchange(b"", struct.pack("!i", PROTOCOL_3) + b"user\0postgres\0\0")
        self.socket.settimeout(None)  # Ballotproof ends this program when an operation takes too long.

    def query(self, sql: str) -> list[int]:
        """Runs the statements as one transaction, and returns the only column of its rows."""
        return self.exchange(b"Q", sql.encode() + b"\0")

    def exchange(self, kind: bytes, body: bytes) -> list[int]:
        self.socket.sendall(kind + struct.pack("!i", len(body) + 4) + body)
        rows, refusal = [], None
        while kind != b"Z":
            kind, length = struct.unpack("!ci", self.receive(5))
            body = self.receive(length - 4)
            if kind == b"D":
                rows.append(int(body[6:]))
            # Only a warning tells that a commit has stopped waiting for the standby, so it counts as an error.
            elif kind in (b"E", b"N"):
                refusal = ServerError(body)
                if refusal.code != READ_ONLY_TRANSACTION:
                    break
        if refusal is not None:
            raise refusal
        return rows

    def receive(self, size: int) -> bytes:
        data = self.input.read(size)
        if len(data) < size:
            raise ConnectionError("the server closed the connection")
        return data


def perform(operation: dict, servers: list[str], connections: dict[str, Connection]) -> dict:
    """Goes on to the next server only after a standby has refused the transaction."""
    is_read = operation["f"] == "read"
    sql = READ if is_read else f"insert into elements values ({operation['value']:d})"
    for server in servers:
        try:
            if server not in connections:
                connections[server] = Connection(server)
            rows = connections[server].query(sql)
            return {"type": "ok", "value": rows if is_read else None, "node": server}
        except (OSError, ServerError) as error:
            if isinstance(error, ServerError) and error.code == READ_ONLY_TRANSACTION:
                continue
            was_sent = connections.pop(server, None) is not None
            return {"type": "info" if was_sent and not is_read else "fail", "error": str(error), "node": server}
    return {"type": "fail", "error": "no server is the primary"}


def main() -> None:
    servers = ",".join(sys.argv[1:]).split(",")
    connections: dict[str, Connection] = {}
    for line in sys.stdin:
        print(json.dumps(perform(json.loads(line), servers, connections)), flush=True)


main()
