import { expect, test } from 'vitest';
import { imageArchitecture } from '#foundation';
import type { ComposeService } from '../compose/compose-file.ts';
import { ignoredKeys, objectionTo } from './compose-keys.ts';

test.each<[ComposeService, string]>([
  [{ pid: 'host' }, 'the simulator has no "pid". Remove it'],
  [{ key_of_the_future: { a: 1 } }, 'the simulator has no "key_of_the_future". Remove it'],
  [{ network_mode: 'host' }, 'the simulator has no "network_mode: host". Remove it, and let'],
  [{ ipc: 'service:other' }, 'the simulator has no "ipc: service:other"'],
  [{ sysctls: { 'net.ipv4.tcp_keepalive_time': '5s' } }, 'tcp_keepalive_time is "5s". Give it a whole number from 1'],
  [{ sysctls: ['net.ipv4.tcp_syn_retries=0'] }, 'from 1 to 127'],
  [{ volumes_from: ['other'] }, 'List the volumes by name'],
  [{ deploy: { replicas: 2 } }, 'it has replicas. Write one service for each'],
])('%j is refused', (service, objection) => {
  expect(objectionTo('db', service)).toContain(objection);
});

const platform = `linux/${imageArchitecture(process.arch)}`;

test.each<[ComposeService, readonly string[]]>([
  [{ mem_limit: '1g', 'x-note': 1, labels: { a: 'b' }, read_only: false, platform, devices: [] }, []],
  [{ platform: 'linux/riscv64' }, ['platform']],
  [{ networks: ['a'], volumes: ['data:/data', '/etc/localtime:/etc/localtime:ro'], configs: ['a'] }, []],
  [{ networks: { a: null, 'x-b': { aliases: ['c'], ipv6_address: 'fd00::2' } } }, ['networks.ipv6_address']],
  [{ depends_on: { a: { condition: 'service_started', restart: true } }, pre_stop: [{ command: 'a' }] }, ['pre_stop']],
  [
    { deploy: { mode: 'replicated', resources: { limits: { memory: '1g', cpus: 1 } } } },
    ['deploy.resources.limits.cpus'],
  ],
  [{ healthcheck: { test: ['NONE'], part_of_the_future: 1, 'x-note': 1 } }, ['healthcheck.part_of_the_future']],
  [{ network_mode: 'none', ipc: 'host', sysctls: { a: 1 } }, ['network_mode', 'ipc', 'sysctls.a']],
  [{ sysctls: ['net/core/somaxconn=8', 'net.ipv4.tcp_retries2=3', 'kernel.msgmax=9'] }, ['sysctls.kernel.msgmax']],
  [{ tmpfs: '/a:size=1m', volumes: ['/dev/shm:/dev/shm'] }, ['tmpfs.size', 'the mount /dev/shm']],
])('%j runs, with a warning about %j', (service, keys) => {
  expect([objectionTo('db', service), ignoredKeys(service)]).toEqual([null, keys]);
});
