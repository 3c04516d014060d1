import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const system = join(import.meta.dirname, 'testing/log-store.yaml');
const store = suiteFolder('ballotproof-logs-');

describe('the simulated log store', { tags: ['simulator', 'python3'] }, () => {
  test.each([
    ['none', 'VALID: '],
    ['lost', 'INVALID: Lost message'],
    ['unseen', 'INVALID: Unseen message'],
    ['duplicate', 'INVALID: Duplicate message'],
    ['skipped', 'INVALID: Skipped message'],
    ['reordered', 'INVALID: Reordered messages'],
    ['offset-conflict', 'INVALID: Two messages at one offset'],
    ['commit-regression', 'INVALID: Committed offset went back'],
  ])('with the bug %s is %s', async (bug, start) => {
    const line = `run log --environment sim --seed 1 --time-limit 2 --nemesis kill --nemesis-interval 2 --rate 60 --set bug=${bug}`;
    const { stdout } = await callBallotproof(...line.split(' '), '--system', system, '--store', store);
    expect(stdout.slice(0, start.length)).toBe(start);
  });
});
