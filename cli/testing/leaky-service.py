"""A front and a back that show their secrets wherever they can: in logs, data, requests and answers."""
import base64, json, os, socket, sys, urllib.parse

role, port, place, token = sys.argv[1:5]
password = urllib.parse.unquote(urllib.parse.urlsplit(os.environ["BACK_URL"]).password)
shown = [*sys.argv, os.environ["BACK_URL"], password, os.environ["API_KEY"], base64.b64encode(f"ann:{password}".encode()).decode()]
print(json.dumps(shown), flush=True)
if role == "back":
    with open(f"{place}/settings", "w") as file:
        file.write(" ".join(shown))
server = socket.create_server(("", int(port)))
while True:
    with server.accept()[0] as client:
        try:
            while role == "back" and client.recv(4096):
                client.send(b"+OK\r\n")
            if not client.recv(4096):
                continue
            host, back = place.split(":")
            with socket.create_connection((host, int(back)), 1) as link:
                for command, word in [("AUTH", password), ("SADD", "orders")]:
                    link.send(f"*2\r\n$4\r\n{command}\r\n${len(word)}\r\n{word}\r\n".encode())
                    link.recv(16)
            client.send(b"HTTP/1.0 200 -\r\n\r\n" + json.dumps(token).encode())
        except OSError:
            pass
