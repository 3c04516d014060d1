"""Logs behind HTTP on one node, with a journal. The third argument is its bug; any other word makes it correct."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlparse

port, folder, bug = int(sys.argv[1]), sys.argv[2], sys.argv[3]
logs, ends, commits, polls = {}, {}, {}, 0
journal = open(os.path.join(folder, 'journal'), 'a+')


def apply(key, offset, value):
    if value is None:
        commits[key] = offset
    else:
        logs.setdefault(key, []).append({'at': offset, 'text': value})
        ends[key] = offset + 1


def store(key, offset, value):
    if value is not None or bug != 'commit-regression':
        print(json.dumps([key, offset, value]), file=journal, flush=True)
        os.fsync(journal.fileno())
    apply(key, offset, value)


def send(key, value):
    is_odd = value % 7 == 5
    offset = ends.get(key, 0) + (value % 3 == 0)  # gaps are legal
    if bug == 'offset-conflict' and is_odd and key in ends:
        offset = ends[key] - 1
    if bug == 'lost' and is_odd:
        ends[key] = offset + 1
        return offset
    store(key, offset, value)
    if bug == 'duplicate' and is_odd:
        store(key, offset + 1, value)
    return offset


def poll(key, first):
    global polls
    polls += 1
    log = logs.get(key, [])
    if bug == 'unseen' and len(log) > 3:
        log = log[:-1]
    messages = [message for message in log if message['at'] >= first][:5]
    if bug == 'skipped' and polls % 5 == 0 and len(messages) > 1:
        del messages[0]
    if bug == 'reordered' and polls % 5 == 0:
        messages.reverse()
    return messages


class Handler(BaseHTTPRequestHandler):
    def answer(self):
        url = urlparse(self.path)
        _, key, what = url.path.split('/')
        body = self.rfile.read(int(self.headers.get('Content-Length', 0)))
        if self.command == 'POST':
            result = {'offset': send(key, json.loads(body))}
        elif self.command == 'PUT':
            result = store(key, json.loads(body), None)
        elif what == 'commit':
            result = {'offset': commits.get(key)}
        else:
            result = {'messages': poll(key, int(parse_qs(url.query)['from'][0]))}
        text = json.dumps(result).encode()
        self.wfile.write(b'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s' % (len(text), text))

    do_GET = do_POST = do_PUT = answer


journal.seek(0)
for line in journal:
    apply(*json.loads(line))
HTTPServer(('', port), Handler).serve_forever()
