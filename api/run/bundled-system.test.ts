import { expect, test } from 'vitest';
import { bundledSystem } from './bundled-system.ts';

test('an extension of a bundled system gets its process only if it asks for it', async () => {
  const localKeys = (definition: object): readonly string[] => ['process', 'ports'].filter((key) => key in definition);
  expect(localKeys(await bundledSystem('etcd'))).toEqual([]);
  expect(localKeys(await bundledSystem('etcd', { withProcess: true }))).toEqual(['process', 'ports']);
});

test('a system in YAML is changed in a copy of its file', async () => {
  await expect(bundledSystem('patroni')).rejects.toThrow(/copy the folder of .*patroni\.yaml/);
});
