import { chmodSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { Children } from './children.ts';
import { etcdVersion, startEtcdCluster } from './etcd-cluster.ts';

/** Behaves like etcd 3.4 on an unsupported architecture, here that of this machine. */
const standIn = `#!${process.execPath}
if (process.env.ETCD_UNSUPPORTED_ARCH !== process.arch) {
  console.error('etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH set');
  process.exit(1);
}
if (process.argv.includes('--version')) {
  console.log('etcd Version: 3.4.23');
  process.exit(0);
}
const url = process.argv.join(' ').match(/listen-client-urls[= ](\\S+)/)[1];
require('node:http').createServer((request, response) => response.end()).listen(new URL(url).port, '127.0.0.1');
`;

let directory = '';
beforeEach(() => {
  directory = testFolder('etcd-cluster-');
  writeFileSync(join(directory, 'etcd'), standIn);
  chmodSync(join(directory, 'etcd'), 0o755);
  vi.stubEnv('PATH', `${directory}${delimiter}${process.env['PATH'] ?? ''}`);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

test('etcd also starts on unsupported architectures', async () => {
  expect(etcdVersion()).toBe('3.4.23');
  await using children = new Children();
  await using cluster = await startEtcdCluster(children, directory);
  expect(cluster.clientPorts).toHaveLength(3);
});
