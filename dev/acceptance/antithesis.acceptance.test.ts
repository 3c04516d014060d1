import { chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { type Ended, startBallotproof } from '../../cli/testing/start-ballotproof.ts';
import { wholeSummary } from '../../cli/testing/whole-summary.ts';

const fixture = join(import.meta.dirname, '../../definitions/antithesis/testing/set-up');
const folder = mkdtempSync(join(tmpdir(), 'ballotproof-antithesis-'));
const store = join(folder, 'store');
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

function ballotproof(...words: readonly string[]): Promise<Ended> {
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  return startBallotproof(...words, '--store', store).ended;
}

/** Runs a copy of the fixture, in which `scripts` replace or add files. Null removes one. */
function run(options: string, scripts: Readonly<Record<string, string | null>> = {}): Promise<Ended> {
  const copy = mkdtempSync(join(folder, 'set-up-'));
  cpSync(fixture, copy, { recursive: true });
  for (const [path, text] of Object.entries(scripts)) {
    rmSync(join(copy, path), { force: true });
    if (text === null) continue;
    writeFileSync(join(copy, path), `${path.startsWith('test/') ? '#!/bin/sh\n' : ''}${text}\n`);
    chmodSync(join(copy, path), 0o755);
  }
  return ballotproof(
    ...`run --time-limit 12 --nemesis-interval 4 --seed 1 ${options}`.split(' '),
    '--antithesis',
    copy,
  );
}

/** For each start of a command in the latest run: its name, and then those of the commands that were running. */
function starts(): readonly (readonly string[])[] {
  const running = new Map<unknown, string>();
  const lines = readFileSync(join(store, 'latest/history.jsonl'), 'utf8').trimEnd().split('\n');
  return lines.flatMap((line) => {
    const { process, type, f } = JSON.parse(line) as Readonly<{ process: unknown; type: string; f: string }>;
    const beside = [...running.values()];
    if (type === 'invoke' && process !== 'nemesis') running.set(process, f);
    else running.delete(process);
    return running.size > beside.length ? [[f, ...beside]] : [];
  });
}

describe('an Antithesis set-up', { tags: ['simulator', 'docker', 'compose'] }, () => {
  const quick = '--services head,tail';

  test('runs its commands as their prefixes say, spares their service, and lists its properties', async () => {
    const { status, stdout, stderr } = await run('--nemesis partition:isolate');
    expect(status, stdout + stderr).toBe(0);
    expect(stderr).toContain('faults hit head, tail, and spare the test commands in client');
    expect(wholeSummary(stdout)).toMatch(/passed +always +the tail has each acknowledged element/);
    expect(wholeSummary(stdout)).toMatch(/passed +sometimes +an addition fails/);
    expect(stdout).toMatch(/never reached +sometimes +the set is full/);
    expect(readFileSync(join(store, 'latest/commands/1-first_add.log'), 'utf8')).toBe('nobody in /tmp\n');

    const all = starts();
    expect([all[0], all.at(-1)]).toEqual([['first_add'], ['eventually_read']]);
    const drivers = all.slice(1, -1);
    expect(new Set(drivers.flat())).toEqual(new Set(['parallel_driver_add', 'serial_driver_calm']));
    expect(new Set(drivers.filter((names) => names.length > 1).flat())).toEqual(new Set(['parallel_driver_add']));
  });

  test('with a bug fails an assertion that a later program tries to erase, and repeats', async () => {
    vi.stubEnv('ACKNOWLEDGE', 'early');
    const { stdout } = await run(`${quick} --nemesis partition:isolate`);
    expect(unwrapped(stdout)).toMatch(
      /^INVALID: Failed assertion: "the tail has each acknowledged element" was false on client/,
    );
    expect((await ballotproof('replay', join(store, 'latest'))).stdout).toMatch(/^INVALID: the same run/);
  });

  test('fails with a command that fails, unless that is allowed', async () => {
    const scripts = { 'test/main/anytime_look': 'echo wrong; exit 3' };
    const options = `${quick} --nemesis none --time-limit 4`;
    expect(unwrapped((await run(options, scripts)).stdout)).toMatch(
      /^INVALID: .*main\/anytime_look failed .* status 3.* wrong/,
    );
    const { stdout } = await run(`${options} --allow main/anytime_look`, scripts);
    expect(stdout).toMatch(/^VALID[^]*failed, but allowed +command +main\/anytime_look/);
  });

  test('runs a singleton driver once, and finally_ after its end', async () => {
    const scripts = { 'test/main/singleton_driver_all': 'sleep 6', 'test/main/finally_check': 'true' };
    const without = ['eventually_read', 'parallel_driver_add', 'serial_driver_calm'];
    const { stdout } = await run(`${quick} --nemesis none --time-limit 4`, {
      ...scripts,
      ...Object.fromEntries(without.map((name) => [`test/main/${name}`, null])),
    });
    expect(stdout).toMatch(/^VALID/);
    expect(starts()).toEqual([['first_add'], ['singleton_driver_all'], ['finally_check']]);
  });

  test('fails if a spared service crashes, although Compose restarts it', async () => {
    const scripts = {
      'docker-compose.override.yaml': 'services: { tail: { restart: always } }',
      'programs/store.pl': 'sleep 3; exit 7 unless @ARGV; sleep;',
      'programs/signal.sh': `echo '{"antithesis_setup":{"status":"complete"}}' >"$ANTITHESIS_SDK_LOCAL_OUTPUT"`,
      'test/main/first_add': 'true',
    };
    const { stdout } = await run('--services head --nemesis none --time-limit 4', scripts);
    expect(unwrapped(stdout)).toMatch(/^INVALID[^]*tail ended by itself \(exited with status 7\)/);
  });

  test('has the hooks, configs and optional services of a current Compose', async () => {
    const service = { image: 'ballotproof-base:bookworm', command: ['sleep', 'infinity'] };
    const signal = `echo '{"antithesis_setup":{"status":"complete"}}' >"$ANTITHESIS_SDK_LOCAL_OUTPUT"`;
    const hook = {
      command: ['sh', '-c', `echo $(id -un) $(pwd) >/tmp/hook; ${signal}`],
      user: 'root',
      working_dir: '/etc',
    };
    const client = {
      ...service,
      user: 'nobody',
      post_start: [hook],
      depends_on: { head: { condition: 'service_healthy', required: false } },
      configs: [{ source: 'driver', target: '/opt/antithesis/test/v1/main/singleton_driver_show', mode: '0555' }],
    };
    const configs = { driver: { content: '#!/bin/sh\nid -un; cat /tmp/hook' } };
    // The installed Compose may be too old for these keys, so a stand-in prints the file.
    const bin = mkdtempSync(join(folder, 'bin-'));
    writeFileSync(join(bin, 'file'), JSON.stringify({ services: { head: service, client }, configs }));
    const answers = `*version*) echo 2.30.0 ;; *--profiles) ;; *config) cat ${bin}/file ;;`;
    const standIn = `#!/bin/sh\n[ "$1" = compose ] || PATH=\${PATH#*:} exec docker "$@"\ncase "$*" in ${answers} esac`;
    writeFileSync(join(bin, 'docker'), standIn, { mode: 0o755 });
    vi.stubEnv('PATH', `${bin}:${process.env['PATH']}`);
    const { stdout, stderr } = await run('--services head --nemesis none --time-limit 2');
    expect(stdout, stderr).toMatch(/^VALID/);
    expect(readFileSync(join(store, 'latest/commands/1-singleton_driver_show.log'), 'utf8')).toBe(
      'nobody\nroot /etc\n',
    );
  });

  test('without the signal gets one line, and runs no command', async () => {
    const { status, stdout, stderr } = await run(quick, { 'programs/signal.sh': 'true' });
    expect(stderr.trimEnd().split('\n').at(-1)).toMatch(/^no service wrote "antithesis_setup" within 300 s\./);
    expect({ status, stdout }).toEqual({ status: 254, stdout: '' });
  });
});

describe('a set-up without test commands', { tags: ['simulator', 'docker', 'compose'] }, () => {
  /** Its workload signals in the file of older set-ups. */
  function runWorkload(script: string): Promise<Ended> {
    const lines = [
      'say() { echo "$1" >"$ANTITHESIS_OUTPUT_DIR/sdk.json"; }',
      `check() { say '{"antithesis_assert":{"id":"fine","assert_type":"always","must_hit":true,"hit":true,"condition":'$1'}}'; }`,
      `say '{"antithesis_setup":{"status":"complete"}}'`,
      script,
    ];
    const service = { image: 'ballotproof-base:bookworm', volumes: ['./programs:/programs:ro'] };
    const services = {
      head: { ...service, command: 'sleep infinity' },
      signal: { ...service, command: 'bash /programs/signal.sh' },
    };
    return run('--services head --nemesis pause --time-limit 4', {
      'docker-compose.yaml': JSON.stringify({ services }),
      'programs/signal.sh': lines.join('\n'),
    });
  }

  test.each([
    ['while sleep 1; do check true; done', /^VALID/],
    ['check false; exit 1', /^INVALID: Failed assertion: "fine" was false on signal/],
    ['sleep 1; check true; sleep infinity', /^UNKNOWN: .*no assertion of signal held late in the test/],
    ['sleep infinity', /^no service has a test command, and none reported an assertion/m],
  ])('has the workload "%s"', async (script, outcome) => {
    const { stdout, stderr } = await runWorkload(script);
    expect(unwrapped(stdout) + stderr).toMatch(outcome);
  });
});
