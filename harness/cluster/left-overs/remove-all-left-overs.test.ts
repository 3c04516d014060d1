import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { StandInEngine } from '../docker/testing/stand-in-engine.ts';
import { removeAllLeftOvers } from './remove-all-left-overs.ts';

let store = '';
beforeEach(() => {
  store = testFolder('remove-all-left-overs-');
});

test('an engine failure is reported, and the next run can start', async () => {
  await using _engine = await StandInEngine.start({
    'GET /containers/json': () => ({ status: 500, body: { message: 'the disk is full' } }),
  });
  const said: string[] = [];
  const counts = await removeAllLeftOvers({ store, environment: 'process', say: (line) => void said.push(line) });
  expect(counts).toEqual({ removed: 0, failures: 1, hasEngineFailed: true });
  expect(said).toEqual([expect.stringMatching(/^containers of killed runs were not removed: .*the disk is full/)]);
});

test('a simulated run does not contact the engine', async () => {
  await using engine = await StandInEngine.start();
  await removeAllLeftOvers({ store, environment: 'sim', say: () => {} });
  expect(engine.requests).toEqual([]);
});
