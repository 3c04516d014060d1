import { expect, test } from 'vitest';
import { lastingMounts } from './supervisor-process.ts';

const line = (path: string): string => `36 35 0:40 / ${path} rw - tmpfs tmpfs rw`;

test('the mounts of containers do not count as a change of the machine, but all others do', () => {
  const others = ['/', '/home/ann/docker/store', '/run/user/1000', '/var/lib/dockers'].map(line);
  const ofContainers = [
    `/data/engine/overlay2/${'3f'.repeat(32)}/merged`,
    '/run/docker/netns/5c1d2e3f4a5b',
    '/var/lib/kubelet/pods/7d0e/volumes/token',
  ].map(line);
  expect(lastingMounts([...ofContainers, ...others].join('\n'))).toEqual(others);
});
