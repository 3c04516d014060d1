import { existsSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { askConsent, type Terminal } from './ask-consent.ts';
import { CannotSimulate } from './cannot-simulate.ts';
import { consentFile, consentVariable } from './consent.ts';

const reason = new CannotSimulate('it needs namespaces (unshare: failed. Really). On Ubuntu, permit them; or else.');
let folder = '';

beforeEach(() => {
  folder = testFolder('consent-');
  vi.stubEnv('XDG_CONFIG_HOME', folder);
  vi.stubEnv(consentVariable, '');
});
afterEach(() => {
  vi.unstubAllEnvs();
});

function terminal(typed: string, isTTY = true): Terminal & Readonly<{ output: PassThrough }> {
  return {
    input: Object.assign(new PassThrough().end(typed), { isTTY }),
    output: Object.assign(new PassThrough(), { isTTY }),
  };
}

test('input that is no terminal gives no consent', async () => {
  await expect(askConsent(reason, vi.fn(), terminal('y\n', false))).rejects.toThrow(
    /^environment "sim" .* add --privileged\.$/,
  );
});

test('a terminal is asked until the answer is clear, and only once', async () => {
  const first = terminal('\nmaybe\ny\n');
  await askConsent(reason, vi.fn(), first);
  expect(String(first.output.read())).toContain('machine: it needs namespaces (unshare: failed. Really).\n');
  const second = terminal('n\n');
  await askConsent(reason, vi.fn(), second);
  expect(second.output.read()).toBeNull();
});

test('a no is remembered, and the variable overrides it', async () => {
  await expect(askConsent(reason, vi.fn(), terminal('n\n'))).rejects.toThrow('--privileged');
  await expect(askConsent(reason, vi.fn(), terminal('y\n'))).rejects.toThrow(`${consentFile()} says no`);
  vi.stubEnv(consentVariable, 'yes');
  await expect(askConsent(reason, vi.fn(), terminal(''))).resolves.toBeUndefined();
});

test.each(['', '\u0003'])('without an answer (%j) nothing is permitted or saved', async (typed) => {
  await expect(askConsent(reason, vi.fn(), terminal(typed))).rejects.toThrow('--privileged');
  expect(existsSync(consentFile())).toBe(false);
});

test.each([
  ['no', `${consentVariable} says no`],
  ['false', `${consentVariable} "false" is unknown`],
])('%s in the variable is no consent', async (value, message) => {
  vi.stubEnv(consentVariable, value);
  await expect(askConsent(reason, vi.fn(), terminal('y\n'))).rejects.toThrow(message);
});
