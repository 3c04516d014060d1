import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { instanceAtFault } from '#definitions';
import { isObject } from '#foundation';
import { failedCheck } from '#harness/report/testing';
import type { NemesisEvent } from '#nemesis';
import { cardinalityFamily } from '#quorums';
import { judgeClaims } from '../../definitions/claims/claim-verdicts.ts';
import { answerOf } from '../../rollout/certify/certificate.ts';
import { safetyViolations } from '../../rollout/certify/trial-outcome.ts';
import { splitJudgement } from './failure/split-judgement.ts';
import type { Judgement } from './judge-run.ts';
import { combinedVerdict, provedSubjects, verdictAmongMany, verdictOfShortRun } from './proofs.ts';
import { reasonIdOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { judgeForged, sabotagedRun } from './testing/sabotaged-run.ts';
import { findings } from './verdict-table.ts';

/** The keys under which Ballotproof stores its own words. */
const ofSentences = new Set(
  'sentence sentences evidence reason reasons anomaly text targets status error notReady notHealed contradictions doubts mishaps notJudged'.split(
    ' ',
  ),
);

/** Replaces every sentence, so that none of its words is left. */
function reworded<Data>(data: Data): Data {
  const walk = (value: unknown, isSentence: boolean): unknown => {
    if (typeof value === 'string') return isSentence ? 'other words' : value;
    if (Array.isArray(value)) return value.map((item) => walk(item, isSentence));
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, walk(item, ofSentences.has(key))]));
  };
  return walk(data, false) as Data;
}

/** All that programs decide about a run. */
function decisions(judgement: Judgement): unknown {
  const { facts } = judgement;
  const found = findings(facts);
  const verdict = combinedVerdict(found);
  const { conflict, twoChosen } = safetyViolations(facts.verdicts);
  const trials = [{ what: 'a run', command: '', verdict, sentence: found[0]?.sentence ?? '' }];
  const tested = { trials, proofs: { wanted: [], shown: [] }, isInterrupted: false, passedText: '', change: null };
  return {
    verdicts: [verdict, verdictAmongMany(found), verdictOfShortRun(found)],
    rows: found.map((one) => [one.row, one.subject, reasonIdOf(one)]),
    proved: provedSubjects(facts),
    fingerprint: failedCheck({ ...judgement, findings: found }),
    kinds: splitJudgement({ ...judgement, verdict, findings: found }).map(({ kind }) => kind),
    instance: instanceAtFault(facts.verdicts, [])?.instance,
    convictsControl: [conflict !== null, twoChosen !== null],
    certificate: answerOf({ safety: 'safe', objection: null, isNotForRaft: false, ...tested }, null).words,
  };
}

const short = { seed: '1', quorums: '3/2/2/3', timeLimit: '8', nemesisInterval: '2', rate: '50' };

test.each([
  ['valid', { ...short, nemesis: 'kill,partition' }],
  ['invalid', { ...short, nemesis: 'partition', reads: 'local' }],
] as const)('a run that is %s stays so in other words: %j', async (verdict, asked) => {
  const { judgement, files } = await sabotagedRun('register', asked);
  expect(judgement.verdict).toBe(verdict);
  expect(decisions(reworded(judgement))).toEqual(decisions(judgement));
  const ops = (all: readonly Op[]): readonly Op[] => all.map((op) => (op.process === 'nemesis' ? reworded(op) : op));
  expect(decisions(await judgeForged(files, { ops, observations: reworded }))).toEqual(decisions(judgement));
});

test('crashes, votes and stuck clusters keep their verdicts in other words', async () => {
  const { judgement } = await sabotagedRun('register', { ...short, nemesis: 'none', timeLimit: '1' });
  const outage = { forMs: 20_400, attempts: 90, nodes: ['n3'], lastError: 'timeout' };
  const outages = { withoutWrites: outage, silentNodes: [], isSimulated: true };
  const exit = { node: 'n1', status: 'exited with status 2', exit: { code: 2 }, logTail: 'panic: no snapshot' };
  const votes = ['a', 'b'].map(
    (value, place) => ({ node: `n${place + 1}`, instance: 4, round: place + 1, roundKind: 'classic', value }) as const,
  );
  const ofVotes = judgeClaims({
    nodes: ['n1', 'n2'],
    family: cardinalityFamily({ nodes: 2, phase1: 1, classic: 1, fast: 2 }),
    journals: votes.map(({ node, ...vote }) => ({
      node,
      state: 'complete',
      records: [{ record: 1, kind: 'vote', ...vote }],
    })),
    traces: votes.map(({ node, ...vote }) => ({
      node,
      state: 'complete',
      events: [{ kind: 'decided', ...vote, voters: [node] }],
    })),
  });
  const verdicts = [...factsOfAGoodRun().verdicts, ...ofVotes];
  expect(decisions({ ...judgement, facts: factsOfAGoodRun({ verdicts }) })).toMatchObject({
    instance: 4,
    convictsControl: [true, true],
    certificate: 'DO NOT',
  });
  const cases: readonly (readonly [Partial<RunFacts>, string])[] = [
    [{ verdicts }, 'invalid'],
    [{ isExitViolation: true, unexpectedExits: [exit] }, 'invalid'],
    [{ outages, notHealed: ['n3 was not ready'] }, 'invalid'],
    [{ outages, notHealed: ['n3 is in state T and is not ready'], isFaultLeft: true }, 'unknown'],
  ];
  for (const [changes, verdict] of cases) {
    const changed = { ...judgement, facts: factsOfAGoodRun(changes) };
    expect(combinedVerdict(findings(changed.facts))).toBe(verdict);
    expect(decisions(reworded(changed))).toEqual(decisions(changed));
  }
});

test('the audit says in a field whether a fault is left', async () => {
  const { files } = await sabotagedRun('register', { ...short, nemesis: 'pause' });
  const isFaultLeft = async (seen: Partial<Extract<NemesisEvent, { phase: 'audit' }>>): Promise<boolean> => {
    const forged = (op: Op): Op =>
      isObject(op.value) && op.value['phase'] === 'audit'
        ? { ...op, value: { ...op.value, healed: false, ...seen } }
        : op;
    return (await judgeForged(files, { ops: (all) => all.map(forged) })).facts.isFaultLeft === true;
  };
  expect(await isFaultLeft({ evidence: 'n1 is not ready', isUnready: false })).toBe(true);
  expect(await isFaultLeft({ evidence: 'other words', isUnready: true })).toBe(false);
});
