import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';
import { newSystem } from './new.ts';

const folder = suiteFolder('ballotproof-new-hunt-');
afterEach(() => void vi.unstubAllEnvs());
cpSync(join(import.meta.dirname, '../../examples/systems/visits'), folder, { recursive: true });

/** It sends all clients away. */
const gate = `
from http.server import BaseHTTPRequestHandler, HTTPServer
class Gate(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(301)
        self.send_header("Location", "https://localhost/")
        self.end_headers()
HTTPServer(("", 80), Gate).serve_forever()`;

async function hunt(name: string, bug: string): Promise<readonly unknown[]> {
  vi.stubEnv('BASE', 'ballotproof-base:bookworm');
  vi.stubEnv('BUG', bug);
  await newSystem([name], {}, folder);
  const options = '--environment sim --nemesis kill@counter --seed 1 --seeds 2 --workers 1 --no-explain'.split(' ');
  const places = ['--system', join(folder, `${name}.yaml`), '--store', join(folder, 'store')];
  const { status, stdout, stderr } = await startBallotproof('hunt', ...options, ...places).ended;
  return [status, /^(?:[A-Z]+: .*)(?:[^]*^Not tested: .*(?:\n +.*)*)?/m.exec(unwrapped(stdout))?.[0] ?? stderr];
}

describe('the first hunt of a Compose file', { tags: ['docker', 'compose', 'simulator'] }, () => {
  test('finds a service that does not come back', async () => {
    expect(await hunt('broken', 'keeps-connection')).toEqual([
      1,
      expect.stringContaining('INVALID: Liveness violation: web did not serve GET /health'),
    ]);
  });

  test('also finds it beside a slow job, a gate and a tool that cannot be simulated, and passes when the bug is gone', async () => {
    const build = { context: '.', args: ['BASE'] };
    const services = {
      gate: { build, command: ['python3', '-c', gate], ports: ['80:80'], depends_on: ['web'] },
      fill: { build, command: 'sleep 70' },
      meter: { build, pid: 'host' },
    };
    writeFileSync(join(folder, 'compose.override.yaml'), JSON.stringify({ services }));
    expect(await hunt('hidden', 'keeps-connection')).toEqual([
      1,
      expect.stringContaining('INVALID: Liveness violation: web did not serve GET /health'),
    ]);
    expect(await hunt('correct', 'none')).toEqual([0, expect.stringContaining('no data was checked')]);
  });
});
