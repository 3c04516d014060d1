#!/usr/bin/python3
"""A node for every workload. Its arguments and NODE_FLAW are flaws. Without any it is correct: it gossips its sets, and keeps its keys in `lin-kv`."""
import json
import os
import select
import sys
import time

flaws = {*sys.argv[1:], os.environ.get('NODE_FLAW')}
me, peers = None, []
elements, deltas, local = set(), {}, {}
waiting, count = {}, 0


def send(dest, body, then=None):
    global count
    count += 1
    if then:
        waiting[count] = then
    print(json.dumps({'src': me, 'dest': dest, 'body': {**body, 'msg_id': count}}), flush=True)


def gossip():
    for peer in peers:
        send(peer, {'type': 'gossip', 'elements': sorted(elements), 'deltas': deltas})


def step(state, f, key, value):
    if f != 'r':
        state[str(key)] = state.get(str(key), []) + [value] if f == 'append' else value
    return [f, key, state.get(str(key)) if f == 'r' else value]


def transact(steps, reply):
    def with_state(answer):
        old = answer.get('value', {})
        new = dict(old)
        done = [step(new, *one) for one in steps]
        swap = {'type': 'cas', 'key': 'all', 'from': old, 'to': new, 'create_if_not_exists': True}
        send('lin-kv', swap, lambda end: reply(type='error', code=30) if end['type'] == 'error' else reply(txn=done))

    if 'alone' in flaws:
        reply(txn=[step(local, *one) for one in steps])
    else:
        send('lin-kv', {'type': 'read', 'key': 'all'}, with_state)


def use_key(body, reply):
    def pass_on(answer):
        if body['type'] != 'cas' or answer['type'] != 'error':
            local[body['key']] = answer.get('value', body.get('value', body.get('to')))
        reply(**answer)

    if 'local-reads' in flaws and body['type'] == 'read':
        reply(value=local.get(body['key']))
    else:
        send('lin-kv', body, pass_on)


def use_log(body, reply):
    """It commits nothing, which Maelstrom does not notice."""
    if body['type'] == 'send':
        transact([['r', body['key'], None], ['append', body['key'], body['msg']]],
                 lambda txn=None, **error: reply(**error or {'offset': len(txn[0][2] or [])}))
    elif body['type'] == 'poll':
        transact([['r', key, None] for key in body['offsets']],
                 lambda txn=None, **error: reply(**error or {
                     'msgs': {key: list(enumerate(log or []))[body['offsets'][key]:] for _, key, log in txn}}))
    else:
        reply(offsets={})


def handle(src, body):
    global me, peers
    kind = body['type']

    def reply(**fields):
        send(src, {'type': kind + '_ok', **fields, 'in_reply_to': body['msg_id']})

    if 'in_reply_to' in body:
        waiting.pop(body['in_reply_to'])(body)
    elif kind == 'init':
        me, peers = body['node_id'], [one for one in body['node_ids'] if one != body['node_id']]
        if 'silent' not in flaws:
            reply()
    elif 'chatty' in flaws:
        print('got a request', flush=True)
    elif 'careless' in flaws:
        send(src, {'type': kind + '_ok'})
    elif 'dying' in flaws:
        sys.exit('out of luck')
    elif 'flooding' in flaws and kind == 'gossip':
        gossip()
    elif kind == 'gossip':
        elements.update(body['elements'])
        deltas.update(body['deltas'])
    elif kind == 'echo':
        reply(echo=body['echo'].upper() if 'loud' in flaws else body['echo'])
    elif kind == 'generate':
        reply(id=count if 'alone' in flaws else [me, count])
    elif kind == 'txn':
        transact(body['txn'], reply)
    elif kind in ('send', 'poll', 'commit_offsets', 'list_committed_offsets'):
        use_log(body, reply)
    elif 'key' in body:
        use_key(body, reply)
    elif kind == 'read':
        reply(messages=sorted(elements), value=sum(deltas.values()) if deltas else sorted(elements) or 0)
    elif kind == 'topology':
        reply()
    else:
        added = [] if 'delta' in body else [body.get('message', body.get('element'))]
        elements.update(added)
        deltas.update({f'{me} {count}': body['delta']} if 'delta' in body else {})
        for peer in peers if 'once' in flaws else []:
            send(peer, {'type': 'gossip', 'elements': added, 'deltas': {}})
        reply()


if 'stillborn' in flaws:
    sys.exit('no such module')
unread, told = b'', time.monotonic()
while True:
    if select.select([0], [], [], 0.5)[0]:
        *lines, unread = (unread + (os.read(0, 65536) or sys.exit())).split(b'\n')
        for message in map(json.loads, lines):
            handle(message['src'], message['body'])
    if time.monotonic() - told > 1 and (elements or deltas) and not flaws & {'once', 'alone'}:
        told = time.monotonic()
        gossip()
