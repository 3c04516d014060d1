import { describe, expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { type AskedPaxosRun, preparePaxosRun } from './prepare-paxos-run.ts';

const plan = (asked: Partial<AskedPaxosRun> = {}) => preparePaxosRun('register', { seed: '7', ...asked });

describe('a run without options', () => {
  test('has the documented defaults', () => {
    const { schedule, ...rest } = plan();
    expect(rest).toMatchObject({
      environment: 'process',
      nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
      protocol: 'fast-flexible',
      quorums: { nodes: 5, phase1: 3, classic: 3, fast: 4 },
      ratePerSecond: 200,
      concurrency: 10,
      opTimeoutMs: 5000,
      timeLimitMs: 60_000,
      nemesisIntervalMs: 10_000,
      linkDelayMs: 0,
      faultKinds: ['partition', 'kill', 'pause'],
      resendFraction: 0.1,
    });
    expect(schedule.steps).toHaveLength(6);
  });

  test('gets the same plan for the same seed, and a different plan for a different seed', () => {
    expect(plan()).toEqual(plan());
    expect(plan({ seed: '8' }).schedule).not.toEqual(plan().schedule);
  });
});

describe('omitted quorum sizes are derived from the protocol', () => {
  test.each([
    ['classic', '5', { phase1: 3, classic: 3, fast: null }],
    ['flexible', '4', { phase1: 3, classic: 2, fast: null }],
    ['fast', '4', { phase1: 3, classic: 3, fast: 3 }],
    ['fast', '5', { phase1: 4, classic: 4, fast: 4 }],
    ['fast-flexible', '5', { phase1: 3, classic: 3, fast: 4 }],
    ['fast-flexible', '1', { phase1: 1, classic: 1, fast: 1 }],
  ])('%s on %s nodes', (protocol, nodes, sizes) => {
    expect(plan({ protocol, nodes }).quorums).toEqual({ kind: 'cardinality', nodes: Number(nodes), ...sizes });
  });

  test('and from the given sizes', () => {
    expect(plan({ nodes: '10', phase1: '8' }).quorums).toMatchObject({ nodes: 10, phase1: 8, classic: 3, fast: 7 });
    expect(plan({ protocol: 'flexible', classic: '2' }).quorums).toMatchObject({ phase1: 4, classic: 2 });
  });
});

test('a run with only quorum faults has its own default interval and rate', () => {
  expect(plan({ nemesis: 'quorum' })).toMatchObject({ nemesisIntervalMs: 6_000, ratePerSecond: 50 });
  expect(plan({ nemesis: 'quorum', rate: '70' })).toMatchObject({ nemesisIntervalMs: 6_000, ratePerSecond: 70 });
  expect(plan({ nemesis: 'quorum,kill' })).toMatchObject({ nemesisIntervalMs: 10_000, ratePerSecond: 200 });
});

test('the clock mode is derived from the faults unless it is set explicitly', () => {
  expect(plan().clock).toBeNull();
  expect(plan({ nemesis: 'kill,clock' }).clock).toBe('wall');
  expect(plan({ nemesis: 'clock:rate' }).clock).toBe('rate');
  const asked = plan({ nemesis: 'clock', clock: 'rate' });
  expect(asked.clock).toBe('rate');
  expect(asked.schedule.steps.every(({ plan }) => JSON.stringify(plan).includes('"variant":"rate"'))).toBe(true);
});

describe('a quorum system', () => {
  const classic = { kind: 'weighted', nodes: ['a', 'b'], weights: [2, 1], phase1: 2, classic: 2, fast: null } as const;
  const fast = { ...classic, fast: 3 };

  test('determines the node names and whether there are fast rounds', () => {
    expect(plan({ quorums: classic })).toMatchObject({ nodes: ['a', 'b'], protocol: 'flexible', quorums: classic });
    expect(plan({ quorums: fast })).toMatchObject({ nodes: ['a', 'b'], protocol: 'fast-flexible', quorums: fast });
    expect(plan({ quorums: fast, protocol: 'fast' })).toMatchObject({ protocol: 'fast', quorums: fast });
    expect(plan({ quorums: classic, protocol: 'classic' })).toMatchObject({ protocol: 'classic', quorums: classic });
    expect(plan({ quorums: classic, concurrency: '3n' }).concurrency).toBe(6);
    expect(plan({ quorums: classic, nemesis: 'kill@b' }).schedule.steps).not.toEqual([]);
  });

  test.each<[Partial<AskedPaxosRun>, string]>([
    [{ quorums: fast, nodes: '2' }, '--quorums and --nodes cannot be combined.'],
    [{ quorums: fast, phase1: '1' }, '--quorums and --phase1 cannot be combined.'],
    [{ quorums: fast, classic: '1' }, '--quorums and --classic cannot be combined.'],
    [{ quorums: fast, fast: '1' }, '--quorums and --fast cannot be combined.'],
    [{ quorums: fast, protocol: 'flexible' }, '--protocol flexible has no fast rounds, but --quorums'],
    [{ quorums: classic, protocol: 'fast' }, '--protocol fast has fast rounds, but --quorums'],
    [{ quorums: classic, protocol: 'fats' }, '--protocol "fats" is unknown; did you mean "fast"?'],
    [{ quorums: { ...classic, phase1: 1 } }, 'the quorums weights 2,1 L=1 R=2 are unsafe: '],
    [{ quorums: { ...fast, phase1: 1 } }, 'For a negative control, add --unsafe-quorums.'],
    [{ quorums: classic, nemesis: 'kill@n1' }, '--nemesis: '],
  ])('is rejected with a one-line error if it does not fit: %o', (asked, message) => {
    expect(() => plan(asked)).toThrow(UsageError);
    expect(() => plan(asked)).toThrow(message);
    expect(() => plan(asked)).toThrow(/^[^\n]*$/);
  });

  test('may be unsafe if explicitly allowed', () => {
    expect(plan({ quorums: { ...fast, phase1: 1 }, unsafeQuorums: true }).quorums).toMatchObject({ phase1: 1 });
  });
});

describe('unsafe quorums', () => {
  test('are rejected with the inequality, its numbers and the nearest safe sizes', () => {
    expect(() => plan({ nodes: '10', phase1: '7', classic: '3', fast: '8' })).toThrow(
      'the quorums N=10 L=7 R=3 F=8 are unsafe: L + R > N: 7 + 3 = 10 is not > 10. Nearest safe: ',
    );
    expect(() => plan({ nodes: '10', phase1: '8', classic: '3', fast: '6' })).toThrow(
      'L + 2F > 2N: 8 + 2*6 = 20 is not > 20',
    );
  });

  test('are accepted if explicitly allowed', () => {
    const asked = { nodes: '10', phase1: '7', classic: '3', fast: '8', unsafeQuorums: true };
    expect(plan(asked).quorums).toMatchObject({ nodes: 10, phase1: 7, classic: 3, fast: 8 });
  });
});

describe('invalid options are rejected with a one-line error', () => {
  const refusals: readonly (readonly [Partial<AskedPaxosRun>, string])[] = [
    [{ nodes: '0' }, '--nodes takes a whole number from 1 to 31, not "0"'],
    [{ nodes: 'five' }, '--nodes takes a whole number from 1 to 31, not "five"'],
    [{ protocol: 'fats' }, '--protocol "fats" is unknown; did you mean "fast"?'],
    [{ phase1: '6' }, '--phase1 takes a whole number from 1 to 5, not "6"'],
    [{ protocol: 'classic', fast: '4' }, '--fast cannot be combined with --protocol classic'],
    [{ onBrokenPick: 'go' }, '--on-broken-pick "go" is unknown'],
    [{ reads: 'remote' }, '--reads "remote" is unknown'],
    [{ workload: 'register,banks' }, '--workload register,banks: "banks" is unknown; did you mean "bank"?'],
    [{ workload: 'bank,bank' }, '--workload bank,bank names bank twice.'],
    [{ workload: 'bank,set', concurrency: '1' }, '--concurrency 1: each of the 2 workloads needs its own client.'],
    [{ values: 'odd' }, '--values "odd" is unknown'],
    [
      { workload: 'append', values: 'repeated' },
      '--values applies only to registers; appended values are always unique.',
    ],
    [{ resend: '101' }, '--resend takes a number of percent from 0 to 100, not "101"'],
    [{ nemesis: 'kil' }, '--nemesis: unknown kind of fault "kil"; did you mean "kill"?'],
    [{ nemesis: 'clock:bump,clock:rate' }, '--nemesis: "clock:rate" needs clock mode rate'],
    [{ nemesis: 'clock:bump', clock: 'rate' }, '--nemesis: "clock:bump" needs clock mode wall'],
    [{ nemesis: 'quorum-change', nodes: '1' }, '--nemesis: "quorum-change" is impossible in a cluster of 1 node.'],
    [
      { nemesis: 'quorum-change', phase1: '2', classic: '2', unsafeQuorums: true },
      '--nemesis: "quorum-change": the quorums of the run are unsafe, so they cannot be changed back.',
    ],
    [{ clock: 'rate' }, '--nemesis: a clock mode needs a clock fault'],
    [{ nemesis: 'clock', clock: 'fast' }, '--clock "fast" is unknown'],
    [{ timeLimit: '20' }, '--nemesis: 20 s is enough for 2 windows'],
    [{ nemesisInterval: '0' }, '--nemesis-interval takes a time from 1ms to 24d'],
    [{ linkDelay: '10001' }, '--link-delay takes a time from 0ms to 10s, not "10001"'],
    [{ rate: '-1' }, '--rate takes a number of operations per second'],
    [{ valueSize: '15' }, '--value-size takes a size from 16B to 16KB, not "15"'],
    [{ valueSize: '17k' }, 'not "17k"'],
    [{ valueSize: '1m' }, 'not "1m"'],
    [{ valueSize: '1k', workload: 'append' }, '--value-size applies only to registers, not to the workload append'],
    [{ keys: 'some' }, '--keys "some" is unknown'],
    [{ keys: 'skewed', workload: 'bank' }, '--keys applies only to registers, not to the workload bank'],
    [{ pipeline: '0' }, '--pipeline takes a whole number from 1 to 100, not "0"'],
    [{ pipeline: '2', workload: 'lock' }, '--pipeline does not work with the workload lock'],
    [{ rate: 'fast' }, 'from 0 to 100000, or max, not "fast"'],
    [{ concurrency: 'n' }, '--concurrency takes a whole number'],
    [{ opTimeout: '1e999' }, '--op-timeout takes a number of seconds'],
    [{ timeLimit: '' }, '--time-limit takes a number of seconds'],
    [{ seed: '1.5' }, '--seed takes a whole number'],
    [{ environment: 'proces' }, '--environment "proces" is unknown; did you mean "process"?'],
  ];

  test.each(refusals)('%o', (asked, message) => {
    expect(() => plan(asked)).toThrow(UsageError);
    expect(() => plan(asked)).toThrow(message);
    expect(() => plan(asked)).toThrow(/^[^\n]*$/);
  });

  test('a workload that only other systems have', () => {
    const advice = /^--workload leases: .* has clients only for register, /;
    expect(() => preparePaxosRun('leases', { seed: '1' })).toThrow(advice);
    expect(() => preparePaxosRun('register', { seed: '1', workload: 'register,leases' })).toThrow(advice);
  });

  test('an unknown preset', () => {
    expect(() => preparePaxosRun('registr', { seed: '1' })).toThrow(
      /^unknown preset "registr"; did you mean "register"\? Known: register, append, .*, long\. Run "ballotproof list"\.$/,
    );
  });
});
