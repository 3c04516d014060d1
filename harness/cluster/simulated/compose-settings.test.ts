import { expect, test } from 'vitest';
import type { ComposeService } from '../compose/compose-file.ts';
import { healthCheck, imageSettings } from '../images/image-settings.ts';
import { memoryLimit, restartRule, serviceSettings, startHooks, stopGraceMs } from './compose-settings.ts';

const image = imageSettings({
  config: {
    Entrypoint: ['init'],
    Cmd: ['serve'],
    Env: ['A=1', 'B=1'],
    Healthcheck: { Test: ['CMD', 'ping'], Retries: 2 },
  },
});

test.each<[ComposeService, readonly string[]]>([
  [{}, ['init', 'serve']],
  [{ command: `sh -c 'echo "a b"' "c \\"d\\"" e\\ f ""` }, ['init', 'sh', '-c', 'echo "a b"', 'c "d"', 'e f', '']],
  [{ entrypoint: ['other'] }, ['other']],
  [{ entrypoint: '', command: ['run'] }, ['run']],
])('%j starts %j', (service, words) => {
  const { entrypoint, command } = serviceSettings(service, image);
  expect([...entrypoint, ...command]).toEqual(words);
});

test('a service changes single variables and parts of the health check', () => {
  const healthcheck = { interval: '1m30s', timeout: '500ms' };
  const { variables, health } = serviceSettings({ environment: { A: 2 }, healthcheck }, image);
  expect(variables).toMatchObject({ A: '2', B: '1' });
  expect(healthCheck(health)).toEqual({
    command: ['ping'],
    everyMs: 90_000,
    timeoutMs: 500,
    retries: 2,
    startMs: 0,
    startEveryMs: 5000,
  });
  expect(healthCheck(serviceSettings({ healthcheck: { disable: true } }, image).health)).toBeNull();
});

test.each<[ComposeService, unknown]>([
  [{ restart: 'no' }, null],
  [{ restart: 'on-failure:3' }, { after: 'failure', times: 3 }],
  [{ restart: 'unless-stopped' }, { after: 'any', times: null }],
  [{ deploy: { restart_policy: { condition: 'none' } } }, null],
])('%j restarts as %j', (service, rule) => {
  expect(restartRule(service)).toEqual(rule);
});

test('the limit of memory has the forms of both versions of Compose', () => {
  const deploy = { resources: { limits: { memory: '64M' } } };
  const services = [
    { mem_limit: '1.5g' },
    { mem_limit: '8388608' },
    { deploy },
    { mem_limit: 0 },
    { mem_limit: -1 },
    {},
  ];
  expect(services.map(memoryLimit)).toEqual([1.5 * 2 ** 30, 2 ** 23, 2 ** 26, undefined, undefined, undefined]);
});

test.each([[{ A: null, C: '' }], [['A', 'C=']]])('the variables %j remove one of the image', (environment) => {
  expect(serviceSettings({ environment }, image).variables).toEqual({ PATH: image.variables['PATH'], B: '1', C: '' });
});

test('post_start has commands with variables, a user and a folder', () => {
  const hook = { command: 'mkdir "a b"', environment: ['A=1'], user: 'root', working_dir: '/data' };
  expect(startHooks({ post_start: [hook] })).toEqual([
    { words: ['mkdir', 'a b'], variables: { A: '1' }, user: 'root', folder: '/data' },
  ]);
});

test('a service has its own times for the start of its health check, and for its stop', () => {
  const healthcheck = { start_period: '1m', start_interval: '1s' };
  expect(healthCheck(serviceSettings({ healthcheck }, image).health)).toMatchObject({
    startMs: 60_000,
    startEveryMs: 1000,
  });
  expect([{ stop_grace_period: '1m5s' }, { stop_grace_period: '0s' }, {}].map(stopGraceMs)).toEqual([
    65_000,
    0,
    undefined,
  ]);
});
