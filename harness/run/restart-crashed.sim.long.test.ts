import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { splitJudgement } from '#harness/judge';
import { planRuns } from '../../cli/run.ts';
import { executeRun } from './execute-run.ts';

/** It crashes when it is resumed. Its last argument says what the next life does. */
const server = `import os, signal, sys
from http.server import BaseHTTPRequestHandler, HTTPServer
port, data, then = sys.argv[1:]
os.chdir(data)
is_later = os.path.exists('crashed')
def crash(*_):
    open('crashed', 'w').close(), print('fatal: time went back', flush=True), os._exit(3)
if is_later and then == 'crashes': crash()
signal.signal(signal.SIGCONT, crash)
class Store(BaseHTTPRequestHandler):
    def log_message(self, *_): pass
    def answer(self, status, body=b''):
        self.send_response(status), self.send_header('Content-Length', len(body)), self.end_headers(), self.wfile.write(body)
    def do_GET(self):
        path = 'key-' + self.path[1:]
        self.answer(200, open(path, 'rb').read()) if os.path.exists(path) else self.answer(404)
    def do_PUT(self):
        value = self.rfile.read(int(self.headers['Content-Length']))
        if is_later and then == 'hangs': return self.answer(503)
        with open('new', 'wb') as file: file.write(value)
        os.rename('new', 'key-' + self.path[1:]), self.answer(200)
HTTPServer(('127.0.0.1', int(port)), Store).serve_forever()`;

test.each<[string, object, readonly string[], boolean]>([
  ['recovers', {}, ['report'], true],
  ['hangs', {}, ['report', 'stuck'], true],
  ['crashes', {}, ['report'], true],
  ['hangs', { hunt: { without: ['kill'] } }, ['report'], false],
])(
  'a node that crashes and then %s, with %j',
  { tags: ['simulator', 'python3'] },
  async (then, keys, families, isRestarted) => {
    const store = testFolder('restart-crashed-');
    const system = join(store, 'store.json');
    writeFileSync(join(store, 'server.py'), server);
    const definition = {
      nodes: 1,
      process: `exec python3 server.py {port} {data} ${then}`,
      register: { read: 'GET /{key}', write: 'PUT /{key} {value}' },
      recoverySeconds: 2,
      ...keys,
    };
    writeFileSync(system, JSON.stringify(definition));
    const options = {
      environment: 'sim',
      seed: '1',
      nemesis: 'pause',
      nemesisInterval: '2',
      timeLimit: '6',
      rate: '10',
      testCount: '1',
    };
    const [planned] = await planRuns('register', { ...options, system, store });
    if (planned === undefined) throw new Error('nothing was planned');
    const never = new AbortController().signal;
    const { judgement } = await executeRun(planned, { store, stop: never, abandon: never });
    const kinds = new Map(splitJudgement(judgement).map(({ kind, family }) => [kind, family]));
    expect([...kinds.values()]).toEqual(families);
    expect(judgement.facts.addedFaults.some(({ purpose }) => purpose === 'after-crash')).toBe(isRestarted);
  },
);
