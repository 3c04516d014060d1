import { describe, expect, test } from 'vitest';
import { printPlace } from '#nemesis';
import { compiledLedger } from './testing/ledger.ts';
import { type Simulated, simulate } from './testing/simulate.ts';

const listsPlaces = { paceMs: 400, hasFunctions: true };
const placesOf = ({ end }: Simulated): readonly string[] =>
  (end.places ?? []).map(({ place }) => printPlace(place).replaceAll('demo/store/', '')).toSorted();
const calls = [
  'create|data/ledger|Ledger.append|Ledger.main',
  'open|data/ledger|Ledger.append|Ledger.main',
  'rename|data/snapshot|Ledger.Snapshots.take.lambda|Ledger.Snapshots.take|Ledger.main',
  'write|data/ledger|Ledger.write|Ledger.append|Ledger.main',
];

describe('a program in Java', { tags: ['simulator', 'python3', 'jdk'] }, () => {
  const { command } = compiledLedger();

  test('has its rare methods and its stacks listed, and the list does not change the run', async () => {
    const args = ['--call', 'watch', '65', '100', ...command()];
    using run = await simulate('java_runs.py', { args, listsPlaces });
    const places = placesOf(run);
    expect(places.filter((place) => place.includes('|data/'))).toEqual(calls);
    expect(places).toEqual(expect.arrayContaining(['function|Ledger.Snapshots.take', 'line|total']));
    expect(places.filter((place) => /^function.*(?:append|write|Repair|\$)/.test(place))).toEqual([]);

    using plain = await simulate('java_runs.py', { args });
    expect([plain.end.hash, plain.end.hasWovenClasses, plain.logs[1]]).toEqual([run.end.hash, true, 'total 212\n']);
  });

  test.each([
    ['C1', '-XX:Tier3InvocationThreshold=20'],
    ['C2', '-XX:-TieredCompilation -XX:CompileThreshold=100 -XX:TieredStopAtLevel=4'],
  ])('has the same stacks when %s has compiled and inlined its methods', async (_, options) => {
    const args = ['--call', 'watch', '600', '0', ...command('-Xbatch', '-XX:+PrintCompilation', ...options.split(' '))];
    using run = await simulate('java_runs.py', { args, listsPlaces });
    expect(run.logs[1]).toContain('Ledger::append');
    expect(placesOf(run).filter((place) => place.includes('|data/'))).toEqual(calls);
  });

  test('is struck at the entry of a method that it loads late, and within it', async () => {
    using run = await simulate('java_runs.py', { args: ['--call', 'strike', ...command()] });
    expect(run.logs[0]?.trimEnd().split('\n')).toEqual([
      'demo/store/Ledger.Snapshots.take ledger:20 snapshot:20',
      expect.stringMatching(/^rename(at2?)? of data\/snapshot ledger:50$/),
    ]);
  });

  test('has the methods of classes that are not loaded, and suggests one for a wrong name', async () => {
    const namedFunctions = ['Ledger.append', 'Repair.mend', 'Snapshots.tale'];
    using run = await simulate('java_runs.py', { args: ['--call', 'name', ...command()], namedFunctions });
    expect(JSON.parse(run.logs[0] ?? '')).toEqual({
      name: 'Snapshots.tale',
      kind: 'jvm',
      similar: ['Ledger.Snapshots.take'],
    });
  });

  test('runs as it is without probes', async () => {
    const args = ['--call', 'watch', '1', '0', ...command()];
    using run = await simulate('java_runs.py', { args, listsPlaces, weavesClasses: false });
    expect([run.end.hasWovenClasses, placesOf(run)]).toEqual([undefined, ['create|data/ledger', 'write|data/ledger']]);
  });
});
