import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { parseZoneList } from '#quorums';
import { usualCircumstances } from './circumstances.ts';
import { listText } from './list-text.ts';
import { type Preference, type SettingsList, settingsList } from './settings-list.ts';

function listed(sizes: readonly number[], prefer: Preference = 'crashes'): SettingsList {
  const nodes = sizes.reduce((sum, size) => sum + size, 0);
  const names = Array.from({ length: nodes }, (_, place) => `n${place + 1}`);
  const zones = parseZoneList(sizes.join(), names);
  return settingsList({ nodes, hasFastRounds: true, prefer, all: false }, { ...usualCircumstances, zones });
}

test.each([
  [[2, 2, 1], /writes survive the loss of any one zone\.\n\n/],
  [[3, 1, 1], /the loss of z1 stops writes\.\nTo survive .* as --zones 2,2,1\./],
  [[3, 2], /the loss of z1 stops writes\.\nNo placement of 5 nodes in 2 zones .*\n.* in 3 zones: --zones 2,2,1\./],
  [[2, 1, 1], /No placement of 4 nodes in 3 zones .*\n.* --zones 1,1,1,1\./],
  [[1, 1], /the loss of z1 or z2 stops writes\.\nNo placement of 2 nodes survives/],
])('the list for the zones %j says what their loss stops, and how to place the nodes', (sizes, words) => {
  expect(unwrapped(listText(listed(sizes)))).toMatch(words);
});

test.each([[[3]], [[3, 3]], [[5, 2, 2]], [[4, 4]]])('the advice for %j survives when it is followed', (sizes) => {
  const { sizes: advised = [], setting } = listed(sizes, 'fast-latency').placement?.better ?? {};
  const { placement, settings } = listed(advised, 'fast-latency');
  expect([placement?.stopping, settings[0]?.text]).toEqual([[], setting]);
});
