import { expect, test } from 'vitest';
import type { NightRecord } from './night.ts';
import { junitXml } from './night-junit.ts';

function record(changes: Partial<NightRecord>): NightRecord {
  return {
    kind: 'test',
    command: 'run "a"',
    seed: 1,
    verdict: 'valid',
    sentence: 'a & \u0007',
    fingerprint: null,
    directory: null,
    reproduce: 'npx <b>',
    tookMs: 1234,
    ...changes,
  };
}

test('the JUnit report conforms to the Ant and Jenkins schemas', () => {
  const records = [
    record({}),
    record({ verdict: 'invalid', fingerprint: 'abc' }),
    record({ verdict: 'failed' }),
    record({ verdict: 'unknown' }),
    record({ kind: 'control' }),
  ];
  const xml = junitXml({
    version: 1,
    startedAt: '2026-12-21T12:00:00.000Z',
    tookMs: 5000,
    verdict: 'red',
    reasons: ['run "a" failed'],
    findings: [],
    gone: [],
    records,
  });
  const open = (kind: string): string => `<testcase classname="${kind}" name="run &quot;a&quot; --seed 1" time="1.234"`;
  expect(xml.split('\n')).toEqual([
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    '<testsuite id="0" package="ballotproof" name="Ballotproof" tests="5" failures="2" errors="1" skipped="1" time="5.000" timestamp="2026-12-21T12:00:00" hostname="localhost">',
    '<properties/>',
    `${open('test')}/>`,
    `${open('test')}><failure message="a &amp; \\u0007" type="abc">npx &lt;b&gt;</failure></testcase>`,
    `${open('test')}><error message="a &amp; \\u0007" type="failed">npx &lt;b&gt;</error></testcase>`,
    `${open('test')}><skipped message="a &amp; \\u0007"/></testcase>`,
    `${open('control')}><failure message="the canary was not detected" type="valid">npx &lt;b&gt;</failure></testcase>`,
    '<system-out/>',
    '<system-err/>',
    '</testsuite>',
    '</testsuites>',
    '',
  ]);
});
