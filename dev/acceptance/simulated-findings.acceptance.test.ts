import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { readHistory } from '#checker';
import { observe, longTest as test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson, expectResults } from './testing/ballotproof.ts';
import { projectDirectory, type Shell } from './testing/shell.ts';

type Failure = Readonly<{ directory: string; sentence: string; reproduce: string }>;

const call = (shell: Shell, ...words: string[]) =>
  ballotproof(shell, [...words, '--store', shell.storeDirectory, '--json']);
const stored = (directory: string, name: string) => JSON.parse(readFileSync(join(directory, name), 'utf8'));
const hashOf = (directory: string): string => stored(directory, 'simulation.json').hash;

/** Hunts until a run fails, and then repeats that run from its seed, with the printed command. */
async function foundAndRepeated(shell: Shell, options: readonly string[], times: number): Promise<Failure> {
  const hunt = await call(shell, 'hunt', ...options, '--environment', 'sim', '--seed', '1', '--time-limit', '30m');
  const [failure] = expectJson<{ failures: readonly Failure[] }>(hunt).failures;
  if (failure === undefined) throw new Error(`nothing was found: ${hunt.stdout}`);
  observe(`${failure.sentence}\n  ${failure.reproduce}`);
  const words = failure.reproduce
    .replace(/ +# at .*/, '')
    .replaceAll("'", '')
    .split(' ')
    .slice(2);
  for (let time = 0; time < times; time++) {
    const { sentence, directory } = expectResults(await call(shell, ...words));
    expect([sentence, hashOf(directory)]).toEqual([failure.sentence, hashOf(failure.directory)]);
  }
  return failure;
}

test.for([
  ['etcd-stale-reads', '--system etcd --workload register --set reads=serializable', /^Stale read/],
  ['redis-failover', '--system redis --workload set --nemesis partition', /^Lost /],
] as const)(
  '%s is found, repeats 10 times, and shrinks to one fault and 20 operations',
  async ([, options, first], { shell }) => {
    const failure = await foundAndRepeated(shell, options.split(' '), 10);
    expect(failure.sentence).toMatch(first);
    const { after, shrunk } = expectJson<{ after: string; shrunk: Failure }>(
      await call(shell, 'shrink', failure.directory),
    );
    observe(`shrunk to ${after}`);
    expect(stored(shrunk.directory, 'plan.json').schedule).toHaveLength(1);
    expect(
      (await readHistory(join(shrunk.directory, 'history.jsonl'))).ops.filter(({ type }) => type === 'invoke').length,
    ).toBeLessThanOrEqual(20);
    expect(expectJson(await call(shell, 'replay', shrunk.directory))).toMatchObject({
      verdict: 'invalid',
      isSame: true,
    });
  },
);

test('zookeeper-stale-reads is found, and repeats 3 times', async ({ shell }) => {
  const { sentence } = await foundAndRepeated(shell, ['--system', 'zookeeper', '--set', 'sync=no'], 3);
  expect(sentence).toMatch(/^(Stale read|Not linearizable)/); // the anomaly has no name if the writes overlap
});

test('the unsafe quorums of the Flexible Paxos example are found, and repeat 3 times', async ({ shell }) => {
  const system = join(projectDirectory, 'examples/systems/flexible-paxos.yaml');
  await foundAndRepeated(shell, ['--system', system, '--quorums', '5/2/2', '--unsafe-quorums'], 3);
});

/** A node cannot keep a file, because each run gives it a new root. */
test('a hunt says that a system does not repeat if its client keeps a file from run to run', async ({ shell }) => {
  const folder = join(shell.directory, 'own');
  cpSync(join(projectDirectory, 'examples/systems'), folder, { recursive: true });
  const system = join(folder, 'my-kv.mjs');
  const counting = `import { appendFileSync, statSync } from 'node:fs';
function fetch(url, options) {
  const file = ${JSON.stringify(join(shell.directory, 'requests'))};
  appendFileSync(file, '.');
  return globalThis.fetch(url, { ...options, headers: { count: statSync(file).size } });
}
`;
  writeFileSync(system, counting + readFileSync(system, 'utf8'));
  const options = '--environment sim --workload register --nodes 1 --nemesis none --nemesis-interval 1 --seeds 1';
  const hunt = await call(shell, 'hunt', '--system', system, ...options.split(' '));
  expect([hunt.status, expectJson(hunt)]).toMatchObject([2, { repeats: { twice: 1, different: 1 } }]);
});
