import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';

const examples = join(import.meta.dirname, '../../examples/systems');
const timeLimitMs = 300_000;
let folder: string;
beforeEach(() => {
  folder = testFolder('ballotproof-check-test-');
});

describe('checking a definition', { tags: ['docker'] }, () => {
  test(
    'finds no problems in the example',
    async () => {
      const { status, stdout } = await startBallotproof('systems', 'check', join(examples, 'my-kv.yaml')).ended;
      expect([status, unwrapped(stdout)]).toEqual([0, expect.stringContaining('the write arrived once')]);
    },
    timeLimitMs,
  );

  test(
    'detects a client that retries and a node that loses data',
    async () => {
      // The client performs each operation a second time when it does not know the outcome of the first.
      const client = readFileSync(join(examples, 'client.py'), 'utf8');
      const again = client.replace(
        '        result = {"type": "info", "error": repr(error)}',
        '        result = perform(operation["f"], operation.get("key"), operation["value"])',
      );
      expect(again).not.toBe(client);
      writeFileSync(join(folder, 'client.py'), again);
      const definition = readFileSync(join(examples, 'my-kv-client.yaml'), 'utf8')
        .replace('./my-kv', join(examples, 'my-kv'))
        .replace('command: exec', 'command: rm -f /data.log; exec');
      writeFileSync(join(folder, 'my-kv.yaml'), definition);
      const { status, stdout } = await startBallotproof(
        'systems',
        'check',
        join(folder, 'my-kv.yaml'),
        '--store',
        folder,
      ).ended;
      expect(stdout).toContain(`\nFiles: ${folder}/checks/`);
      expect([status, stdout]).toEqual([1, expect.stringContaining('PROBLEM  responses: they contradict each other')]);
      expect(stdout).toContain('PROBLEM  cut connection: the write arrived 2 times');
    },
    timeLimitMs,
  );
});
