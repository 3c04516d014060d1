import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fileTextOrNull, unwrapped } from '#foundation';
import { type Ended, startBallotproof } from '../../cli/testing/start-ballotproof.ts';
import { python } from '../../harness/cluster/simulated/testing/simulate.ts';

const store = join(import.meta.dirname, '../../cli/testing/slot-store.py');

/** Runs a correct store beside the script `agent`, which gets the data directory. `before`: shell lines before the store starts. */
async function run(agent: string, options: string, before = ''): Promise<Ended & Readonly<{ log: string }>> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-named-'));
  const system = join(folder.path, 'helped.yaml');
  const definition = {
    nodes: 1,
    process: `${before}\nexec ${python()} -S ${store} {port} {data} none`,
    processes: { agent: 'exec sh agent.sh {data}' },
    allowedExits: [75],
    register: { read: 'GET /{key}', write: 'PUT /{key}/{value}' },
  };
  writeFileSync(system, JSON.stringify(definition));
  writeFileSync(join(folder.path, 'agent.sh'), agent);
  const words = `run register --seed 1 --rate 30 ${options}`.split(' ');
  const ended = await startBallotproof(...words, '--system', system, '--store', folder.path).ended;
  return { ...ended, log: fileTextOrNull(join(folder.path, 'latest/nodes/n1/node.log')) ?? '' };
}

for (const environment of ['sim', 'process']) {
  describe(`a named process on ${environment}`, {
    tags: environment === 'sim' ? ['simulator', 'python3'] : ['python3'],
  }, () => {
    test('makes the run invalid when it exits', async () => {
      const { status, stdout, stderr } = await run(
        'exit 75',
        `--environment ${environment} --nemesis none --time-limit 0.5`,
      );
      expect(unwrapped(stdout), stderr).toMatch(/^INVALID.*ended by itself: agent, with status 75/);
      expect(status).toBe(1);
    });

    test('ends and starts with its node, after an allowed exit and after a stop', async () => {
      // An agent that is left over would keep the lock.
      const agent = 'exec 9>"$1/lock"; flock 9; echo locked; touch "$1/began"; exec sleep 1000';
      const exitOnce = 'until rm {data}/began; do sleep 0.05; done; mkdir {data}/once && exit 75';
      const options = `--environment ${environment} --nemesis stop --nemesis-interval 2 --time-limit 2`;
      const { stdout, stderr, log } = await run(agent, options, exitOnce);
      expect(log.match(/locked/g), `${stdout}${stderr}`).toHaveLength(3);
      expect(log).not.toContain('ballotproof:');
    });
  });
}

test('a named process starts again if a fault excuses its exit', { tags: ['simulator', 'python3'] }, async () => {
  const agent = 'while echo line >>"$1/agent.log"; do sleep 0.1; done; exit 5';
  const options = '--environment sim --nemesis error:write-eio=agent.log --nemesis-interval 4 --time-limit 4';
  const { stdout, stderr, log } = await run(agent, options);
  expect(stdout, stderr).toMatch(/^VALID/);
  expect(log).toContain('agent ended during a fault, with status 5');
});

test('without an image, a fault at a named process is refused', { tags: ['python3'] }, async () => {
  const { status, stderr } = await run('', '--environment process --nemesis kill@agent');
  expect([status, stderr]).toEqual([254, expect.stringContaining('to hit agent alone, make it one of "roles"')]);
});
