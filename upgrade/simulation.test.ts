import { expect, test } from 'vitest';
import { upgradeSimulation } from './simulation.ts';

const first = { version: 1, files: {}, variables: {}, machine: { kernel: '6.1', node: 'v24.0.0' } };

test('a simulation of the first model says that its search paths and folders are not known', () => {
  expect(upgradeSimulation(first)).toEqual({
    ...first,
    model: 1,
    architecture: 'x64',
    searchPaths: null,
    folders: { home: null, project: null },
    startBytes: 0,
    machine: { ...first.machine, processor: 'unknown', lowLimits: [] },
  });
});

test('what a simulation has recorded stays', () => {
  const record = {
    ...first,
    model: 8,
    architecture: 'arm64',
    searchPaths: { PATH: '/usr/bin' },
    folders: { home: '/home/ann', project: null },
    startBytes: 4096,
    machine: { ...first.machine, processor: 'Neoverse', lowLimits: ['stack'] },
  };
  expect(upgradeSimulation(record)).toEqual(record);
});

test('of the secrets of an earlier release, only the names stay', () => {
  const record = upgradeSimulation({ ...first, secrets: { TOKEN: 'e47' } });
  expect(record.secretNames).toEqual(['TOKEN']);
  expect(JSON.stringify(record)).not.toContain('e47');
});
