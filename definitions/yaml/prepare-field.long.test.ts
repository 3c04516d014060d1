import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../../cli/testing/start-ballotproof.ts';

const token = 'not-for-the-store';
const definition = `process: exec python3 -S store.py {file:store.json}
nodes: 2
environment: { DATA: "{data}" }
files:
  store.json: '{"number": {number}, "port": {port}, "nodes": "{nodes}", "format": {format}, "token": "{TOKEN}"}'
secrets: [TOKEN]
settings: { format: 1 }
upgrade: { format: 2 }
prepare: POST /form
missing: 500
register: { read: "GET /{key}", write: "POST /{key}/{value}" }
`;

test.each(['sim', 'process'])(
  'on %s, a cluster is prepared once, and each start gets its own files',
  async (environment) => {
    const folder = testFolder('ballotproof-prepare-');
    vi.stubEnv('TOKEN', token);
    onTestFinished(() => void vi.unstubAllEnvs());
    copyFileSync(join(import.meta.dirname, 'testing/formed-store.py'), join(folder, 'store.py'));
    writeFileSync(join(folder, 'kv.yaml'), definition);
    const system = [
      '--system',
      join(folder, 'kv.yaml'),
      '--environment',
      environment,
      '--store',
      join(folder, 'store'),
    ];
    const pace = ['--time-limit', '4', '--nemesis-interval', '4', '--rate', '10', '--concurrency', '2', '--seed', '1'];
    const { status, stdout, stderr } = await startBallotproof('run', ...system, ...pace, '--nemesis', 'upgrade').ended;
    // On a busy machine, real processes may not show enough for a verdict.
    expect(environment === 'sim' ? [0] : [0, 2], `${stdout}${stderr}`).toContain(status);
    const stored = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name));
    const log = readFileSync(stored.find((path) => path.endsWith('n1/node.log')) ?? '', 'utf8');
    expect(log.match(/^form.*/gm)).toEqual(['format 1 with a token of 17', 'formed', 'format 2 with a token of 17']);
    expect(stored.filter((path) => readFileSync(path).includes(token))).toEqual([]);
  },
);
