import { expect, test } from 'vitest';
import { warnOfIgnored } from './ignored-keys.ts';

test('one warning names each ignored key with its services, networks or volumes', () => {
  const file = {
    services: {},
    'x-note': 1,
    models: { small: { model: 'a' } },
    networks: {
      plain: { name: 'a', driver: 'bridge', external: true, ipam: { config: [{ subnet: '10.1.0.0/24' }] } },
      wide: { driver: 'overlay', enable_ipv6: true, ipam: {} },
    },
    volumes: { plain: null, local: { driver: 'local' }, fast: { driver_opts: { type: 'tmpfs' } } },
  };
  const keys = ['a', 'b'].map((owner) => ({ owner, key: 'ulimits' }));
  const lines: string[] = [];
  for (const _run of [1, 2])
    warnOfIgnored({ file, path: 'c.yaml' }, { who: 'the run', keys }, (line) => lines.push(line));
  expect(lines).toEqual([
    'warning: c.yaml: the run ignores ulimits (a, b), models (the file), driver (the network wide), enable_ipv6 (the network wide), driver_opts (the volume fast).',
  ]);
});
