import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { keepSecrets } from '#definitions';
import { suiteFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const folder = suiteFolder('marks-');
copyFileSync(new URL('testing/guestbook.py', import.meta.url), join(folder, 'guestbook.py'));
keepSecrets(folder, new Map([['GUESTBOOK_PASSWORD', 'open-sesame']]));

describe('a pasted write', { tags: ['python3', 'simulator'] }, () => {
  test.each([
    ['yes', 'open-sesame', 0, /^VALID[^]*acknowledged writes of POST \/entries came back/],
    [
      'no',
      '$GUESTBOOK_PASSWORD',
      1,
      /^INVALID: \d+ acknowledged writes of POST \/entries are gone after a power failure of n1\. The run waited \d{2,3} s\./,
    ],
    ['yes', 'shut-sesame', 254, /the write fails without any fault \(POST \/entries was answered with 401/],
  ])(
    'with syncs=%s and the password %s gives the status %i, and stores no secret',
    async (syncs, password, expected, words) => {
      const [system, store] = [join(folder, `book-${expected}.yaml`), join(folder, `store-${expected}`)];
      const keys = [
        `process: exec python3 -S guestbook.py {port} {data} ${syncs}`,
        'nodes: 1',
        'ready: GET /',
        ...(password.startsWith('$') ? ['secrets: [GUESTBOOK_PASSWORD]'] : []),
        `marks: { write: "curl -u ann:${password} localhost:8080/entries -d text=hello" }`,
      ];
      writeFileSync(system, keys.join('\n'));
      const options = '--environment sim --nemesis power --nemesis-interval 3 --time-limit 3 --seed 1'.split(' ');
      const { status, stdout, stderr } = await callBallotproof('run', '--system', system, '--store', store, ...options);
      expect([status, stdout + stderr]).toEqual([expected, expect.stringMatching(words)]);
      expect(stdout + stderr).not.toContain('sesame');
      const files = readdirSync(store, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
      const paths = files.map(({ parentPath, name }) => join(parentPath, name));
      expect(paths.filter((path) => readFileSync(path).includes('sesame'))).toEqual([]);
    },
  );

  test('passes if a cache hides the last writes for longer than the usual final reads', async () => {
    const system = join(folder, 'cached.yaml');
    const curl = 'curl -u ann:open-sesame localhost:8080';
    const keys = [
      'process: exec python3 -S guestbook.py {port} {data} yes',
      'nodes: 1',
      'ready: GET /',
      `marks: { write: "${curl}/entries -d text=hello", read: "${curl}/cached" }`,
    ];
    writeFileSync(system, keys.join('\n'));
    const options = '--environment sim --nemesis none --time-limit 2 --concurrency 1 --seed 1'.split(' ');
    const { stdout } = await callBallotproof('run', '--system', system, '--store', join(folder, 'cached'), ...options);
    expect(stdout).toMatch(/^VALID[^]*writes of POST \/entries came back/);
  });
});
