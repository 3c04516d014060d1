import { expect, test } from 'vitest';
import type { ServiceTexts } from './server-settings.ts';
import { diskFolders } from './spoken-cluster.ts';
import { settingsOf } from './testing/settings-of.ts';

test.each<Partial<ServiceTexts>>([
  { words: ['serve', '--the-key', 'a b'], files: { '/a.conf': 'the-key old' } },
  { words: ['serve', '--the-key=old', '-the_key=a b'] },
  { variables: { THE_KEY: 'a b' } },
  { words: ['serve', '--the-key=old'], reported: { the_key: 'a b' } },
  { variables: { THE_KEY_FILE: '/run/secrets/key' }, files: { '/run/secrets/key': 'a b\n' } },
  { variables: { FLAGS: "--the-key 'a b'" } },
  { words: ['sh', '-c', 'serve --the-key "$KEY"'], variables: { KEY: 'a b' } },
  { words: ['sh', '-c', 'serve --the-key $(cat /key)'], files: { '/key': 'a b\n' } },
  { files: { '/a.conf': 'the-key old\nthe_key: "a b"\n# the-key comment\nnot-the-key other\nthe-keys more' } },
  { files: { Dockerfile: 'CMD ["serve", "--the-key", "a b"]' } },
])('finds the value that takes effect in %j', (service) => {
  expect(settingsOf([service]).value('the-key')).toBe('a b');
});

test('no disk takes the place of a folder in memory', () => {
  const wanted = ['/data', '/data/log', '/dev/shm/db', '/database', 'one.etcd', '.', '/$UNKNOWN'];
  expect(diskFolders(wanted, settingsOf([{ tmpfs: ['/data'] }]))).toEqual(['/database', '/one.etcd']);
});
