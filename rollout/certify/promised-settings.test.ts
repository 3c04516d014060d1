import { expect, test } from 'vitest';
import { promisedSettings } from './promised-settings.ts';

const definition = {
  settings: { reads: 'local', log: 'lazy', batch: '1' },
  hunt: {
    settings: { reads: ['fresh'], log: ['lazy', 'synced'], batch: ['1', '8'], gone: ['yes'] },
    onlyWith: { power: ['log=synced'] },
  },
};

test('a certification takes the settings of every hunt, and those for power failures', () => {
  expect(promisedSettings(definition, [])).toEqual(['reads=fresh', 'log=synced']);
});

test("the user's settings stay, and so do the defaults of a definition with quorums", () => {
  expect(promisedSettings(definition, ['reads=local'])).toEqual(['log=synced']);
  expect(promisedSettings({ ...definition, quorums: '3/2/2' }, [])).toEqual([]);
});
