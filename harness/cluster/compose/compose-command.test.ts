import { chmodSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import {
  ComposeFailure,
  complainAbout,
  complaintIn,
  composeOrThrow,
  findCompose,
  runCompose,
} from './compose-command.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('compose-');
  vi.stubEnv('PATH', directory);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

function install(name: string, script: string): void {
  writeFileSync(join(directory, name), `#!/bin/sh\n${script}\n`);
  chmodSync(join(directory, name), 0o755);
}

test('the docker compose plugin is preferred, and standalone docker-compose works too', async () => {
  install('docker-compose', 'echo 1.29.2');
  install('docker', 'echo "unknown command" >&2; exit 1');
  expect(await findCompose()).toEqual({ file: 'docker-compose', args: [], version: '1.29.2' });
  install('docker', '[ "$1" = compose ] && echo 2.40.0');
  expect(await findCompose()).toEqual({ file: 'docker', args: ['compose'], version: '2.40.0' });
});

test('if Compose is missing, a one-line error explains how to install it', async () => {
  await expect(composeOrThrow()).rejects.toThrow(
    /^Compose is not installed here\. Install .*docker-compose|docker:setup/,
  );
});

test('a failure is reported with the error message from Compose', async () => {
  install('docker-compose', 'echo "Creating x" >&2; echo "ERROR: no such image: raft" >&2; exit 1');
  const failure = await runCompose(
    { file: 'docker-compose', args: [], version: '' },
    { args: ['up'], timeoutMs: 120_000 },
  ).catch((error: unknown) => error);
  expect(failure).toEqual(new ComposeFailure('ERROR: no such image: raft'));
});

test('a secret is hidden before the lines of an error are chosen and joined', async () => {
  install('docker-compose', 'echo "invalid value: two   words" >&2; exit 1');
  const call = { args: [], secrets: { PHRASE: 'two   words' }, timeoutMs: 120_000 };
  await expect(runCompose({ file: 'docker-compose', args: [], version: '' }, call)).rejects.toThrow(
    'invalid value: [PHRASE]',
  );
});

test('an aborted call terminates its process before it rejects', async () => {
  install('docker-compose', 'trap \'echo > "$1"; exit 1\' TERM; echo > "$2"; while :; do :; done');
  const ended = join(directory, 'ended');
  const began = join(directory, 'began');
  const stop = new AbortController();
  const call = { args: [ended, began], timeoutMs: 120_000, signal: stop.signal };
  const outcome = runCompose({ file: 'docker-compose', args: [], version: '' }, call).catch((error: unknown) => error);
  expect(await waitUntil(() => existsSync(began), { timeoutMs: 120_000 })).toBe(true);
  stop.abort(new Error('stop'));
  expect(await outcome).toEqual(new Error('stop'));
  expect(existsSync(ended)).toBe(true);
});

test('a build that needs BuildKit is reported with its cause and the remedy', () => {
  const printed =
    "Step 2/2 : COPY --chmod=755 a /\nthe --chmod option requires BuildKit.\nService 'a' failed to build\n";
  expect(() => complainAbout('c.yml')(new ComposeFailure(complaintIn(printed)))).toThrow(
    /^c\.yml: the --chmod option requires BuildKit\. Service 'a' failed .*"docker buildx"/,
  );
});

test.each([
  `ERROR: yaml.scanner.ScannerError: while scanning for the next token\nfound character '\\t' that cannot start any token\n  in "c.yml", line 7, column 1\n`,
  'yaml: line 7: found character that cannot start any token\n',
])('a tab in a file is reported with its line', (printed) => {
  expect(() => complainAbout('c.yml')(new ComposeFailure(complaintIn(printed)))).toThrow(/line 7.*has a tab/);
});

test('a failed build is reported with its cause, whatever its words', () => {
  const printed = "Step 1/2 : FROM a\nBuilding a\nmanifest unknown\nService 'a' failed to build : Build failed\n";
  expect(complaintIn(printed)).toBe("Building a manifest unknown Service 'a' failed to build : Build failed");
});

test('error messages omit warnings, and fall back to the last lines of output', () => {
  expect(complaintIn('Pulling a (raft:1)...\nnote\nGet "https://x": no such host\n')).toBe(
    'Pulling a (raft:1)... Get "https://x": no such host',
  );
  expect(
    complaintIn(
      "The Compose file 'a.yml' is invalid because:\n'netwroks' does not match any of the regexes: '^x-'\n\nYou might be seeing this error because\n",
    ),
  ).toBe("The Compose file 'a.yml' is invalid because: 'netwroks' does not match any of the regexes: '^x-'");
  expect(complaintIn('WARNING: old\ntime="x" level=warning msg="obsolete"\nfirst\nlast\n')).toBe('first last');
});

test('each mistake below a heading of Compose 2 is kept', () => {
  expect(complaintIn('yaml: unmarshal errors:\n  line 4: key "a" is there twice\n  line 9: key "b" too\n')).toBe(
    'yaml: unmarshal errors: line 4: key "a" is there twice; line 9: key "b" too',
  );
});
