import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import { LogLines } from '#harness/stored';
import type { Environment } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';

export const contractServer: string = join(import.meta.dirname, 'contract-server.mjs');
export const secretName = 'BALLOTPROOF_CONTRACT_SECRET';
const secret = 'k7-Qw9zLm2Xv4Rt8';
const never = new AbortController().signal;

/** The keys that make the nodes n1 and n2 run the contract server: as YAML values, and as source text of a module. */
export type ContractNodes = Readonly<{ yaml: object; module: string }>;

/** Tests the life cycle of a node, which has to be the same for every driver. `nodesIn` may write files beside the definition. */
export function nodeContract(
  driver: string,
  environment: Environment,
  nodesIn: (folder: string) => Promise<ContractNodes>,
): void {
  test.each(['yaml', 'mjs'])(`${driver}: nodes of a .%s definition restart, crash and stop`, async (extension) => {
    const folder = testFolder('node-contract-');
    vi.stubEnv(secretName, secret);
    onTestFinished(() => {
      vi.unstubAllEnvs();
    });
    const path = join(folder, `contract.${extension}`);
    writeFileSync(path, (extension === 'yaml' ? yamlText : moduleText)(await nodesIn(folder)));
    const { name, definition } = await loadDefinition(path);
    const system = definedSystem({
      name,
      definition,
      settings: {},
      ...equalNodes(['n1', 'n2']),
      workload: 'register',
      image: null,
    });
    const directory = join(folder, 'register', 'run');
    await using cluster = await environment.start(
      system,
      { runId: `contract-${process.pid}`, directory, seed: 1 },
      never,
    );

    const kill = await cluster.faults.inject({ kind: 'kill', nodes: ['n1'] }, never);
    expect(await kill.probe(never)).toMatchObject({ effective: true, healed: false });
    await kill.heal(never);
    expect(await kill.probe(never)).toMatchObject({ effective: false, healed: true });

    await using client = cluster.connect('n2');
    await client.attempt({ client: 'c', sequence: 1, acknowledged: 0, f: 'write', key: 'crash', value: 1 }, 10_000);
    await expect.poll(() => cluster.unexpectedExits(), { timeout: 30_000 }).toHaveLength(1);
    const lateKill = await cluster.faults.inject({ kind: 'kill', nodes: ['n2'] }, never);
    expect(await lateKill.probe(never)).toMatchObject({ effective: false });
    await lateKill.heal(never);
    await expect(cluster.ready(5_000, never)).rejects.toThrow('n2 exited with status 3');

    await cluster.faults.inject({ kind: 'pause', nodes: ['n1'] }, never);
    const [n1] = await cluster.collect(never);
    expect(readFileSync(n1?.log ?? '', 'utf8')).toBe(
      `start 1 with [${secretName}]\nstart 2 with [${secretName}]\nstopped\n`,
    );
    const logTail = `start 1 with [${secretName}]\ncrashed with [${secretName}]`;
    expect(cluster.unexpectedExits()).toMatchObject([
      { node: 'n2', exit: { code: 3 }, status: 'exited with status 3', logTail },
    ]);
    expect(cluster.deviations?.()).toEqual([]);
    await cluster[Symbol.asyncDispose]();
    using log = new LogLines(n1?.log ?? '');
    const times = [0, 1, 2].map((line) => log.atMs(line) ?? Number.NaN);
    expect(times.filter((atMs) => atMs > -60_000 && atMs <= cluster.clock.nowNs() / 1e6 + 1000)).toHaveLength(3);
    expect(times[0]).toBeLessThan(times[2] ?? 0);
    const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    expect(files.map((file) => readFileSync(join(file.parentPath, file.name), 'utf8')).join()).not.toContain(secret);
  });
}

function yamlText({ yaml }: ContractNodes): string {
  return JSON.stringify({
    ...yaml,
    secrets: [secretName],
    register: { read: 'GET /{key}', write: 'PUT /{key} {value}' },
  });
}

function moduleText({ module }: ContractNodes): string {
  return `const ask = ({ address, port = 8080 }, key) => fetch(\`http://\${address}:\${port}/\${key}\`);
export default {
  ${module},
  secrets: ['${secretName}'],
  ready: (at) => ask(at, 'ready'),
  workloads: { register: (at) => ({ perform: (f, value, key) => ask(at, key) }) },
};`;
}
