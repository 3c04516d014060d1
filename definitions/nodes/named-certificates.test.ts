import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { certificateFinder, namedCertificates } from './named-certificates.ts';

describe('with certificates', { tags: ['openssl'] }, () => {
  let folder = '';

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'ballotproof-certificates-'));
    mkdirSync(join(folder, 'tls'));
    for (const [name, days] of Object.entries({ 'node-n1': 1, 'node-n2': 2, ca: 3 })) {
      const request = `req -x509 -newkey ed25519 -nodes -days ${days} -subj /CN=x -keyout ${name}.key -out ${name}.pem`;
      execFileSync('openssl', request.split(' '), { cwd: join(folder, 'tls'), stdio: 'ignore' });
    }
    writeFileSync(join(folder, 'server.conf'), 'certificate = "tls/node-n2.pem"\n');
    writeFileSync(join(folder, 'bundle.pem'), readFileSync(join(folder, 'tls/ca.pem'), 'utf8').repeat(6));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each([
    ['no file', 'process: ./server {node} . /dev/zero', [], []],
    ['a file', 'tls: { ca: tls/ca.pem }', [], [3]],
    ['files with a placeholder', 'process: ./server --cert=tls/node-{node}.pem', [], [1, 2]],
    ['a folder', 'process: ./server --certs-dir tls', [], [1, 2, 3]],
    ['a configuration', 'process: ./server server.conf', [], [2]],
    ['a setting', 'process: ./server {cert}', ['tls/node-n1.pem'], [1]],
    ['a list of authorities', 'tls: { ca: bundle.pem }', [], []],
  ])('the certificates of a definition that names %s', (_, text, settings, days) => {
    const source = join(folder, 'kv.yaml');
    writeFileSync(source, text);
    const found = namedCertificates(source, settings).map(({ fromMs, toMs }) =>
      Math.round((toMs - fromMs) / 86_400_000),
    );
    expect(found.toSorted((one, other) => one - other)).toEqual(days);
  });

  test('a finder reads the files once for each setting', () => {
    const source = join(folder, 'once.yaml');
    writeFileSync(source, 'process: ./server {cert}');
    const find = certificateFinder(source);
    expect([find([]).length, find(['tls/ca.pem']).length]).toEqual([0, 1]);
    rmSync(source);
    expect(find(['tls/ca.pem'])).toHaveLength(1);
  });
});
