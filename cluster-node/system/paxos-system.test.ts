import { expect, test } from 'vitest';
import { type PaxosSettings, paxosArguments } from './paxos-system.ts';

const start = {
  node: 'n2',
  installation: { node: '/bin/node', sources: '/sources' },
  dataDirectory: '/run/nodes/n2/data',
  directory: '/run/nodes/n2',
  host: '127.0.0.1',
  ports: { peer: 0, client: 0, admin: 0 },
  peers: { n1: { host: '127.0.0.1', port: 4001 }, n3: { host: '127.0.0.1', port: 4003 } },
};

const settings: PaxosSettings = {
  nodes: ['n1', 'n2', 'n3'],
  protocol: 'fast-flexible',
  quorums: { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 },
  unsafeQuorums: false,
  onBrokenPick: 'stop',
  reads: 'log',
  mutant: null,
};

const argumentsFor = (changed: Partial<PaxosSettings>): string =>
  paxosArguments({ ...settings, ...changed }, start).join(' ');

test('the command of a node has its addresses and the rules of the run', () => {
  expect(argumentsFor({})).toBe(
    '--id n2 --nodes n1,n2,n3 --peer n1=127.0.0.1:4001 --peer n3=127.0.0.1:4003 --listen-host 127.0.0.1 ' +
      '--peer-port 0 --client-port 0 --admin-port 0 --data /run/nodes/n2/data --trace /run/nodes/n2/trace.jsonl --record-inputs ' +
      '--protocol fast-flexible --phase1 2 --classic 2 --fast 3 --on-broken-pick stop --reads log',
  );
});

test('classic rounds need no fast quorum', () => {
  const quorums = { ...settings.quorums, fast: null } as const;
  expect(argumentsFor({ protocol: 'classic', quorums })).not.toContain('--fast');
});

test('a quorum system is passed as JSON', () => {
  const quorums = { kind: 'grid', rows: 1, columns: 3, fastColumns: 2 } as const;
  expect(argumentsFor({ quorums })).toContain(
    '--protocol fast-flexible --quorum-system {"system":"grid","rows":1,"columns":3,"fastColumns":2} --on-broken-pick',
  );
});

test('nodes that start rounds on request may use unsafe quorums', () => {
  const args = paxosArguments(settings, start, { roundsBy: 'request' });
  expect(args.slice(-3)).toEqual(['--unsafe-quorums', '--rounds-by', 'request']);
});

test('negative controls are passed on', () => {
  const asked = { unsafeQuorums: true, onBrokenPick: 'choose', reads: 'local', mutant: 'amnesia' } as const;
  expect(argumentsFor(asked)).toContain(
    '--phase1 2 --classic 2 --fast 3 --on-broken-pick choose --reads local --mutant amnesia --unsafe-quorums',
  );
});
