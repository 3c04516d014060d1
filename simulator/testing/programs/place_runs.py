"""Runs saver.cpp on n2 and n3, for the tests of places."""
import os, time
from bed import *


def start_saver(node, program):
    ask('start', node, {'file': program, 'args': [f'/run/ballotproof/run/nodes/{node}/data'], 'env': {}})


def watch(program):
    ask('beginServing')
    start_saver('n2', program)
    for _ in range(9):
        time.sleep(1)
        say('a steady line')
        say('a steady line')
    say('a rare line for n2 at 12:00')
    os.mkdir('/run/ballotproof/run/nodes/n1/data/version-2')
    os.close(os.open('/run/ballotproof/run/nodes/n1/data/version-2/log.1f', os.O_CREAT))


def strike(program):
    """Sets each trap while its nodes are down. Says whom it has struck, how often, and what the nodes have then printed."""
    rename = {'kind': 'call', 'call': 'rename', 'files': 'data/old.log', 'stack': ['store::Journal::rotate', 'main']}
    for place, how in [
        (rename, {'outcome': 'EIO', 'isOnce': True}),
        (rename, {'outcome': 'ENOSPC'}),
        ({'kind': 'entry', 'name': 'rotate'}, {'outcome': 'halt-before', 'nth': 3}),
        ({'kind': 'within', 'name': 'Journal::append', 'call': 'write'}, {'outcome': 'halt-after'}),
    ]:
        trap = ask('setTrap', {'call': 'write', 'files': None, 'nth': 1, 'delayMs': 0, 'place': place, **how}, ['n2', 'n3'])
        for node in ['n3', 'n2']:
            ask('erase', node)
            start_saver(node, program)
            time.sleep(0.3)
        time.sleep(6)
        effect = ask('trapEffect', trap)
        files = [','.join(sorted(ask('read', f'/run/ballotproof/run/nodes/{node}/data'))) for node in ['n2', 'n3']]
        say(effect['strike']['node'], effect['hits'], effect['strike'].get('call'), *files)
        ask('endTrap', trap)
        for node in ['n2', 'n3']:
            ask('signal', node, 'SIGKILL')


run(globals())
