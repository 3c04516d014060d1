import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { wholeSummary } from './testing/whole-summary.ts';

const examples = join(import.meta.dirname, '../examples/systems');
const token = 'x7/Qp+z 9&"k$Lm=v?4Tt~w';
const forms = [token, encodeURIComponent(token), Buffer.from(token).toString('base64')];

/** Shell commands that print the secret in three forms, also from placeholders, and then crash. */
const leak = `echo "$SHOP_TOKEN" >>/dev/stdout; python3 -c 'import os, urllib.parse; print(urllib.parse.quote(os.environ["SHOP_TOKEN"], safe=""))'`;
const crash = `sleep 5; ${leak}; echo fatal: '{SHOP_TOKEN}' {SHOP_TOKEN|base64}; exit 3`;
const nodes = {
  process: { process: `python3 ${examples}/my-kv/server.py {node} {port} {nodes} {data} & ${crash}` },
  docker: {
    dockerfile: `${examples}/my-kv`,
    port: 8080,
    command: `python3 /server.py {node} {port} {nodes} & ${crash}`,
  },
};

for (const environment of ['process', 'docker'] as const) {
  const keys = nodes[environment];
  test(`a crashing node leaves no part of a secret: ${environment}`, {
    tags: environment === 'docker' ? ['docker'] : ['python3'],
  }, async () => {
    const folder = testFolder('ballotproof-secrets-');
    vi.stubEnv('SHOP_TOKEN', token);
    onTestFinished(() => {
      vi.unstubAllEnvs();
    });
    const register = {
      read: 'GET /kv/{key}?token={SHOP_TOKEN}',
      write: 'PUT /kv/{key}?token={SHOP_TOKEN|base64} {value}',
    };
    const path = join(folder, 'shop.json');
    writeFileSync(path, JSON.stringify({ ...keys, nodes: 1, startSeconds: 20, secrets: ['SHOP_TOKEN'], register }));
    const options = ['--environment', environment, '--nemesis', 'none', '--time-limit', '6', '--store', folder];
    const { status, stdout, stderr } = await callBallotproof('run', 'register', '--system', path, ...options);
    expect([status, unwrapped(stdout)], stderr).toEqual([
      1,
      expect.stringContaining('fatal: [SHOP_TOKEN] [SHOP_TOKEN]'),
    ]);
    expect(wholeSummary(stdout)).toContain('first error line: fatal: [SHOP_TOKEN] [SHOP_TOKEN]');
    const files = globSync(`${folder}/**/*`).filter((file) => statSync(file).isFile());
    expect(files.filter((file) => file.endsWith('node.log')).length).toBeGreaterThan(0);
    const written = [stdout, stderr, ...files.map((file) => readFileSync(file, 'utf8'))].join('\n');
    const parts = forms.flatMap((form) => Array.from({ length: form.length - 7 }, (_, at) => form.slice(at, at + 8)));
    expect(parts.filter((part) => written.includes(part))).toEqual([]);
  });
}
