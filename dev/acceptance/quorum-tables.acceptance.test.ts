import { expect } from 'vitest';
import {
  type CardinalitySetting,
  checkSetting,
  crashTolerance,
  fromLamport,
  type LamportSetting,
  largestClassicCrashes,
  largestFastCrashes,
} from '#quorums';
import type { CheckReport } from '#quorums/report';
import { test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';

/** protocol.md 6.1: the number of safe settings of 1 to 10 nodes. */
const safeCounts = [1, 3, 9, 17, 32, 50, 78, 110, 155, 205];
/** Lamport's two extreme choices for 3 to 12 nodes, written as eF,eC / eC,eF. *Fast Paxos*, section 3.1. */
const lamportChoices = '0,0/1,0 1,1/1,1 1,1/2,1 1,1/2,1 2,2/3,1 2,2/3,2 2,2/4,2 3,3/4,2 3,3/5,2 3,3/5,3'.split(' ');
const lamportNodesMin = 3;
/** The expected results follow from the inequalities of protocol.md 3.1. */
const checked = [
  { setting: '5/5/1/3', safety: 'safe', status: 0 },
  { setting: '10/9/2/6', safety: 'safe', status: 0 },
  { setting: '10/8/3/7', safety: 'safe', status: 0 },
  { setting: '10/8/3/6', safety: 'unsafe', status: 1 },
  { setting: '5/4/4/3', safety: 'unsafe', status: 1 },
  { setting: '10/7/3', safety: 'unsafe', status: 1 },
];

test('quorum check agrees with the papers and with exhaustive enumeration', async ({ shell }) => {
  expect.soft(safeCounts.map((_, index) => safeSettings(index + 1))).toEqual(safeCounts);
  for (const [index, known] of lamportChoices.entries()) expectLamportsChoices(index + lamportNodesMin, known);
  for (const { setting, safety, status } of checked) {
    const result = await ballotproof(shell, ['quorum', 'check', setting, '--json']);
    const report = expectJson<CheckReport>(result);
    expect.soft([report.safety, result.status], setting).toEqual([safety, status]);
    if (setting !== '5/5/1/3') continue;
    expect.soft(report.price?.paths.leaderChange?.crashesSurvived, 'crashes survived in phase 1').toBe(0);
  }
});

function safeSettings(nodes: number): number {
  const sizes = Array.from({ length: nodes }, (_, index) => index + 1);
  return sizes
    .flatMap((phase1) => sizes.flatMap((classic) => sizes.map((fast) => ({ nodes, phase1, classic, fast }))))
    .filter((setting) => checkSetting(setting).isSafe).length;
}

/** Checks that both choices match the paper, are safe, and survive the number of crashes in their names. */
function expectLamportsChoices(nodes: number, known: string): void {
  const first = largestFastCrashes(nodes);
  const second = largestClassicCrashes(nodes);
  const found = `${first.fastCrashes},${first.classicCrashes}/${second.classicCrashes},${second.fastCrashes}`;
  expect.soft(found, `${nodes} nodes`).toBe(known);
  for (const choice of [first, second]) expect.soft(survivesAsItSays(choice, fromLamport(choice))).toBe(true);
}

function survivesAsItSays({ fastCrashes, classicCrashes }: LamportSetting, setting: CardinalitySetting): boolean {
  const { fast, classic } = crashTolerance({ kind: 'cardinality', ...setting });
  return checkSetting(setting).isSafe && fast?.survived === fastCrashes && classic?.survived === classicCrashes;
}
