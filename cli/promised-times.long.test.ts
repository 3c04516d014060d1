import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

/** After a restart, the store serves reads at once, and writes only when it has checked its data for so many seconds. */
const store = `
import os, sys, time
from http.server import BaseHTTPRequestHandler, HTTPServer
port, folder, seconds = sys.argv[1:]
writable_at = time.monotonic() + (float(seconds) if os.listdir(folder) else 0)
class Handler(BaseHTTPRequestHandler):
    def answer(self, status, body=b""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
    def do_GET(self):
        self.answer(200, open(folder + self.path, "rb").read()) if os.path.exists(folder + self.path) else self.answer(404)
    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"]))
        if time.monotonic() < writable_at:
            return self.answer(503, b"checking the data")
        with open(folder + "/new", "wb") as file:
            file.write(value)
        os.rename(folder + "/new", folder + self.path)
        self.answer(200)
    def log_message(self, *_): pass
HTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
`;

describe('in the simulator', { tags: ['simulator', 'python3'] }, () => {
  const outage = 'the cluster took no write for \\d+ s after all faults had ended';

  test.each([
    [30, { recoverySeconds: 45 }, 0, '^VALID: '],
    [30, { recoverySeconds: 8 }, 1, `^INVALID: Liveness violation: ${outage} \\(recoverySeconds is 8\\)`],
    [
      30,
      { promisesRecovery: true },
      2,
      `^UNKNOWN: ${outage} .*It then recovered.*state that time in the key that the message names`,
    ],
    [
      999,
      { promisesRecovery: true, startSeconds: 5 },
      1,
      // The run gives up 30 s after "startSeconds", and that already happens before its next fault.
      '^INVALID: Liveness violation: n1 took no write for 35 s.* \\(failoverSeconds is not stated\\)',
    ],
  ])('a store that needs %i s to recover, with %j, ends with %i', async (seconds, keys, status, text) => {
    const folder = testFolder('promised-times-');
    const file = join(folder, 'kv.json');
    writeFileSync(join(folder, 'kv.py'), store);
    const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
    writeFileSync(
      file,
      JSON.stringify({ process: `exec python3 kv.py {port} {data} ${seconds}`, nodes: 1, register, ...keys }),
    );
    const words =
      'run --environment sim --nemesis kill --when any --episodes outages --nemesis-interval 1 --time-limit 3 --rate 8 --seed 1'.split(
        ' ',
      );
    const run = await callBallotproof(...words, '--system', file, '--store', folder);
    expect([run.status, unwrapped(run.stdout)]).toEqual([status, expect.stringMatching(new RegExp(text, 'is'))]);
  });
});
