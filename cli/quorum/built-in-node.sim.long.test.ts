import { expect, test } from 'vitest';
import type { PaxosRunPlan } from '#cluster-node/system';
import { suiteFolder } from '#foundation/testing';
import type { CardinalitySystem } from '#quorums';
import { usualCircumstances } from '#quorums/report';
import { certify, planMeasurement, type QuorumSubject } from '#rollout';
import { sizes } from '../../rollout/certify/testing/sizes.ts';
import { namedSystem } from '../named-system.ts';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const store = suiteFolder('built-in-rollout-');
const options = { environment: 'sim', seed: '1', store };
const place = { signal: new AbortController().signal, say: () => {} };

/** The built-in node, but each cluster that this process starts gets changes of which its plan says nothing. */
async function sabotaged(changes: (plan: PaxosRunPlan) => Partial<PaxosRunPlan>): Promise<QuorumSubject> {
  const subject = await namedSystem().subject({});
  const { tested } = subject;
  const open: typeof tested.open = (plan) => ({ ...tested.open({ ...plan, ...changes(plan as PaxosRunPlan) }), plan });
  return { ...subject, tested: { ...tested, open } };
}

test.each([
  ['5/4/2/4', {}, null],
  ['5/4/2/4', { classic: 3 }, 'classic'],
  ['5/4/3/4', { classic: 2 }, 'classic'],
  ['5/4/2/4', { phase1: 5 }, 'leaderCrashed'],
  ['5/4/3/4', { phase1: 3 }, 'leaderChange'],
  ['5/4/2/5', { fast: 4 }, 'fast'],
])('%s is measured on nodes that really use %j', async (stated, used: Partial<CardinalitySystem>, contradicted) => {
  const subject = await sabotaged(({ quorums }) =>
    quorums.kind === 'cardinality'
      ? { quorums: { ...quorums, ...used, ...(quorums.fast === null && { fast: null }) } }
      : {},
  );
  const measure = await planMeasurement(subject, {
    options,
    namesQuorums: true,
    quorums: () => sizes(stated),
    zonesOf: () => null,
    say: place.say,
  });
  const { rows, outcome } = await measure({ ...place, storeDirectory: store, startedAt: '20270101T000000' });
  expect(outcome).toBe(contradicted === null ? 'agrees' : 'contradicted');
  if (contradicted !== null)
    expect(rows).toContainEqual(expect.objectContaining({ path: contradicted, agrees: false }));
});

test('nodes that forget their votes get DO NOT', { timeout: 300_000 }, async () => {
  const { answer } = await certify({
    ...place,
    candidate: sizes('3/2/2'),
    file: '3/2/2',
    circumstances: usualCircumstances,
    options: { ...options, explain: false },
    subject: await sabotaged(() => ({ mutant: 'amnesia' })),
    print: () => {},
  });
  expect(answer.words).toBe('DO NOT');
});

const contested = '--environment sim --nemesis quorum:contested-classic --time-limit 20 --rate 20 --concurrency 6n';

async function factsOf(flags: string): Promise<object> {
  const words = `run register ${contested} ${flags} --seed 1 --json --store`.split(' ');
  return (JSON.parse((await callBallotproof(...words, store)).stdout) as { facts: object }).facts;
}

test('the journals show contested picks, and the voters of elections', async () => {
  expect(await factsOf('--quorums 5/4/2')).toMatchObject({
    contestedPicks: { ofRounds: expect.toSatisfy((count: number) => count > 0) },
    claims: { votersMin: { phase1: 4, classic: 2 } },
  });
});

test('a control goes on after the picking oracle has objected, until two values are chosen', async () => {
  expect(await factsOf('--quorums 5/3/2 --unsafe-quorums --on-broken-pick choose')).toMatchObject({
    verdicts: expect.arrayContaining([{ checker: 'agreement', verdict: expect.objectContaining({ kind: 'invalid' }) }]),
  });
});

test('the command of the hunt of a certificate runs in the simulator, with faults at events', async () => {
  const words =
    'hunt --system paxos --environment sim --quorums 3/2/2 --workload register --when any --seed 1 --seeds 2';
  const { stdout } = await callBallotproof(...words.split(' '), '--workers', '1', '--json', '--store', store);
  const { runs, tried } = JSON.parse(stdout) as { runs: object; tried: { events: Record<string, number> } };
  expect(runs).toMatchObject({ valid: 2 });
  for (const event of ['leader-change', 'sync', 'write']) expect(tried.events[event]).toBeGreaterThan(0);
});
