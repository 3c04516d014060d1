import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { RunResults } from '#harness/report';
import { programs, python } from '../harness/cluster/simulated/testing/simulate.ts';
import { expectOneScreen } from './testing/screen-limits.ts';

const bin = join(import.meta.dirname, '../bin/ballotproof.mjs');
const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
const server = `${python()} -S ${join(programs, 'wasteful_server.py')} {port} none`;

/** Simulates a definition. `builds`: the flags of programs that are built from crashing.cpp, by their names. */
function simulated(
  keys: object,
  builds: Readonly<Record<string, string>> = {},
  prepare?: (cwd: string) => void,
): RunResults & Readonly<{ stdout: string; summary: string }> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-stacks-'));
  const cwd = folder.path;
  for (const [name, flags] of Object.entries(builds))
    execFileSync('c++', [...flags.split(' '), '-pthread', '-o', name, join(programs, 'crashing.cpp')], { cwd });
  prepare?.(cwd);
  writeFileSync(join(cwd, 'kv.yaml'), JSON.stringify({ nodes: 1, register, promisesRecovery: true, ...keys }));
  const words =
    'run register --system ./kv.yaml --store store --environment sim --seed 1 --nemesis none --rate 10 --concurrency 1 --time-limit 3';
  const { stdout, stderr } = spawnSync(process.execPath, [bin, ...words.split(' ')], {
    cwd,
    encoding: 'utf8',
    timeout: 280_000,
  });
  expect(stdout, stderr).toMatch(/^[A-Z]+: /);
  const stored = (name: string): string => readFileSync(join(cwd, 'store/latest', name), 'utf8');
  return { ...JSON.parse(stored('results.json')), stdout, summary: stored('summary.txt') };
}

describe('a simulated node', { tags: ['simulator', 'python3', 'c++'], timeout: 300_000 }, () => {
  test('has its crashes named by their own frames, in every build that has symbols', () => {
    const ways = [
      'plain null',
      'fast handled',
      'fast assert',
      'plain throw',
      'fast exit',
      'plain call',
      'plain recursion',
      'bare null',
    ];
    const cases = ways.map((way, place) => `n${place + 1}) exec ./${way};;`).join(' ');
    const {
      symptoms = [],
      stdout,
      summary,
    } = simulated(
      { nodes: ways.length, process: `${server} & echo ERROR harmless; sleep 2; case {node} in ${cases} esac` },
      { plain: '-g', fast: '-g -O2', bare: '-s' },
    );
    expect(symptoms.flatMap(({ family, kind }) => (family === 'report' ? [kind] : [])).toSorted()).toEqual([
      'crash Assertion missing failed in verify < serve',
      'crash SIGSEGV',
      'crash SIGSEGV in descend',
      'crash SIGSEGV in notify < serve',
      'crash SIGSEGV in store < serve',
      'crash status 3 in give_up < serve',
      'crash terminate called after throwing an instance of std runtime_error what no header in parse < serve',
    ]);
    expectOneScreen(stdout);
    expect(summary).toMatch(/\(and 1 more on n[12]\): SIGSEGV, in store \(crashing.cpp:19\) < serve /);
  });

  test('that is stuck shows who waits for whom, and only the cycles name the finding', { tags: ['go', 'jdk'] }, () => {
    const { symptoms, summary } = simulated(
      { process: `${server} & sleep 2; kill $!; ./stuck & java -cp . Stuck & exec ./plain deadlock` },
      { plain: '-g' },
      (cwd) => {
        execFileSync('go', ['build', '-ldflags=-s', join(programs, 'stuck.go')], { cwd });
        execFileSync('javac', ['-d', '.', join(programs, 'Stuck.java')], { cwd });
      },
    );
    expect(symptoms).toMatchObject([
      { kind: 'deadlock in Stuck.append and Stuck.greet and append and greet', aliases: ['stuck'] },
    ]);
    expect(summary).toContain('n1: 1 thread of plain is waiting for a lock, in inspect (crashing.cpp:26)');
    expect(summary).toContain('in append (crashing.cpp:24). The thread in greet (crashing.cpp:25) holds it');
    expect(summary).toContain('in Stuck.append (Stuck.java:7). The thread in Stuck.greet (Stuck.java:8) holds it');
    expect(summary.match(/\d+ goroutine.*? main\.\w+/g)?.toSorted()).toEqual([
      '1 goroutine of stuck is waiting for a read lock, in main.get',
      '1 goroutine of stuck is waiting for a send on a channel, in main.publish',
      '1 goroutine of stuck is waiting for a write lock, in main.put',
      '2 goroutines of stuck are waiting for a sync.Mutex, in main.save',
    ]);
  });

  test('is started again after an exit that its definition allows, and after no other', () => {
    const process = `${server} & sleep 1; kill $!; [ -e {data}/seen ] && exit 8; touch {data}/seen; exit 7`;
    expect(simulated({ process, allowedExits: [7] }).facts.unexpectedExits).toMatchObject([{ exit: { code: 8 } }]);
  });
});
