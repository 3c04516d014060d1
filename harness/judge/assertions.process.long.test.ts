import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { executeRun } from '#harness/run/testing';
import { sdkLibrary } from '#simulator';
import { planRuns } from '../../cli/run.ts';
import { programs } from '../cluster/simulated/testing/simulate.ts';

const never = new AbortController().signal;
const server = [process.execPath, join(import.meta.dirname, 'testing/telling-store.mjs')].map(shellQuoted).join(' ');

describe('the library for the Antithesis SDKs', { tags: ['simulator', 'python3', 'cc'] }, () => {
  let folder = '';
  const inFolder = (name: string): string => join(folder, name);
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'ballotproof-assertions-'));
    const compile = (output: string, ...words: readonly string[]): void =>
      void execFileSync('cc', ['-o', output, ...words], { cwd: folder });
    const source = join(programs, 'asserts.c');
    const names =
      'fuzz_json_data fuzz_get_random init_coverage_module notify_coverage __sanitizer_cov_trace_pc_guard_init';
    writeFileSync(inFolder('stub.c'), names.replaceAll(/\w+/g, 'long $&(void) { return 0; }'));
    compile('libvoidstar.so', '-shared', 'stub.c');
    compile('linked', '-DLINKED', source, '-L.', '-lvoidstar', `-Wl,-rpath,${folder}`);
    compile('asserts', source, '-ldl');
    compile('outside', `-DLIBRARY="${inFolder('ours.so')}"`, source, '-ldl');
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test('appends each record as a line, and leaves a zero byte for one that it cannot write', () => {
    writeFileSync(inFolder('ours.so'), sdkLibrary(inFolder('output')));
    writeFileSync(inFolder('output'), '');
    for (const how of ['sdk', 'no-files', 'sdk']) execFileSync(inFolder('outside'), [how, 'm'], { env: {} });
    const line =
      '{"antithesis_assert":{"assert_type":"always","must_hit":true,"hit":true,"condition":false,"message":"m"}}\n';
    expect(readFileSync(inFolder('output'), 'utf8')).toBe(`${line}\0${line}`);
  });

  test('in the simulator, every process of a node is heard, with any variables and beside a stub', async () => {
    const store = inFolder('store');
    const system = inFolder('store.json');
    const asserts = shellQuoted(inFolder('asserts'));
    const steps = [
      `${asserts} variable truncated`,
      `env -i ${asserts} sdk by-library`,
      `env -i ${asserts} variable by-variable`,
      `${shellQuoted(inFolder('linked'))} linked`,
      `exec ${server} {node} {port} {data} {data} correct`,
    ];
    const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' };
    writeFileSync(system, JSON.stringify({ process: steps.join(' && '), nodes: 1, register }));
    const options = { environment: 'sim', seed: '1', timeLimit: '1', rate: '5', nemesis: 'none', testCount: '1' };
    const [planned] = await planRuns('register', { ...options, system, store });
    if (planned === undefined) throw new Error('nothing was planned');
    const { judgement } = await executeRun(planned, { store, stop: never, abandon: never });
    const failed = judgement.facts.verdicts.filter(({ verdict }) => verdict.kind === 'invalid');
    expect(failed.map(({ checker }) => checker)).toEqual(
      ['by-library', 'by-variable', 'linked', 'truncated'].map((message) => `assertion [${message}]`),
    );
    expect(readdirSync(join(store, 'latest/nodes/n1'))).not.toContain('assertions');
  });
});
