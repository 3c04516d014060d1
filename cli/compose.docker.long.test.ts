import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { bystander, definition, owned, startRun, stateOf, store, useComposeRuns } from './testing/compose-runs.ts';

// The acceptance cases `compose-features` and `compose-endings` have a larger project, a failed start and killed runs.

describe('the nodes of a Compose file', { tags: ['docker', 'compose'] }, () => {
  useComposeRuns();

  test('are tested without changing the file, other containers or folders, and leave nothing behind', async () => {
    const before = await stateOf(bystander);
    const time = ['--time-limit', '15', '--nemesis-interval', '5'];
    const { status, stdout } = await startRun('--system', definition, ...time, '--json').ended;
    const results = JSON.parse(stdout) as { verdict: string; evidence: string[]; findings: unknown };
    expect([status, results.verdict], JSON.stringify(results.findings)).toEqual([0, 'valid']);
    expect(readFileSync(join(store, 'latest/history.jsonl'), 'utf8')).toContain('"node1"');
    expect(readFileSync(join(store, 'latest/nodes/node2/node.log'), 'utf8')).toContain('node2 listens on 8002');
    expect(await owned()).toEqual([]);
    expect(await stateOf(bystander)).toEqual(before);
  });

  test('that crash are reported with the line of the panic, and without secrets', async () => {
    const secret = 'Zq7/kX9$w+Lm4=Tb8';
    vi.stubEnv('SHOP_TOKEN', secret);
    const script =
      'const t = process.env.SHOP_TOKEN; console.log("panic:", t, encodeURIComponent(t), btoa(t), "\\n at frame".repeat(20)); process.exit(2)';
    const crash = {
      image: '${NODE_IMAGE}',
      entrypoint: ['node', '-e', script],
      environment: { SHOP_TOKEN: '${SHOP_TOKEN}' },
    };
    const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
    const file = join(store, 'crash.yaml');
    writeFileSync(file, JSON.stringify({ compose: 'c.yml', port: 80, secrets: ['SHOP_TOKEN'], register }));
    writeFileSync(join(store, 'c.yml'), JSON.stringify({ services: { crash } }));
    const { status, stdout, stderr } = await startRun('--system', file, '--nemesis', 'none').ended;
    expect([status, stderr]).toEqual([254, expect.stringContaining('panic: [SHOP_TOKEN]')]);
    const stored = readdirSync(store, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
    for (const form of [secret, encodeURIComponent(secret), btoa(secret)]) {
      expect([stdout, stderr, ...stored].join('\n')).not.toContain(form.slice(0, 8));
    }
  });
});
